package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * An endpoint at which clients reach a node.
 *
 * @param listener the listener's name in the node's {@code listeners}, for example {@code PLAINTEXT}
 * @param host the advertised host name or address
 * @param port the advertised port
 */
@SuppressWarnings("InvalidParam") // The comment names a setting.
public record Endpoint(
        @Tag(1) String listener,
        @Tag(2) String host,
        @Tag(3) int port) {}
