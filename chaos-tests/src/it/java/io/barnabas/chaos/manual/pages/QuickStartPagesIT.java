package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Commands;
import io.barnabas.chaos.manual.site.Job;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the pages with which a new user begins. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class QuickStartPagesIT {

    @Test
    @TestsPage("start/quick-start.md#steps")
    void oneNodeGrowsToThreeAndSurvivesAKill(Site site) throws IOException {
        Machine machine = checkout(site);

        Walk page = site.open("start/quick-start.md#steps");
        page.next("start").inBackgroundOn("node1");
        page.next("topic create").on("node1");
        page.next("tail").on("node1");
        Commands join = page.next("--join");
        join.inBackgroundOn("node1");
        join.varying("127.0.0.1:#", "Node: #").inBackgroundOn("node1");
        page.next("topic alter").on("node1");
        // The new nodes become voters one after the other. A test, unlike a reader, could kill one in between.
        machine.await(
                "barnabas quorum status --output json | jq --exit-status '[.members[] | select(.role == \"voter\")] | length == 2'");
        page.restOn("node1");

        machine.stop();
        machine.inBackground("./barnabas start");
        assertThat(machine.await("barnabas status")).contains("3 nodes");
        assertThat(machine.run("barnabas get orders alice")).contains("one tea");
    }

    /** The machines have no PyIceberg, so {@code .ci/tables} runs the query. */
    @Test
    @TestsPage("use/tables.md")
    void theFlightsBecomeATable(Site site) throws IOException {
        Machine machine = checkout(site);
        String flights = "cli/src/main/resources/io/barnabas/cli/demo/flights-5k.json";
        machine.run("mkdir -p $(dirname " + flights
                + ") && unzip -p /opt/barnabas/lib/cli-[0-9]*.jar '*/flights-5k.json' > " + flights);
        Walk page = site.open("use/tables.md");
        page.next("start").inBackgroundOn("node1");
        page.restOn("node1");
        assertThat(machine.run(
                        "curl --silent --fail http://127.0.0.1:9090/iceberg/v1/namespaces/topics/tables/flights"))
                .contains("\"total-records\":\"5000\"");

        machine.stop();
        machine.run("mv /opt/barnabas/tables /opt/tables");
        machine.inBackground("./barnabas start");
        machine.await("barnabas status");
        machine.run("echo {} | barnabas produce flights");
        Job verify = machine.inBackground("barnabas table verify flights");
        Site.await()
                .untilAsserted(() -> assertThat(verify.output())
                        .contains("to reach the table: this installation lacks /opt/barnabas/tables"));
        machine.run("mv /opt/tables /opt/barnabas/tables");
        assertThat(machine.await("barnabas table verify flights")).contains("Compared 5001 rows");
    }

    private static Machine checkout(Site site) {
        Machine machine = site.machine("node1");
        // Stands in for the launcher of a checkout, which builds the distribution and then hands over in the same way.
        machine.write("barnabas", "#!/bin/sh\nBARNABAS_PROGRAM=$0 exec /opt/barnabas/bin/barnabas \"$@\"\n");
        machine.run("chmod +x barnabas");
        return machine;
    }

    @Test
    @TestsPage("use/connect-a-client.md")
    void kcatWritesToOneNodeWhoseRecordsThenGetThreeReplicas(Site site) throws IOException {
        Machine machine = site.machine("node1");
        machine.inBackground("barnabas start");
        machine.await("barnabas status");
        assertThat(site.open("use/connect-a-client.md").next("kcat").on("node1"))
                .contains("two coffees");

        machine.inBackground("barnabas start --nodes 3");
        machine.await("barnabas status | grep '3 nodes'");
        assertThat(machine.run("barnabas topic alter --all --replication-factor 3"))
                .contains("topic:orders: replication factor 3");
    }

    @Test
    @TestsPage("start/from-kafka.md")
    void aNodeRunsWithTheSettingsOfABroker(Site site) throws IOException {
        Machine machine = site.machine("node1");
        machine.write("server.properties", """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@localhost:9093
                listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
                controller.listener.names=CONTROLLER
                log.dirs=/var/lib/barnabas
                num.io.threads=8
                """);

        site.open("start/from-kafka.md").next("server.properties").inBackgroundOn("node1");

        assertThat(machine.await("barnabas status")).contains("1 node");
    }
}
