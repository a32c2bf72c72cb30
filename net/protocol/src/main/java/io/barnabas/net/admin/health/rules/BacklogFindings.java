package io.barnabas.net.admin.health.rules;

import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how long the replicas outside the ISR still need, from what their leaders have measured. */
final class BacklogFindings {

    /** A smaller backlog is on its way, and its changes mean nothing. */
    private static final long LEAST_BYTES = 1 << 20;

    private static final String TOO_SLOW = " cannot store the records as fast as producers write them. Check"
            + " replica.catchup.bytes.per.second, the disks and the network there, or lower the traffic";

    private BacklogFindings() {}

    /**
     * Returns the finding about under-replicated partitions with the time left, and one about the other nodes with a backlog. Those receive moves.
     */
    static List<Finding> of(Optional<Finding> underReplicated, Collection<NodeReport> reports) {
        SortedMap<Integer, CatchUp.Trend> repairs = new TreeMap<>();
        reports.forEach(
                report -> report.backlogs().forEach((node, trend) -> repairs.merge(node, trend, CatchUp.Trend::plus)));
        repairs.values().removeIf(trend -> trend.gap() < LEAST_BYTES);
        SortedMap<Integer, CatchUp.Trend> moves = new TreeMap<>(repairs);
        repairs.keySet().retainAll(underReplicated.map(Finding::nodes).orElse(List.of()));
        moves.keySet().removeAll(repairs.keySet());
        return Stream.concat(underReplicated.map(found -> withTimes(found, repairs)).stream(), ofMoves(moves).stream())
                .toList();
    }

    private static Finding withTimes(Finding found, SortedMap<Integer, CatchUp.Trend> trends) {
        List<Integer> slow = slow(trends);
        return new Finding(
                found.severity(),
                found.kind(),
                found.text() + sentences(trends),
                slow.isEmpty() ? found.advice() : advice(slow),
                found.nodes(),
                found.partitions());
    }

    private static Optional<Finding> ofMoves(SortedMap<Integer, CatchUp.Trend> trends) {
        List<Integer> slow = slow(trends);
        if (trends.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                slow.isEmpty()
                        ? new Finding(
                                Severity.OK,
                                Finding.Kind.MOVE_BEHIND,
                                "Moves are copying replicas." + sentences(trends),
                                "",
                                List.copyOf(trends.keySet()),
                                List.of())
                        : new Finding(
                                Severity.WARNING,
                                Finding.Kind.MOVE_BEHIND,
                                "Moves of replicas do not advance." + sentences(trends),
                                advice(slow),
                                slow,
                                List.of()));
    }

    private static List<Integer> slow(SortedMap<Integer, CatchUp.Trend> trends) {
        return trends.entrySet().stream()
                .filter(entry -> entry.getValue().fallsBehind())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String advice(List<Integer> slow) {
        return "The replicas on " + Wording.nodes(slow) + TOO_SLOW;
    }

    private static String sentences(SortedMap<Integer, CatchUp.Trend> trends) {
        return trends.entrySet().stream()
                .map(entry -> " Node " + entry.getKey() + " is "
                        + Words.size(entry.getValue().gap()) + " behind: "
                        + entry.getValue().inWords() + ".")
                .collect(Collectors.joining());
    }
}
