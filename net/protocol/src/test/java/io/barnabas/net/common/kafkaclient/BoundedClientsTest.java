package io.barnabas.net.common.kafkaclient;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedClientsTest {

    /** An unbounded client dies for lack of memory or waits for the rest of the response, and does not connect again. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SASL_PLAINTEXT"})
    void aClientThatGetsHttpClosesTheConnectionAndTriesAgain(String protocol) throws Exception {
        try (ServerSocket web = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
            web.setSoTimeout(60_000);
            Admin admin = BoundedClients.admin(Map.of(
                    "bootstrap.servers",
                    "127.0.0.1:" + web.getLocalPort(),
                    "security.protocol",
                    protocol,
                    "sasl.mechanism",
                    "PLAIN",
                    "sasl.jaas.config",
                    PlainLoginModule.class.getName() + " required username=a password=b;",
                    "request.timeout.ms",
                    600_000,
                    "socket.connection.setup.timeout.ms",
                    600_000,
                    "socket.connection.setup.timeout.max.ms",
                    600_000));
            try (Socket first = web.accept()) {
                first.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
                try (Socket second = web.accept()) {
                    assertThat(second.getInputStream().readNBytes(Integer.BYTES))
                            .as("the size of a request")
                            .hasSize(Integer.BYTES);
                }
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }
}
