package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.manual.site.Symptom;
import io.barnabas.chaos.manual.site.TestsPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page on set-aside files after a node has returned with the only copy of a recovered partition. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("manual")
class SetAsideProcedureTest {

    private static final String PAGE = "operate/recover/set-aside-files.md";

    @Test
    @TestsPage(PAGE)
    void recordsComeBackAndTheFilesAreDeleted(@TempDir Path directory) throws Exception {
        Machines machines = new Machines(directory, 3, Map.of());
        try {
            Operator operator = new Operator(machines);
            Records orders = Records.create(machines, "orders", 20, 3);
            List<Integer> written = orders.read();
            machines.nodes().stop(3);
            for (String command : List.of("list", "restore orders --as other", "delete orders --yes")) {
                assertThat(operator.refused("barnabas set-aside " + command).text())
                        .contains("are unknown (node 3: ")
                        .doesNotContain("(none)");
            }
            assertThat(operator.run("barnabas set-aside list --node 1 --node 2").text())
                    .contains("(none)");
            operator.repeat(List.of("barnabas partition move orders:0 --to 1 --no-wait"));
            operator.repeat(List.of("barnabas partition recover orders:0 --yes"));
            machines.nodes().launch(3);
            machines.nodes().awaitServing();
            await().atMost(Operator.TIMEOUT)
                    .pollInSameThread()
                    .untilAsserted(() -> Symptom.of(PAGE)
                            .assertIn(operator.run("barnabas status").text()));

            Procedure steps = Procedure.of(PAGE + "#steps");
            operator.followUntilShown(steps.step("On node1, list the logs"));
            operator.follow(1, steps.step("On node1, copy the records"));
            operator.follow(1, steps.step("On node1, delete the logs"));
            operator.followUntilShown(steps.step("On node1, check the result"));
            steps.end();

            Records restored = new Records(machines, "orders-restored", 0);
            assertThat(restored.read()).isEqualTo(written);
            assertThat(restored.isr()).containsExactly(1, 2, 3);
        } finally {
            machines.nodes().stopAll();
        }
    }

    @Test
    void aDecommissionFailsUntilTheFilesAreDeleted(@TempDir Path directory) throws Exception {
        Machines machines = new Machines(directory, 3, Map.of());
        try {
            Operator operator = new Operator(machines);
            Records.create(machines, "orders", 20, 3);
            machines.nodes().stop(3);
            operator.repeat(List.of("barnabas partition move orders:0 --to 1 --no-wait"));
            operator.repeat(List.of("barnabas partition recover orders:0 --yes"));
            machines.nodes().launch(3);
            machines.nodes().awaitServing();
            operator.repeat(List.of("barnabas set-aside delete orders --dry-run"));

            String decommission = "barnabas node decommission 3 --keep-running --yes";
            assertThat(operator.refused(decommission).text()).contains("node 3 still has 1 set-aside log");
            operator.run("barnabas set-aside delete orders --yes");
            operator.run(decommission);
        } finally {
            machines.nodes().stopAll();
        }
    }
}
