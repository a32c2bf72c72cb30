package io.barnabas.log;

import io.barnabas.log.rules.RecordInspector;
import io.barnabas.log.rules.RecordStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Validates the records of one batch by rules that the log does not know, such as their schemas. It inspects every record,
 * and is then asked for its verdict. Later batches of the partition wait behind it.
 */
public interface RecordValidator extends RecordInspector {
    /** Accepts every batch. */
    RecordValidator NONE = new RecordValidator() {
        @Override
        public void inspect(RecordStream record) {}

        @Override
        public boolean isAccepted() {
            return true;
        }

        @Override
        public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    };

    /** Returns the time of day for the batch, given this node's. With {@code LogAppendTime}, it becomes the timestamp. */
    default long appendTimeMs(long systemMs) {
        return systemMs;
    }

    /** Whether the batch is known to be valid without asking for the {@link #verdict}. Must not block. */
    boolean isAccepted();

    /** Decides about the batch, within a few seconds; empty when it is accepted. Must not block. */
    CompletableFuture<Optional<AppendOutcome.Refused>> verdict();
}
