package io.barnabas.net.broker.connection;

import io.barnabas.net.ConnectionLimit;
import java.time.Duration;

/**
 * The settings of a listener.
 *
 * @param name the listener's name in {@code listeners}
 * @param host the address to bind
 * @param port the port to bind, 0 for any free one
 * @param maxRequestBytes {@code socket.request.max.bytes}; a longer frame closes its connection
 * @param limit {@code max.connections}, of all listeners together
 * @param idleTimeout {@code connections.max.idle.ms}
 * @param security the listener's encryption, authentication, access control and quotas
 */
public record KafkaListenerConfig(
        String name,
        String host,
        int port,
        int maxRequestBytes,
        ConnectionLimit limit,
        Duration idleTimeout,
        ListenerSecurity security) {}
