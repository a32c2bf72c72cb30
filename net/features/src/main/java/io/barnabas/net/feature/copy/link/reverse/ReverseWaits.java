package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Waits for the results of steps, and turns each failure into an IOException that says what has failed. */
final class ReverseWaits {

    private static final Duration FIRST_ELECTION = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 25;

    private ReverseWaits() {}

    /** A step that may be repeated. */
    @FunctionalInterface
    interface Step<T> {
        T take() throws IOException;
    }

    /**
     * Repeats a step on a partition that may just have been created, for as long as its first election takes. Otherwise each new
     * lost topic would end an attempt.
     */
    static <T> T forFirstLeader(Step<T> step) throws IOException {
        long deadlineNs = System.nanoTime() + FIRST_ELECTION.toNanos();
        while (true) {
            try {
                return step.take();
            } catch (IOException e) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw e;
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
    }

    /** @param failure begins the message of a failure */
    static <T> T of(Future<T> result, String failure) throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException(failure + ": " + Causes.message(e), e);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Proposes a command, and returns when this node has applied it. */
    static void propose(MetadataQuorum quorum, MetadataCommand command) throws IOException {
        if (of(quorum.propose(command), "the metadata quorum does not respond")
                instanceof CommandResult.Refused refused) {
            throw new Blocked(refused.message());
        }
    }

    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the node is stopping");
    }
}
