package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.manual.Machines.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A dry run changes nothing, and is refused with the same message whenever the real run is. Node 2 has no vote. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("manual")
class DryRunTest {

    private static final int COUNT = 3;

    @TempDir
    static Path directory;

    private static Machines machines;
    private static Operator operator;

    @BeforeAll
    static void start() throws Exception {
        machines = new Machines(
                directory,
                1,
                Map.of(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found", "true"));
        operator = new Operator(machines);
        machines.writeSettings(2);
        operator.on(
                2,
                List.of(
                        "barnabas quorum format --config node.properties --join node1:9092",
                        "barnabas node start --config node.properties"));
        machines.nodes().awaitServing();
    }

    @AfterAll
    static void stop() throws Exception {
        machines.nodes().stopAll();
    }

    private static Operator.Result bothRefused(String line, String reason) throws IOException {
        Operator.Result dry = operator.refused(line + " --dry-run");
        assertThat(dry.text()).containsIgnoringCase(reason);
        assertThat(operator.refused(line)).isEqualTo(dry);
        return dry;
    }

    private static void deny(String operation, String target) throws IOException {
        operator.run("barnabas acl add ANONYMOUS all " + target);
        operator.run("barnabas acl add ANONYMOUS " + operation + " " + target + " --deny");
    }

    @Test
    void trim() throws Exception {
        Records records = Records.create(machines, "trimmed", COUNT, 1);
        operator.run("barnabas partition trim trimmed --before end --dry-run");
        bothRefused("barnabas partition trim trimmed --before 999", "ends at offset 3");
        deny("delete", "topic:trimmed");
        bothRefused("barnabas partition trim trimmed --before end", "authoriz");
        assertThat(records.read()).hasSize(COUNT);

        Records.create(machines, "compacted", COUNT, 1);
        operator.run("barnabas config set topic:compacted cleanup.policy=compact");
        bothRefused("barnabas partition trim compacted --before end", "cleanup.policy");
    }

    @Test
    void aPreviewNamesOnlyWhatTheUserMayDescribe() throws Exception {
        Records.create(machines, "shared", COUNT, 1);
        Records.create(machines, "private", COUNT, 1);
        operator.run("barnabas group reset-offsets ours --topic shared --topic private --to-earliest");
        operator.run("barnabas group reset-offsets theirs --topic shared --to-earliest");
        deny("describe", "group:theirs");
        deny("describe", "topic:private");

        assertThat(operator.run("barnabas topic delete shared --dry-run").text())
                .contains("1 group reads this topic: ours", "Groups that you may not describe")
                .doesNotContain("theirs");
        assertThat(operator.run("barnabas group delete ours --dry-run").text())
                .contains("shared:0", "topics that you may not describe")
                .doesNotContain("private");
    }

    @Test
    void moveOfAWholeTopic() throws Exception {
        operator.run("barnabas topic create spread --partitions 3 --replication-factor 1");
        new Records(machines, "spread", 1).write(0, COUNT, 0);
        bothRefused("barnabas partition move spread --to 1,9", "node 9 is not registered");
        bothRefused("barnabas partition move spread:0 --to 1,9", "node 9 is not registered");
        bothRefused("barnabas partition move spread:0 --to 1,1", "a node twice");
        bothRefused("barnabas partition move spread --cancel", "no move of spread is in progress");
        bothRefused("barnabas partition move-dir spread --node 1 --to /nowhere", "no log directory /nowhere");

        JsonNode moved = operator.json("barnabas partition move spread --to 1,2", 0);
        assertThat(moved.findValuesAsText("outcome")).containsExactly("moved", "moved", "moved");
        assertThat(moved.findValues("target")).map(JsonNode::toString).containsExactly("[1,2]", "[2,1]", "[1,2]");

        assertThat(operator.run("barnabas partition move spread --to 1 --dry-run")
                        .text())
                .contains("spread:1 would move from nodes [2, 1] to [1]", "spread:2 from 2 to 1");
        assertThat(operator.refused("barnabas partition move spread --to 1").text())
                .as("a script that has forgotten :P")
                .contains("from 2 to 1", "--yes");
        assertThat(operator.json("barnabas partition describe spread", 0)).hasSize(6);
        assertThat(operator.run("barnabas partition move spread:0 --to 1").text())
                .endsWith("spread:0 has the replicas 1\n");
        operator.run("barnabas partition move spread --to 1 --yes");
        assertThat(operator.json("barnabas partition describe spread", 0)).hasSize(3);
        assertThat(new Records(machines, "spread", 1).read()).hasSize(COUNT);

        // Two of the three have no files.
        assertThat(operator.json("barnabas partition repair spread --node 1", 0).findValuesAsText("outcome"))
                .containsExactly("well", "well", "well");
        bothRefused("barnabas partition repair spread --node 2", "node 2 has no replica of spread");
        operator.run("barnabas topic delete spread");
    }

    @Test
    void removeVoter() throws Exception {
        bothRefused("barnabas quorum remove-voter 2", "is not a voter");
        bothRefused("barnabas quorum remove-voter 1", "not a majority");
    }

    @Test
    void resetOffsets() throws Exception {
        Records.create(machines, "read", COUNT, 1);
        operator.run("barnabas group reset-offsets readers --topic read --to-latest --dry-run");
        assertThat(operator.run("barnabas group list").text()).doesNotContain("readers");
        deny("read", "group:locked");
        bothRefused("barnabas group reset-offsets locked --topic read --to-latest", "group 'locked'");
        deny("read", "topic:read");
        bothRefused("barnabas group reset-offsets readers --topic read --to-latest", "topic read");
    }

    @Test
    void redrive() throws Exception {
        Records jobs = Records.create(machines, "jobs", COUNT, 1);
        operator.run("barnabas topic create dlq.workers --config errors.deadletterqueue.group.enable=true");
        operator.run("barnabas config set group:workers share.auto.offset.reset=earliest"
                + " errors.deadletterqueue.topic.name=dlq.workers");
        operator.run("barnabas take jobs --group workers --max 1 --then reject");
        await().atMost(Operator.TIMEOUT)
                .until(() -> operator.run("barnabas group redrive workers --dry-run")
                        .text()
                        .startsWith("1 dead"));

        deny("read", "group:workers.redriven");
        bothRefused("barnabas group redrive workers", "workers.redriven");
        deny("write", "topic:jobs");
        bothRefused("barnabas group redrive workers", "is not authorized to write to topic jobs");
        assertThat(jobs.read()).hasSize(COUNT);
    }

    @Test
    void decommission() throws Exception {
        bothRefused("barnabas node decommission 1 2", "no node would be left");
        bothRefused("barnabas node decommission 9", "there is no node 9");

        Records pair = Records.create(machines, "pair", COUNT, 1, 2);
        bothRefused(
                "barnabas node decommission 2",
                "pair:0 cannot be moved off node 2: every other node already has a replica");
        assertThat(operator.run("barnabas config describe node:2").text())
                .doesNotContainPattern("node.(drained|decommissioned) +true");
        operator.run("barnabas topic alter pair --replication-factor 1");
        assertThat(pair.isr()).containsExactly(1);
        operator.run("barnabas node decommission 2 --dry-run");
        assertThat(operator.json("barnabas node decommission 2 --dry-run", 0)
                        .get("outcome")
                        .asText())
                .isEqualTo("planned");
    }

    /** Here because this cluster has a node without a vote, for which the manual's procedure ends with the start. */
    @Test
    void aNodeWithoutAVoteOnlyRestartsWithItsNewAddress() throws Exception {
        machines.nodes().stop(2);
        machines.edit(2, machines.address(2, Port.METADATA), machines.address(2, Port.OTHER_METADATA));
        machines.nodes().launch(2);
        machines.nodes().awaitServing();
        Records moved = Records.create(machines, "moved", COUNT, 2);
        assertThat(moved.read()).hasSize(COUNT);
        operator.run("barnabas topic delete moved");
    }
}
