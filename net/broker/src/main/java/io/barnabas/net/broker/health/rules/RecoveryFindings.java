package io.barnabas.net.broker.health.rules;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports nodes that have this cluster's id, but data from another history. */
public final class RecoveryFindings {

    /** A rival that runs is met several times in this period. */
    public static final Duration RIVAL_COUNTS_FOR = Duration.ofMinutes(1);

    public static final String RIVALS_PAGE = "docs/operate/recover/rival-histories.md";

    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    private RecoveryFindings() {}

    /**
     * Returns the findings. Times are in milliseconds since 1970.
     *
     * @param returned when each excluded node was last refused
     * @param rivals when each node of a rival history was last met
     */
    public static List<Finding> of(Map<Integer, Long> returned, Map<Integer, Long> rivals, long nowMs) {
        return Stream.concat(
                        recent(rivals, nowMs).map(node -> rival(node.getKey(), node.getValue(), nowMs)),
                        recent(returned, nowMs).map(node -> returned(node.getKey(), node.getValue())))
                .toList();
    }

    private static Stream<Map.Entry<Integer, Long>> recent(Map<Integer, Long> times, long nowMs) {
        return times.entrySet().stream().filter(node -> nowMs - node.getValue() < SHOWN_FOR.toMillis());
    }

    private static Finding rival(int node, long metMs, long nowMs) {
        boolean runs = nowMs - metMs < RIVAL_COUNTS_FOR.toMillis();
        return new Finding(
                runs ? Severity.ERROR : Severity.WARNING,
                Finding.Kind.RIVAL_HISTORY,
                runs
                        ? "Node " + node + " runs in a rival history of this cluster, because of a recovery of the"
                                + " metadata quorum. Both sides may accept different records at the same offsets."
                        : "Node " + node + " was in a rival history of this cluster when it was last reached at "
                                + time(metMs)
                                + ", and may hold records that this side lacks. This finding is shown for one day.",
                "Do not erase either side; see " + RIVALS_PAGE,
                List.of(node),
                List.of());
    }

    private static Finding returned(int node, long refusedMs) {
        return new Finding(
                Severity.WARNING,
                Finding.Kind.SHUT_OUT_NODE,
                "Node " + node + " started with data from before the recovery of the metadata quorum, and was"
                        + " rejected at " + time(refusedMs)
                        + ". Until then it may have served clients as a second cluster.",
                "Make sure that the node has stopped. To get any records that clients wrote to it, see " + RIVALS_PAGE
                        + ". This finding is shown for one day",
                List.of(node),
                List.of());
    }

    private static Instant time(long timeMs) {
        return Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Names a voter that keeps the quorum from electing a leader. */
    public static Finding outdatedVoter(int node) {
        return new Finding(
                Severity.ERROR,
                Finding.Kind.OUTDATED_VOTER,
                "Node " + node + " runs on an outdated disk, so its vote counts only if all voters agree.",
                "Start or reconnect all voters. If one is lost for good, see docs/operate/recover/nodes.md#a-node-cannot-join-the-quorum",
                List.of(node),
                List.of());
    }
}
