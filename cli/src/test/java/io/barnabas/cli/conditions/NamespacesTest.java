package io.barnabas.cli.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Needs root and iproute2. Nothing listens in the namespaces, so a packet that arrives is refused. */
class NamespacesTest {

    private static final Link LINK = new Link(1, 2);
    private static final int CLIENT = 0;

    @BeforeEach
    void needsRoot() {
        assumeTrue(HostRights.isRoot() && HostCommand.attempt("tc", "-V"));
    }

    @Test
    void aBlockedPortStopsOnlyTheConnectionsOfTheSenderToIt() {
        try (Namespaces network = Namespaces.create(2)) {
            network.set(LINK, Optional.of(new LinkCondition.Blocked(List.of(LinkCondition.Port.REPLICATION))));
            assertLost(network, 1, connect(network, 2, 2));
            assertArrives(network, 1, connect(network, 2, 1));
            assertArrives(network, 2, connect(network, 1, 2));

            network.set(LINK, Optional.empty());
            assertArrives(network, 1, connect(network, 2, 2));
        }
    }

    @Test
    void aWrongMtuDropsOnlyLargePackets() {
        try (Namespaces network = Namespaces.create(2)) {
            network.set(LINK, Optional.of(new LinkCondition.WrongMtu()));
            assertArrives(network, 1, datagram(network, 2, 100));
            assertArrives(network, 1, datagram(network, 2, 1_200));
            assertLost(network, 1, datagram(network, 2, 1_300));
            assertArrives(network, 2, datagram(network, 1, 1_300));

            network.set(LINK, Optional.empty());
            assertArrives(network, 1, datagram(network, 2, 1_300));
        }
    }

    @Test
    void nodesAndClientsSufferDelayAndLoss() {
        assumeTrue(Files.isWritable(Path.of("/dev/net/tun")));
        Duration roundTrip = Duration.ofMillis(400);
        try (Namespaces network = Namespaces.create(2)) {
            for (int from : new int[] {CLIENT, 1}) {
                network.setDelay(Optional.of(new Delay(roundTrip, 0)));
                long begun = System.nanoTime();
                assertArrives(network, from, connect(network, 2, 0));
                assertThat(Duration.ofNanos(System.nanoTime() - begun))
                        .isGreaterThan(roundTrip.multipliedBy(3).dividedBy(4));

                network.setDelay(Optional.of(new Delay(Duration.ZERO, 100)));
                assertLost(network, from, connect(network, 2, 0));
                network.setDelay(Optional.empty());
                assertArrives(network, from, connect(network, 2, 0));
            }
        }
    }

    @Test
    void lastingConditionsSlowOnlyTheNodesDownAndOutlastAFault() {
        assumeTrue(Files.isWritable(Path.of("/dev/net/tun")));
        try (Namespaces network = Namespaces.create(2)) {
            network.impose(new Conditions(1, 100, 0, 0));
            network.impose(new Conditions(200, 1, 0, 0));
            network.set(LINK, Optional.of(new LinkCondition.Cut()));
            assertLost(network, 1, connect(network, 2, 0));
            network.set(LINK, Optional.empty());

            long before = network.receivedBytes(2);
            assertArrives(network, CLIENT, connect(network, 2, 0));
            assertThat(network.receivedBytes(2)).isEqualTo(before);

            long begun = System.nanoTime();
            assertArrives(network, 1, connect(network, 2, 0));
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(200));
            assertThat(network.receivedBytes(2)).isGreaterThan(before);

            network.impose(Conditions.NONE);
            assertArrives(network, 1, connect(network, 2, 0));
            assertThatThrownBy(() -> network.receivedBytes(2)).hasMessageContaining("has no rate");
        }
    }

    private static String connect(Network network, int to, int listener) {
        return ": </dev/tcp/" + network.host(to) + "/" + network.port(to, listener);
    }

    private static String datagram(Network network, int to, int bytes) {
        return "exec 3<>/dev/udp/" + network.host(to) + "/9092; head -c " + bytes + " /dev/zero >&3; read -u 3";
    }

    private static void assertArrives(Network network, int from, String script) {
        assertThat(exitCode(network, from, script, "60")).isEqualTo("1");
    }

    private static void assertLost(Network network, int from, String script) {
        assertThat(exitCode(network, from, script, "0.3")).isEqualTo("124");
    }

    private static String exitCode(Network network, int from, String script, String timeoutSeconds) {
        List<String> words =
                List.of("sh", "-c", "timeout " + timeoutSeconds + " bash -c '" + script + "' 2>/dev/null; echo $?");
        return HostCommand.run(from == CLIENT ? words : network.inside(from, words), Duration.ofMinutes(2));
    }
}
