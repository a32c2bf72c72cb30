package io.barnabas.tasks;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs and counts the exceptions that only a bug explains. Code that catches every exception in order to carry on passes it to
 * {@link #reportIfUnexpected}. Tests and chaos runs search the logs for {@value #LOG_PREFIX}, and fail on it.
 *
 * <p>Like the log and the handler of uncaught exceptions, the count belongs to the process.
 */
public final class InternalErrors {

    public static final String LOG_PREFIX = "Internal error in ";

    private static final Logger LOG = LoggerFactory.getLogger(InternalErrors.class);
    private static final int MAX_LOGGED_PER_MINUTE = 20;

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 32;

    // These are guarded by the class.
    private static final Set<String> loggedThisMinute = new HashSet<>();
    private static long minuteStartNs = System.nanoTime();
    private static Summary total = new Summary(0, "");

    /**
     * A number of internal errors.
     *
     * @param last the class of the latest one and its place in the code; not its message, which may quote data
     */
    public record Summary(long count, String last) {}

    private InternalErrors() {}

    /**
     * Reports a failure unless correct code can meet it too. Returns false for such a failure, which is the caller's to log.
     *
     * @param where completes the sentence "Internal error in ..."
     */
    public static boolean reportIfUnexpected(String where, @Nullable Throwable failure) {
        if (failure == null || isExpected(failure)) {
            return false;
        }
        report(where, failure);
        return true;
    }

    /** Reports a failure of any type. Each origin is logged as an error once a minute, and otherwise only for debugging. */
    public static void report(String where, Throwable failure) {
        LOG.atLevel(record(origin(failure), System.nanoTime()) ? Level.ERROR : Level.DEBUG)
                .setCause(failure)
                .log(LOG_PREFIX + "{}: {}", where, failure.toString());
    }

    /** Reports the exceptions that end any thread of this process from now on. */
    public static void watchThreads() {
        Thread.setDefaultUncaughtExceptionHandler(InternalErrors::uncaught);
    }

    static void uncaught(Thread thread, Throwable failure) {
        if (!reportIfUnexpected("thread " + thread.getName(), failure)) {
            LOG.warn("a task of thread {} failed", thread.getName(), failure);
        }
    }

    static synchronized Summary total() {
        return total;
    }

    /** Counts an error, and returns whether to log it. */
    static synchronized boolean record(String origin, long nowNs) {
        total = new Summary(total.count() + 1, origin);
        if (nowNs - minuteStartNs >= TimeUnit.MINUTES.toNanos(1)) {
            minuteStartNs = nowNs;
            loggedThisMinute.clear();
        }
        return loggedThisMinute.size() < MAX_LOGGED_PER_MINUTE && loggedThisMinute.add(origin);
    }

    /**
     * A failure is expected if it, or one of its causes, is a checked exception (I/O, timeouts, interrupts), the end of an executor
     * or a future, an error of the Kafka protocol, or an {@link ExpectedFailure}. An {@link Error} never is, whatever caused it.
     */
    private static boolean isExpected(Throwable failure) {
        return causes(failure).takeWhile(cause -> !(cause instanceof Error)).anyMatch(cause -> switch (cause) {
            case ExpectedFailure _, RejectedExecutionException _, CancellationException _ -> true;
            case RuntimeException _ -> cause.getClass().getPackageName().equals("org.apache.kafka.common.errors");
            default -> !(cause instanceof ExecutionException);
        });
    }

    private static String origin(Throwable failure) {
        Throwable root = causes(failure).toList().getLast();
        return root.getClass().getName()
                + Arrays.stream(root.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("io.barnabas."))
                        .findFirst()
                        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                        .orElse("");
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES);
    }
}
