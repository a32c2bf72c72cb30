package io.barnabas.net.broker.objectstore;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The calls that a store has had since it was opened. */
public record Usage(Map<Call, Count> calls, Optional<Failure> lastFailure) {
    /** The kinds of call, as {@link ObjectStore} names them. */
    public enum Call {
        PUT,
        GET,
        REPLACE,
        READ,
        LIST,
        DELETE
    }

    /**
     * The totals of one kind of call.
     *
     * @param requests one for each call, and for each object of a deletion; without the S3 client's own retries
     * @param failures the calls that failed; a missing object or a condition that did not hold is no failure
     * @param bytes what the successful calls wrote or read
     */
    public record Count(long requests, long failures, long bytes) {
        public static final Count NONE = new Count(0, 0, 0);

        public Count plus(Count other) {
            return new Count(requests + other.requests, failures + other.failures, bytes + other.bytes);
        }
    }

    public record Failure(Instant time, Call call, String message) {}

    public Count of(Call call) {
        return calls.getOrDefault(call, Count.NONE);
    }

    public Count total() {
        return calls.values().stream().reduce(Count.NONE, Count::plus);
    }
}
