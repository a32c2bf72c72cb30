package io.barnabas.net.broker.health.rules;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.health.rules.Wording;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.broker.network.rules.RouteTable.Fault;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reports what the probes between nodes show: failed routes, stalled metadata disks, and clocks that differ. */
public final class NetworkFindings {

    /** Far more than synchronized clocks differ, and than the error of the measurement. */
    private static final long CLOCK_TOLERANCE_MS = 5_000;

    private NetworkFindings() {}

    /** Adds the findings to a verdict. A failed route comes before its effects, and replaces the advice to start running nodes. */
    public static Verdict addTo(Verdict verdict, NetworkState network) {
        List<Finding> findings = of(network);
        boolean hasFault = findings.stream().anyMatch(finding -> finding.kind() == Finding.Kind.NETWORK_FAULT);
        network.stalled().stream()
                .sorted()
                .forEach(node -> findings.add(stalled(node, isFenced(node, verdict, network))));
        for (Finding finding : verdict.findings()) {
            if (finding.kind() == Finding.Kind.NODE_DOWN && network.stalled().containsAll(finding.nodes())) {
                findings.add(fencedButRunning(finding, "the disk"));
                continue;
            }
            boolean isExplained = hasFault
                    && finding.kind() == Finding.Kind.NODE_DOWN
                    && finding.nodes().stream().allMatch(network.routes()::isRunning);
            findings.add(isExplained ? fencedButRunning(finding, "the network") : finding);
        }
        return new Verdict(
                        verdict.status(),
                        verdict.nodes(),
                        verdict.partitions(),
                        List.of(),
                        verdict.unavailable(),
                        verdict.storage())
                .with(findings);
    }

    /** The metadata of a stalled node does not show its own fencing. */
    private static boolean isFenced(int node, Verdict verdict, NetworkState network) {
        return node == network.routes().self()
                ? network.isFenced()
                : verdict.findings().stream()
                        .anyMatch(finding -> finding.kind() == Finding.Kind.NODE_DOWN
                                && finding.nodes().contains(node));
    }

    private static Finding stalled(int node, boolean isFenced) {
        return new Finding(
                isFenced ? Severity.DEGRADED : Severity.ERROR,
                Finding.Kind.DISK_SLOW,
                "The metadata disk of node " + node
                        + " hangs or is very slow, or the node has stopped applying metadata. "
                        + (isFenced
                                ? "Other nodes have taken over its groups and transactions."
                                : "Its groups and transactions cannot commit."),
                "Check the disk and the kernel's log. See docs/operate/recover/disks.md#a-disk-hangs",
                List.of(node),
                List.of());
    }

    private static Finding fencedButRunning(Finding down, String cause) {
        return new Finding(
                down.severity(),
                down.kind(),
                "Running, but fenced until " + cause + " is repaired: " + Wording.nodes(down.nodes()) + ".",
                "",
                down.nodes(),
                List.of());
    }

    static List<Finding> of(NetworkState network) {
        List<Finding> findings = new ArrayList<>();
        routes(network.routes().faults()).ifPresent(findings::add);
        findings.addAll(clocks(network));
        return findings;
    }

    private static Optional<Finding> routes(List<Fault> faults) {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        boolean isSize = faults.stream()
                .allMatch(fault -> fault.route().metadata() != RouteState.BAD
                        && fault.route().replication() != RouteState.BAD);
        return Optional.of(new Finding(
                Severity.DEGRADED,
                Finding.Kind.NETWORK_FAULT,
                "The network has a fault: "
                        + Words.some(faults.stream().map(Fault::describe).toList()) + ".",
                (isSize ? "Check the MTU" : "Check the firewalls, the routes and the bandwidth")
                        + " between these nodes. See docs/operate/recover/network-fault.md",
                faults.stream()
                        .flatMap(fault -> Stream.of(fault.from(), fault.to()))
                        .distinct()
                        .sorted()
                        .toList(),
                List.of()));
    }

    /** Compares each clock with the median. Of two clocks either may be the wrong one, so the text names both nodes. */
    private static List<Finding> clocks(NetworkState network) {
        Map<Integer, Long> aheadMs = new TreeMap<>(Map.of(network.routes().self(), 0L));
        network.timings().forEach((node, timing) -> aheadMs.put(node, timing.clockAheadMs()));
        int median = aheadMs.keySet().stream()
                .sorted(Comparator.comparing(aheadMs::get))
                .toList()
                .get((aheadMs.size() - 1) / 2);
        long medianMs = aheadMs.getOrDefault(median, 0L);
        List<Finding> findings = new ArrayList<>();
        aheadMs.forEach((node, ms) -> {
            long differenceMs = ms - medianMs;
            if (Math.abs(differenceMs) > CLOCK_TOLERANCE_MS) {
                findings.add(new Finding(
                        Severity.WARNING,
                        Finding.Kind.CLOCK_WRONG,
                        "The clock of node " + node + " is " + roughly(Math.abs(differenceMs))
                                + (differenceMs > 0 ? " ahead of" : " behind") + " that of node " + median + ".",
                        "Check the time synchronization (NTP) of the machines",
                        List.of(node),
                        List.of()));
            }
        });
        return findings;
    }

    private static String roughly(long ms) {
        long seconds = Math.round(ms / 1_000.0);
        long minutes = Math.round(seconds / 60.0);
        return seconds < 120 ? seconds + " s" : minutes < 120 ? minutes + " min" : Math.round(minutes / 60.0) + " h";
    }
}
