package io.barnabas.net.broker.connection;

import io.barnabas.net.frame.HeldMemory;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A request that was read from a frame.
 *
 * @param api the API that answers it
 * @param version the version of its message
 * @param correlationId the client's number for the request
 * @param clientId the client's name for itself, or null
 * @param message the body
 * @param sizeInBytes the size of the frame
 * @param memory the memory that the request holds until it is answered
 * @param bare whether it was a bare SASL token, which is answered by another
 */
record DecodedRequest(
        Api<?, ?> api,
        short version,
        int correlationId,
        @Nullable String clientId,
        ApiMessage message,
        int sizeInBytes,
        HeldMemory memory,
        boolean bare) {

    /** A request of this size names thousands of things, unless it has records. */
    private static final int LONG_BYTES = 64 * 1024;

    /** Whether handling the request, or encoding its response, would hold up the other clients of its event loop. */
    boolean takesLong() {
        return switch (api.key()) {
            // Both are limited in bytes, and wait on the event loop for records or acknowledgements to come.
            case PRODUCE, FETCH -> false;
            default -> sizeInBytes > LONG_BYTES || api.takesLong(message);
        };
    }
}
