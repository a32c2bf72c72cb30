package io.barnabas.net.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The answer to an HTTP request. */
sealed interface Reply {

    String type();

    /** An answer that is sent at once. */
    record Whole(int status, String type, byte[] body) implements Reply {}

    /** An answer that is sent piece by piece, for as long as the client stays. */
    record Stream(String type, Writer writer) implements Reply {}

    /** A permanent redirect to an address that is relative to the request's. */
    record Moved(String location) implements Reply {
        @Override
        public String type() {
            return "text/plain; charset=utf-8";
        }
    }

    /** Writes the pieces of an answer; each {@code flush} sends one. */
    @FunctionalInterface
    interface Writer {
        /** @throws IOException when the client has gone */
        void write(OutputStream out) throws IOException;
    }

    static Reply json(String body) {
        return new Whole(200, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }

    static Reply text(int status, String body) {
        return new Whole(status, "text/plain; charset=utf-8", (body + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
