package io.barnabas.metadata;

import io.barnabas.tasks.Callbacks;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Brings this node's image up to date. All callers that arrive during one {@link MetadataQuorum#catchUp} share the next. */
public final class MetadataBarrier {

    private final MetadataQuorum quorum;
    private @Nullable CompletableFuture<Void> waiting;
    private boolean isCatchingUp;

    public MetadataBarrier(MetadataQuorum quorum) {
        this.quorum = quorum;
    }

    /** Completes when the image has every command that was committed before this call; fails without a quorum. */
    public CompletableFuture<Void> pass() {
        CompletableFuture<Void> passed;
        synchronized (this) {
            if (waiting == null) {
                waiting = new CompletableFuture<>();
            }
            passed = waiting;
            if (isCatchingUp) {
                return passed.copy();
            }
            isCatchingUp = true;
        }
        catchUp();
        return passed.copy();
    }

    private void catchUp() {
        CompletableFuture<Void> passed;
        synchronized (this) {
            passed = waiting;
            waiting = null;
            isCatchingUp = passed != null;
        }
        if (passed != null) {
            Callbacks.whenComplete(quorum.catchUp(), (_, error) -> {
                if (error == null) {
                    passed.complete(null);
                } else {
                    passed.completeExceptionally(error);
                }
                catchUp();
            });
        }
    }
}
