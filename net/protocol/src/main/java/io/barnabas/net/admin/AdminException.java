package io.barnabas.net.admin;

import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.ExpectedFailure;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** Thrown when an admin request is not carried out. The message is for the operator. */
public final class AdminException extends RuntimeException implements ExpectedFailure {

    static final int INVALID = 400;
    static final int DENIED = 403;
    static final int NOT_FOUND = 404;
    static final int REFUSED = 409;
    static final int UNSUPPORTED = 501;
    static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param status the HTTP status that describes the failure */
    public AdminException(int status, String reason) {
        super(reason);
        this.status = status;
    }

    /** The request cannot be parsed, or has invalid values. */
    public static AdminException invalid(String reason) {
        return new AdminException(INVALID, reason);
    }

    /** The user lacks a permission. */
    public static AdminException denied(String reason) {
        return new AdminException(DENIED, reason);
    }

    public static AdminException notFound(String reason) {
        return new AdminException(NOT_FOUND, reason);
    }

    /** The request would fail again. */
    public static AdminException refused(String reason) {
        return new AdminException(REFUSED, reason);
    }

    /** The request may succeed when it is repeated, and may have taken effect all the same. */
    public static AdminException unavailable(String reason) {
        return new AdminException(UNAVAILABLE, reason);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    public int status() {
        return status;
    }

    public boolean isRetriable() {
        return status == UNAVAILABLE;
    }

    public boolean isDenied() {
        return status == DENIED;
    }

    /** Whether the node does not know the request: it runs Apache Kafka or an earlier release. */
    public boolean isUnsupported() {
        return status == UNSUPPORTED;
    }

    /** Waits whose failures let the command try again. */
    public static final Waits<AdminException> WAITS = Waits.failingWith(_ -> unavailable("the node is stopping"));

    /** @param what completes "waiting for" */
    public static <T> T await(Future<T> result, Duration timeout, String what) {
        return WAITS.get(
                result,
                timeout,
                e -> unavailable(
                        e instanceof TimeoutException
                                ? "timed out while waiting for " + what
                                : "failed while waiting for " + what + ": " + Causes.message(e)));
    }
}
