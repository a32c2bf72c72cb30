package io.barnabas.net.health.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedMap;

/** Reports nodes that have come back with their data after a recovery of the metadata quorum had shut them out. */
public final class RecoveryFindings {

    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    private RecoveryFindings() {}

    /** @param returned when each such node was last refused, in milliseconds since 1970 */
    public static List<Finding> of(SortedMap<Integer, Long> returned, long nowMs) {
        return returned.entrySet().stream()
                .filter(node -> nowMs - node.getValue() < SHOWN_FOR.toMillis())
                .map(node -> new Finding(
                        Severity.WARNING,
                        Finding.Kind.SHUT_OUT_NODE,
                        "Node " + node.getKey()
                                + " started with data from before the recovery of the metadata quorum, and was"
                                + " rejected at "
                                + Instant.ofEpochMilli(node.getValue()).truncatedTo(ChronoUnit.SECONDS)
                                + ". Until then it may have served clients as a second cluster.",
                        "Make sure that the node has stopped, and check whether clients wrote to it."
                                + " This finding is shown for one day",
                        List.of(node.getKey()),
                        List.of()))
                .toList();
    }
}
