package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.manual.site.TestsPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual after two survivors were recovered separately, and both have accepted records. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class RivalHistoriesTest {

    private static final String PAGE = "operate/recover/rival-histories.md";

    @TempDir
    Path directory;

    private Machines machines;

    @AfterEach
    void stop() throws Exception {
        machines.nodes().stopAll();
    }

    @Test
    @TestsPage(PAGE)
    void theRecordsOfBothSidesAreKept() throws Exception {
        machines = new Machines(directory, 2, Map.of("balance.mode", "off", "balance.interval.ms", "500"));
        Operator operator = new Operator(machines);
        Records orders = Records.create(machines, "orders", 5, 1, 2);
        machines.nodes().stopAll();
        List<String> recover = List.of("barnabas quorum recover --config node.properties");
        operator.on(1, recover);
        operator.on(2, recover);
        assertThat(operator.type(2, rejoinTo(1)).text()).contains("cannot reach node 1", "Nothing was changed");
        machines.nodes().launch(1);
        machines.nodes().launch(2);
        machines.nodes().awaitServing();
        orders.write(10, 15, 0);
        machines.useNode(2);
        new Records(machines, "orders", 0).write(20, 25, 0);
        machines.useNode(1);
        operator.awaitSymptom(PAGE, "rival history");

        Procedure steps = Procedure.of(PAGE + "#steps");
        List<String> side = steps.step("On each machine, see which side").commands();
        assertThat(operator.on(1, side)).isNotEqualTo(operator.on(2, side));
        steps.byHand("Choose the side that continues");
        steps.byHand("Stop **all** nodes of the other side");
        machines.nodes().stop(2);
        assertThat(operator.type(2, rejoinTo(1) + " --dry-run --output json").text())
                .contains("\"planned\"", "\"orders:0\"");
        assertThat(operator.on(1, side)).isNotEqualTo(operator.on(2, side));
        // The node has to find the other side without its settings.
        machines.edit(2, "1@" + machines.address(1, Machines.Port.METADATA) + ",", "");
        operator.follow(2, steps.step("On node2, and on every other stopped node"));
        operator.followStart(steps.step("On the same machines, start the node"), 2);
        assertThat(operator.on(1, side)).isEqualTo(operator.on(2, side));
        await().atMost(Operator.TIMEOUT).until(() -> orders.isr().equals(List.of(1, 2)));
        operator.follow(1, steps.step("On node1, restore each listed topic"));
        operator.followUntilShown(steps.step("On node1, repeat this command"));
        steps.end();

        assertThat(operator.run("barnabas status").text()).doesNotContain("rival history");
        assertThat(orders.read()).containsExactly(0, 1, 2, 3, 4, 10, 11, 12, 13, 14);
        assertThat(new Records(machines, "orders-rival", 0).read()).containsExactly(0, 1, 2, 3, 4, 20, 21, 22, 23, 24);
        machines.nodes().stop(2);
        assertThat(operator.type(2, rejoinTo(1)).text()).contains("node 2 already belongs");
    }

    private String rejoinTo(int node) {
        return "barnabas quorum rejoin --config node.properties --to " + node + "@"
                + machines.address(node, Machines.Port.METADATA);
    }
}
