package io.barnabas.net.broker.health.rules;

import static io.barnabas.net.broker.network.rules.RouteState.BAD;
import static io.barnabas.net.broker.network.rules.RouteState.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.NetworkState.Timing;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkFindingsTest {

    private static final long HOUR_MS = 3_600_000;

    private static List<String> onNode3(Route from1To2, long secondAheadMs, long firstAheadMs) {
        RouteTable routes = new RouteTable(3, Set.of(1, 2, 3), Map.of(3, Map.of(), 1, Map.of(2, from1To2)));
        Map<Integer, Timing> timings = Map.of(1, new Timing(1, firstAheadMs), 2, new Timing(1, secondAheadMs));
        return NetworkFindings.of(new NetworkState(routes, timings, Set.of(), true)).stream()
                .map(Finding::text)
                .toList();
    }

    @Test
    void theRouteAndThePortAreNamed() {
        assertThat(NetworkFindings.of(NetworkState.UNKNOWN)).isEmpty();
        assertThat(onNode3(Route.GOOD, 300, -300)).isEmpty();
        assertThat(onNode3(new Route(BAD, BAD, GOOD), 0, 0))
                .containsExactly("The network has a fault: node 1 cannot reach node 2.");
        assertThat(onNode3(new Route(GOOD, BAD, GOOD), 0, 0))
                .containsExactly("The network has a fault: node 1 cannot reach node 2 on its replication port.");
        assertThat(onNode3(new Route(GOOD, GOOD, BAD), 0, 0))
                .containsExactly("The network has a fault: large packets from node 1 do not reach node 2.");
    }

    @Test
    void theClockThatDiffersIsNamedEvenByItsOwnNode() {
        assertThat(onNode3(Route.GOOD, -3 * HOUR_MS, 1))
                .containsExactly("The clock of node 2 is 3 h behind that of node 3.");
        assertThat(onNode3(Route.GOOD, -3 * HOUR_MS, -3 * HOUR_MS + 1))
                .containsExactly("The clock of node 3 is 3 h ahead of that of node 1.");
    }

    @Test
    void statusDoesNotAdviseStartingARunningNode() {
        Route blocked = new Route(GOOD, BAD, GOOD);
        RouteTable routes = new RouteTable(3, Set.of(1, 2, 3), Map.of(3, Map.of(2, blocked), 1, Map.of(2, blocked)));
        Finding down = new Finding(Severity.DEGRADED, Finding.Kind.NODE_DOWN, "Down.", "Start", List.of(2), List.of());
        Verdict verdict = new Verdict(
                Severity.DEGRADED,
                new Verdict.Nodes(3, 2, 1, 0),
                new Verdict.Partitions(0, 0, 0, 0, 0),
                List.of(down),
                List.of(),
                null);

        assertThat(NetworkFindings.addTo(verdict, NetworkState.UNKNOWN)).isEqualTo(verdict);
        assertThat(NetworkFindings.addTo(verdict, new NetworkState(routes, Map.of(), Set.of(), true))
                        .findings())
                .extracting(Finding::line)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("The network has a fault"),
                        second -> assertThat(second)
                                .isEqualTo("Running, but fenced until the network is repaired: node 2."));
    }

    @Test
    void aStalledDiskIsAnErrorUnlessItsNodeIsFenced() {
        NetworkState network = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(), true, Set.of(2));
        Verdict ok = new Verdict(
                Severity.OK,
                new Verdict.Nodes(3, 3, 0, 0),
                new Verdict.Partitions(0, 0, 0, 0, 0),
                List.of(),
                List.of(),
                null);
        assertThat(NetworkFindings.addTo(ok, network).status()).isEqualTo(Severity.ERROR);

        Finding down = new Finding(Severity.DEGRADED, Finding.Kind.NODE_DOWN, "Down.", "Start", List.of(2), List.of());
        Verdict fenced = NetworkFindings.addTo(ok.with(List.of(down)), network);
        assertThat(fenced.status()).isEqualTo(Severity.DEGRADED);
        assertThat(fenced.findings())
                .extracting(Finding::line)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("The metadata disk of node 2 hangs"),
                        second -> assertThat(second)
                                .isEqualTo("Running, but fenced until the disk is repaired: node 2."));
    }
}
