package io.barnabas.net.common.compare;

import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.ExpectedFailure;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Thrown when work on a cluster fails for a reason that fits in one line; the message is that line. */
public class ClusterException extends RuntimeException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
        super(message);
    }

    public ClusterException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether this is the cluster's answer with that exception. */
    public boolean isCausedBy(Class<? extends Throwable> type) {
        return getCause() != null && type.isInstance(Causes.of(getCause()));
    }

    /** Whether a request failed only because a cluster is away or busy for the moment, so that it may be repeated. */
    public boolean isTransient() {
        return isCausedBy(RetriableException.class) || isCausedBy(TimeoutException.class);
    }

    /** Throws this failure again unless it is the cluster's answer, which repeating the call would not change. */
    public void rethrowUnlessRefusal() {
        if (isTransient() || Thread.currentThread().isInterrupted()) {
            throw this;
        }
    }
}
