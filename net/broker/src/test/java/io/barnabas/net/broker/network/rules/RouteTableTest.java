package io.barnabas.net.broker.network.rules;

import static io.barnabas.net.broker.network.rules.RouteState.BAD;
import static io.barnabas.net.broker.network.rules.RouteState.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RouteTableTest {

    private static final Route CUT = new Route(BAD, BAD, GOOD);
    private static final Route NO_METADATA = new Route(BAD, GOOD, GOOD);
    private static final Route NO_REPLICATION = new Route(GOOD, BAD, GOOD);
    private static final Route NO_LARGE = new Route(GOOD, GOOD, BAD);
    private static final List<Route> FAULTS = List.of(CUT, NO_METADATA, NO_REPLICATION, NO_LARGE);
    private static final Set<Integer> NODES = Set.of(1, 2, 3, 4, 5);
    private static final List<Integer> VOTERS = List.of(1, 2, 3);

    private final Map<Integer, Map<Integer, Route>> routes = new HashMap<>();

    private void fail(int from, int to, Route route) {
        routes.computeIfAbsent(from, _ -> new HashMap<>()).put(to, route);
    }

    private Route route(int from, int to) {
        return routes.getOrDefault(from, Map.of()).getOrDefault(to, Route.GOOD);
    }

    /** A node has the reports of those with which any small probe passes. */
    private RouteTable on(int self) {
        Map<Integer, Map<Integer, Route>> reports = new HashMap<>();
        NODES.stream()
                .filter(node ->
                        !route(self, node).equals(CUT) || !route(node, self).equals(CUT))
                .forEach(node -> reports.put(node, routes.getOrDefault(node, Map.of())));
        return new RouteTable(self, NODES, reports);
    }

    private List<Integer> isolated() {
        return NODES.stream().filter(node -> on(node).isIsolated(VOTERS, false)).toList();
    }

    private void stop(int node) {
        NODES.stream().filter(other -> other != node).forEach(other -> {
            fail(other, node, CUT);
            fail(node, other, CUT);
        });
    }

    @Test
    void aNodeThatIsDownCausesNothing() {
        stop(3);
        RouteTable table = on(1);
        assertThat(table.faults()).isEmpty();
        assertThat(table.severed()).isEmpty();
        assertThat(table.reachedOnlyByOthers(VOTERS)).isEmpty();
        assertThat(table.betterQuorumLeader(VOTERS)).isEmpty();
        assertThat(table.relayTo(3)).isEmpty();
        assertThat(isolated()).isEmpty();
    }

    @Test
    void aNodeThatHasNotNoticedTheSameYetIsNoBetterLeader() {
        stop(3);
        List.of(2, 4, 5).forEach(node -> fail(node, 3, Route.UNKNOWN));
        assertThat(on(1).betterQuorumLeader(VOTERS)).isEmpty();
        assertThat(on(1).faults()).isEmpty();
    }

    @Test
    void anyOneFailedRouteIsBypassedWithoutFencing() {
        for (int from : NODES) {
            for (int to : NODES) {
                if (from != to) {
                    FAULTS.forEach(fault -> requireBypass(from, to, fault));
                }
            }
        }
    }

    private void requireBypass(int from, int to, Route fault) {
        routes.clear();
        fail(from, to, fault);
        assertThat(isolated()).isEmpty();
        for (int node : NODES) {
            assertThat(on(node).faults()).containsExactly(new RouteTable.Fault(from, to, fault));
        }
        for (int leader : VOTERS) {
            Optional<Integer> better = on(leader).betterQuorumLeader(VOTERS);
            assertThat(better.isPresent()).isEqualTo(!fault.equals(NO_REPLICATION) && (leader == from || leader == to));
            assertThat(better.stream()).doesNotContain(from, to);
            assertThat(on(leader).reachedOnlyByOthers(VOTERS)).hasSize(better.isPresent() ? 1 : 0);
        }
        Optional<Integer> relay = on(from).relayTo(to);
        assertThat(relay.isPresent()).isEqualTo(!fault.equals(NO_METADATA));
        assertThat(relay.stream()).doesNotContain(from, to);
    }

    @Test
    void onlyTheNodeWithTheFaultIsIsolated() {
        for (Route fault : FAULTS) {
            for (int node : List.of(1, 4)) {
                routes.clear();
                NODES.stream().filter(other -> other != node).forEach(other -> fail(node, other, fault));
                assertThat(isolated()).containsExactly(node);
                routes.clear();
                NODES.stream().filter(other -> other != node).forEach(other -> fail(other, node, fault));
                assertThat(isolated()).containsExactly(node);
            }
        }
    }

    @Test
    void aFaultOfAllRoutesIsolatesNoNode() {
        NODES.forEach(from -> NODES.stream().filter(to -> !to.equals(from)).forEach(to -> fail(from, to, NO_LARGE)));
        assertThat(isolated()).isEmpty();
    }

    @Test
    void whateverFailsAConnectedMajorityStaysAndTransfersEnd() throws Exception {
        Seeds.run("routes", 500, random -> {
            routes.clear();
            for (int left = random.nextInt(12); left > 0; left--) {
                int from = 1 + random.nextInt(5);
                fail(from, 1 + (from + random.nextInt(4)) % 5, FAULTS.get(random.nextInt(FAULTS.size())));
            }
            assertThat(isolated().containsAll(VOTERS)).isFalse();
            for (int one : VOTERS) {
                int other = one % 3 + 1;
                if (route(one, other).equals(Route.GOOD) && route(other, one).equals(Route.GOOD)) {
                    assertThat(isolated()).doesNotContain(one, other);
                }
            }
            Set<Integer> leaders = new HashSet<>();
            for (Optional<Integer> next = Optional.of(1); next.isPresent(); ) {
                assertThat(leaders.add(next.get()))
                        .as("leads for the first time")
                        .isTrue();
                next = on(next.get()).betterQuorumLeader(VOTERS);
            }
        });
    }
}
