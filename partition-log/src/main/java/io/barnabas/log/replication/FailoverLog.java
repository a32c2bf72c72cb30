package io.barnabas.log.replication;

import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.metrics.LogMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the partitions whose lost leader this node has replaced, and logs one line for all that belong together. */
final class FailoverLog {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverLog.class);

    /** A failover has ended when no partition has been added for this long. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);

    /** One that goes on and on is logged in parts. */
    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(30);

    private final LogMetrics metrics;
    private final Map<Key, Summary> open = new HashMap<>();

    /** The loss of the leaders on a node, at the time when the node was last known to work. */
    record Loss(int node, FailoverCause cause, long atNs) {}

    private record Key(int node, FailoverCause cause) {}

    private record Summary(String example, int partitions, long longestNs, long firstNs, long lastNs) {

        Summary plus(Summary later) {
            return new Summary(example, partitions + 1, Math.max(longestNs, later.longestNs), firstNs, later.lastNs);
        }
    }

    FailoverLog(LogMetrics metrics) {
        this.metrics = metrics;
    }

    /** Notes that a partition has a leader on this node now. */
    synchronized void replaced(String partition, Loss loss, long nowNs) {
        metrics.failover(loss.cause());
        metrics.leaderChanged(partition, loss.node(), Optional.of(loss.cause()));
        open.merge(
                new Key(loss.node(), loss.cause()),
                new Summary(partition, 1, nowNs - loss.atNs(), nowNs, nowNs),
                Summary::plus);
    }

    /** Notes that a partition has a leader on this node now, because the former one has asked for that. */
    void handedOver(String partition, int from) {
        metrics.leaderChanged(partition, from, Optional.empty());
    }

    /** Logs the failovers that have ended. */
    void writeDue(long nowNs) {
        takeDue(nowNs).forEach(line -> LOG.warn("{}", line));
    }

    synchronized List<String> takeDue(long nowNs) {
        List<String> lines = new ArrayList<>();
        open.entrySet().removeIf(failover -> {
            Summary summary = failover.getValue();
            boolean isDue = nowNs - summary.lastNs() >= QUIET_NS || nowNs - summary.firstNs() >= LONGEST_NS;
            if (isDue) {
                lines.add(line(failover.getKey(), summary));
            }
            return isDue;
        });
        return lines;
    }

    private static String line(Key key, Summary summary) {
        return "failover from node " + key.node() + " because " + key.cause().description() + ": this node took over "
                + (summary.partitions() == 1 ? "" : summary.partitions() + " partitions, such as ")
                + summary.example() + ", within " + TimeUnit.NANOSECONDS.toMillis(summary.longestNs()) + " ms";
    }
}
