package io.barnabas.net.admin.health.rules;

import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports each kind of state that is near its limit on some node. These are warnings, because existing clients are served. */
final class LimitFindings {

    private LimitFindings() {}

    static List<Finding> of(Map<Integer, NodeReport> reports) {
        Map<StateLimit, Map<Integer, StateUsage>> near = new TreeMap<>();
        reports.forEach((node, report) -> report.usages().stream()
                .filter(StateUsage::isNearLimit)
                .forEach(usage ->
                        near.computeIfAbsent(usage.kind(), _ -> new TreeMap<>()).put(node, usage)));
        return near.values().stream().map(LimitFindings::finding).toList();
    }

    private static Finding finding(Map<Integer, StateUsage> byNode) {
        Map.Entry<Integer, StateUsage> highest = Collections.max(
                byNode.entrySet(),
                Comparator.comparingLong(entry -> entry.getValue().percent()));
        return new Finding(
                Severity.WARNING,
                Finding.Kind.NEAR_LIMIT,
                "On node " + highest.getKey() + ", " + highest.getValue().describe()
                        + ". New ones are rejected at this limit.",
                highest.getValue().kind().advice(),
                List.copyOf(byNode.keySet()),
                List.of());
    }
}
