package io.barnabas.net.broker.http;

import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The answer to an HTTP request. */
public sealed interface Reply {

    String type();

    /** An answer that is sent at once. */
    record Whole(int status, String type, byte[] body) implements Reply {}

    /** An answer with further headers, such as cookies. */
    record WithHeaders(Whole whole, HttpHeaders headers) implements Reply {
        @Override
        public String type() {
            return whole.type();
        }
    }

    /** An answer that is sent piece by piece, for as long as the client stays. */
    record Stream(String type, Writer writer) implements Reply {}

    /**
     * A long answer that is sent while it is written, and then ends.
     *
     * @param turns limits the answers that are written at the same time
     */
    record Document(String type, Semaphore turns, Writer writer) implements Reply {

        private static final long TURN_TIMEOUT_S = 30;

        /** Waits for a turn, and writes the answer. */
        public void write(OutputStream out) throws IOException {
            try {
                if (!turns.tryAcquire(TURN_TIMEOUT_S, TimeUnit.SECONDS)) {
                    throw new IOException("too many requests wait for this page");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the node is stopping");
            }
            try {
                writer.write(out);
            } finally {
                turns.release();
            }
        }
    }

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

    static Whole json(String body) {
        return new Whole(200, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }

    static Whole text(int status, String body) {
        return new Whole(status, "text/plain; charset=utf-8", (body + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
