package io.barnabas.net.feature.delay;

import static io.barnabas.net.broker.clock.ClusterClock.elapsedMs;

import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.clock.rules.ClusterTime;
import io.barnabas.net.feature.delay.rules.ScheduleState;
import java.util.Map;

/** Publishes the {@link ScheduleCondition} of one scheduler, for the health check and the metrics. For the scheduler's thread. */
final class ConditionReporter {

    private static final long INTERVAL_MS = 1_000;

    private final BrokerView broker;
    private final Map<String, ScheduleCondition> conditions;
    private final ScheduleTerm term;
    private final String name;
    private final TargetTopic target;
    private final long begunMs = elapsedMs();
    private long publishedMs = begunMs - INTERVAL_MS;
    private boolean isLoaded;
    private long delivered;
    private String logError = "";

    /** A high watermark that the scheduler has yet to read up to, and since when. */
    private long unreadOffset;

    private long unreadSinceMs;

    ConditionReporter(
            BrokerView broker, Map<String, ScheduleCondition> conditions, ScheduleTerm term, TargetTopic target) {
        this.broker = broker;
        this.conditions = conditions;
        this.term = term;
        this.name = term.replica().topic();
        this.target = target;
    }

    void loaded() {
        isLoaded = true;
        publishedMs -= INTERVAL_MS;
    }

    void delivered(int records) {
        delivered += records;
    }

    /** Sets why the schedule topic cannot be read or written; empty when it can. */
    void logError(String error) {
        logError = error;
    }

    void failed(String reason) {
        conditions.put(name, ScheduleCondition.failed(delivered, reason));
    }

    /** Publishes the condition, unless the last one is recent. */
    void publish(ScheduleLog log, ScheduleState schedule) {
        long elapsedMs = elapsedMs();
        if (log.position() >= unreadOffset) {
            unreadOffset = term.replica().offsets().highWatermark();
            unreadSinceMs = elapsedMs;
        }
        if (elapsedMs - publishedMs < INTERVAL_MS) {
            return;
        }
        ClusterTime time = broker.clock().now();
        // Records that have not been read yet may be due.
        long overdueMs = isLoaded
                ? Math.max(schedule.overdueMs(time.latestMs()), elapsedMs - unreadSinceMs)
                : elapsedMs - begunMs;
        long backlog = isLoaded && overdueMs >= ScheduleCondition.BACKLOG_AGE_MS
                ? schedule.dueCount(time.latestMs(), ScheduleCondition.MAX_BACKLOG)
                : 0;
        conditions.put(
                name,
                new ScheduleCondition(
                        schedule.waitingCount(),
                        schedule.refusedCount(),
                        delivered,
                        overdueMs,
                        backlog,
                        false,
                        obstacle(log, time)));
        // Counted from here, so that a slow report leaves time for deliveries.
        publishedMs = elapsedMs();
    }

    private String obstacle(ScheduleLog log, ClusterTime time) {
        if (!time.isCompared() || time.isDisputed()) {
            return time.description();
        }
        if (!logError.isEmpty()) {
            return logError;
        }
        return target.error()
                .orElse(
                        log.isBehindTransaction()
                                ? "a transaction is open in " + name + " at offset " + log.position()
                                : isLoaded ? "" : "the leader is loading the schedule");
    }
}
