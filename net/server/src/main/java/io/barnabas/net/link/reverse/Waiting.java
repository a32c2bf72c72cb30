package io.barnabas.net.link.reverse;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.Causes;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.link.reverse.rules.Blocked;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Waits for the results of steps, and turns each failure into an IOException that says what has failed. */
final class Waiting {

    private Waiting() {}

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
    static void propose(Broker broker, MetadataCommand command) throws IOException {
        if (of(broker.quorum().propose(command), "the metadata quorum does not answer")
                instanceof CommandResult.Refused refused) {
            throw new Blocked(refused.message());
        }
    }

    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the node stops");
    }
}
