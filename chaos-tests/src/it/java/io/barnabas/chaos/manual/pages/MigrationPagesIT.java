package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Both ways of the migration page. A Barnabas node stands in for Apache Kafka; {@code .ci/standby} and
 * {@code docs/examples/follow} run the same commands against a real broker.
 */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class MigrationPagesIT {

    private static final String SETTINGS = "group.initial.rebalance.delay.ms=0";

    @Test
    @TestsPage("operate/migrate-from-kafka.md")
    void consumersContinueAfterAMigrationByLinkOrByFollow(Site site) throws IOException {
        site.cluster(SETTINGS, List.of("old-kafka"));
        site.cluster(SETTINGS, List.of("node1"));
        Machine kafka = site.machine("old-kafka");
        Machine node = site.machine("node1");
        kafka.run("barnabas topic create orders --partitions 2");
        NumberedOrders.send(kafka, 1, 100);
        assertThat(NumberedOrders.consume(kafka, 99)).endsWith(99);

        Walk page = site.open("operate/migrate-from-kafka.md");
        page.next("link create").on("node1");
        page.next("link status").repeated().on("node1");
        NumberedOrders.send(kafka, 101, 101);
        page.next("--drain").on("node1");
        assertThat(node.run("barnabas group lag billing --now")).containsPattern("orders +0 +99 +101 ");
        page.next("link delete").on("node1");
        assertTheGroupContinues(node);

        // The second way starts with an empty cluster again. The drain has closed the topic, which Kafka would not
        // allow.
        node.kill();
        node.run("rm -r /var/lib/barnabas");
        site.cluster(SETTINGS, List.of("node1"));
        kafka.run("barnabas config unset topic:orders follows");

        page.next("barnabas follow").inBackgroundOn("node1").stop();
        page.next("--finish").on("node1");
        assertTheGroupContinues(node);
    }

    private static void assertTheGroupContinues(Machine node) {
        NumberedOrders.send(node, 102, 102);
        assertThat(NumberedOrders.consume(node, 3)).containsExactly(100, 101, 102);
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(102).isSorted();
    }
}
