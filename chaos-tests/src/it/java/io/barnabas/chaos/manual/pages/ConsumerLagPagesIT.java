package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Job;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gives a group each cause of lag in turn, and checks that the page's commands show that cause. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class ConsumerLagPagesIT {

    private static final String PAGE = "operate/recover/clients.md#a-consumer-group-lags";
    private static final String CLIENT = "$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1"
            + " -Dlogback.configurationFile=/opt/barnabas/conf/logback.xml -cp '/opt/barnabas/lib/*:.' Billing ";
    private static final String PRODUCE = "seq 300 | sed 's/.*/&:&/' | barnabas produce orders --key-separator :";

    /** Succeeds when the group has read all records of all partitions. */
    private static final String CAUGHT_UP =
            "barnabas group lag billing --now --output json | jq -e 'length == 3 and all(.lag == 0)'";

    private Machine node1;
    private Walk page;

    @Test
    @TestsPage(PAGE)
    void eachCauseIsToldApart(Site site) throws IOException {
        site.cluster("log.retention.check.interval.ms=1000", List.of("node1"));
        node1 = site.machine("node1");
        node1.write("Billing.java", Files.readString(Path.of("src/test/resources/manual/Billing.java")));
        node1.run("$JAVA_HOME/bin/javac -proc:none -cp '/opt/barnabas/lib/*' Billing.java");
        node1.run("barnabas topic create orders --partitions 3; " + PRODUCE);
        node1.run("barnabas consume orders --group billing --max 300 >/dev/null; " + PRODUCE);
        page = site.open(PAGE);

        noMembers();
        rebalancing();
        openTransaction();
        remoteReads();
        stuckPartition();
        quota();
        slowConsumers();
    }

    private Job client(String arguments) {
        return node1.inBackground(CLIENT + arguments);
    }

    private void awaitOutput(Job client, String text) {
        Site.await().until(() -> client.output().contains(text));
    }

    private void noMembers() {
        page.next("group lag").on("node1");
        assertThat(node1.run("barnabas group describe billing")).containsPattern("state +Empty");
    }

    private void rebalancing() {
        Job hanging = client("hang billing-1");
        awaitOutput(hanging, "hangs");
        Job joining = client("consume billing-2");
        page.next("group describe").repeated().on("node1");
        assertThat(verdicts()).containsOnly("stalled");

        hanging.kill();
        node1.await(CAUGHT_UP);
        joining.stop();
    }

    private void openTransaction() {
        Job producer = client("transaction orders-writer");
        awaitOutput(producer, "open");
        node1.run(PRODUCE);
        Job consumer = client("consume billing-1");
        Site.await().untilAsserted(() -> assertThat(verdicts()).containsExactly("stalled", "ok", "ok"));
        page.next("transaction hanging").varying("orders:0 236 119 #").on("node1");
        page.next("transaction abort").on("node1");
        node1.await(CAUGHT_UP);
        producer.kill();
        consumer.stop();
    }

    private void remoteReads() {
        node1.run("""
                barnabas config set nodes storage.url=file:///mnt/shared/barnabas storage.backup.interval.ms=1000
                barnabas config set topic:orders remote.storage.enable=true local.retention.ms=1 segment.ms=1000
                """);
        node1.await(
                PRODUCE
                        + "; barnabas partition describe orders:0 --output json | jq -e '[.. | .localStart? // empty] | max > 400'");
        page.next("partition describe").repeated().varying("0 # # # # # # # -").on("node1");
    }

    private void stuckPartition() {
        Job consumer = client("stuck billing-1");
        Site.await().untilAsserted(() -> assertThat(verdicts()).containsExactly("stalled", "ok", "ok"));
        assertThat(node1.run("barnabas transaction hanging")).doesNotContain("orders");
        consumer.stop();
    }

    private void quota() {
        node1.run("barnabas quota set client:billing-1 consume=1KB");
        node1.run("barnabas config set client-metrics:slow-clients metrics=org.apache.kafka.consumer interval.ms=15s");
        client("produce orders-writer");
        Job consumer = client("consume billing-1");
        page.next("/api/v1/clients").repeated().on("node1");
        consumer.stop();
        node1.run("barnabas quota unset client:billing-1 consume");
    }

    private void slowConsumers() {
        client("slow billing-1");
        node1.await("barnabas group lag billing | grep lagging");
        node1.await("curl -s http://127.0.0.1:9090/api/v1/clients | grep 'between polls'");
    }

    /** Returns the verdict of each partition, with a short window. */
    private List<String> verdicts() {
        return node1.run("barnabas group lag billing --window 1s --output json"
                        + " 2>/dev/null | jq -r '.[] | .verdict + if .member then \"\" else \" without a member\" end'")
                .lines()
                .toList();
    }
}
