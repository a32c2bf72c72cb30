package io.barnabas.net;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs refusals and failures that clients cause, without letting them fill the log. The first refusal of a kind from a host
 * is logged at once. Those that follow within a minute are only counted, and the count is one line when the minute is over.
 */
public final class RefusalLog {

    static final long MINUTE_MS = 60_000;
    /** The number of hosts and kinds that are counted separately; more are counted together. */
    static final int MOST_SOURCES = 256;

    private static final Source OTHERS = new Source("rejections of various kinds", "other hosts");
    private static final String ANY_HOST = "all hosts";

    private final Logger logger;
    private final Level level;
    /** The current minute of each source, the earliest first. */
    private final Map<Source, Minute> minutes = new LinkedHashMap<>();

    private boolean awaitsReport;

    private record Source(Object kind, String host) {}

    private static final class Minute {
        private final long sinceMs;
        private long more;
        /** What the line with the count says about the refusals. */
        private String summary = "";

        Minute(long sinceMs) {
            this.sinceMs = sinceMs;
        }
    }

    /**
     * Creates a log of refusals.
     *
     * @param level the level of refusals; failures of the node itself are errors
     */
    public RefusalLog(Logger logger, Level level) {
        this.logger = logger;
        this.level = level;
    }

    /**
     * Logs or counts a refusal.
     *
     * @param kind the reason, in the same words each time
     * @param message the whole line, if it is the first of its kind
     */
    public void refused(String kind, SocketAddress remote, String message) {
        refused(kind, kind, remote, message);
    }

    /**
     * Logs or counts a refusal whose words vary.
     *
     * @param kind equal for refusals that are counted together; nothing that a client can vary at will
     * @param summary the reason, for the line with the count, which has that of the latest refusal
     * @param message the whole line, if it is the first of its kind
     */
    public void refused(Object kind, String summary, SocketAddress remote, String message) {
        String host = remote instanceof InetSocketAddress inet ? inet.getHostString() : String.valueOf(remote);
        if (isNews(kind, summary, host, nowMs())) {
            logger.atLevel(level).log(message);
        }
        reportLater();
    }

    /** Logs that the node itself failed to handle a request, with a stack trace once a minute for each kind. */
    public void failed(String kind, String message, Throwable cause) {
        if (isNews(kind, ANY_HOST, nowMs())) {
            logger.error(message, cause);
        }
        reportLater();
    }

    /** Whether a refusal is the first of its kind from that host within a minute; if not, it is counted. */
    boolean isNews(String kind, String host, long nowMs) {
        return isNews(kind, kind, host, nowMs);
    }

    synchronized boolean isNews(Object kind, String summary, String host, long nowMs) {
        Source source = new Source(kind, host);
        if (!minutes.containsKey(source) && minutes.size() >= MOST_SOURCES) {
            source = OTHERS;
        }
        Minute minute = minutes.get(source);
        if (minute == null) {
            minutes.put(source, new Minute(nowMs));
            return true;
        }
        minute.more++;
        minute.summary = source.equals(OTHERS) ? OTHERS.kind().toString() : summary;
        return false;
    }

    /** Returns the lines about the minutes that are over. */
    synchronized List<String> report(long nowMs) {
        List<String> lines = new ArrayList<>();
        List<Source> busy = new ArrayList<>();
        Iterator<Map.Entry<Source, Minute>> earliest = minutes.entrySet().iterator();
        while (earliest.hasNext()) {
            Map.Entry<Source, Minute> next = earliest.next();
            if (nowMs - next.getValue().sinceMs < MINUTE_MS) {
                break;
            }
            earliest.remove();
            if (next.getValue().more > 0) {
                lines.add("... and " + next.getValue().more + " similar messages from "
                        + next.getKey().host() + " in the last minute: " + next.getValue().summary);
                busy.add(next.getKey());
            }
        }
        // Later refusals of a busy source are reported by the next count, not by another first line.
        busy.forEach(source -> minutes.put(source, new Minute(nowMs)));
        return lines;
    }

    private synchronized void reportLater() {
        if (!awaitsReport && !minutes.isEmpty()) {
            awaitsReport = true;
            CompletableFuture.delayedExecutor(MINUTE_MS, TimeUnit.MILLISECONDS).execute(this::report);
        }
    }

    private void report() {
        report(nowMs()).forEach(line -> logger.atLevel(level).log(line));
        synchronized (this) {
            awaitsReport = false;
        }
        reportLater();
    }

    /** The time of a clock that does not jump. */
    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
