package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A cluster is backed up, loses a topic and then all its disks, and is restored each time. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class BackupPagesIT {

    private static final String SETTINGS = "group.initial.rebalance.delay.ms=0";

    @Test
    @TestsPage("operate/back-up.md")
    void aTopicAndAClusterAreRestoredWithTheirGroups(Site site) throws IOException {
        site.cluster(SETTINGS, List.of("node1"));
        Machine node = site.machine("node1");
        node.run("barnabas config set nodes storage.backup.interval.ms=1000");
        node.run("barnabas topic create orders --partitions 1");
        NumberedOrders.send(node, 1, 900);
        assertThat(NumberedOrders.consume(node, 800)).endsWith(800);
        Instant earlier = Instant.now();
        NumberedOrders.send(node, 901, 1000);

        Walk backUp = site.open("operate/back-up.md");
        backUp.next("storage.url").on("node1");
        backUp.next("--backup-only").repeated().on("node1");

        node.run("barnabas topic delete orders --yes");
        backUp.next("undelete").on("node1");
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(1000).isSorted();

        restoreTopic(site, backUp, earlier);
        restoreCluster(site, backUp);
    }

    private static void restoreTopic(Site site, Walk page, Instant earlier) {
        Machine node = site.machine("node1");
        node.run("barnabas topic delete orders --yes");
        node.await("barnabas restore file:///mnt/shared/barnabas --topic orders --dry-run");
        page.next("barnabas restore").on("node1");
        assertThat(node.run("barnabas group lag billing --now")).containsPattern("orders +0 +800 +1000 ");
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(1000).isSorted();

        page.next("--until").replacing("2026-12-01T08:00", earlier.toString()).on("node1");
        assertThat(NumberedOrders.readAll(node, "orders-earlier")).hasSize(900).isSorted();
    }

    private static void restoreCluster(Site site, Walk page) {
        Machine node = site.machine("node1");
        node.run("barnabas topic delete orders-earlier --yes");
        node.await("barnabas restore file:///mnt/shared/barnabas --dry-run --backup-only >report;"
                + " grep -E '^orders +0 +0 +1000 ' report; ! grep orders-earlier report");
        node.kill();
        node.run("rm -r /var/lib/barnabas");
        site.cluster(SETTINGS, List.of("node1"));

        page.next("barnabas restore").on("node1");
        node.await("barnabas status");
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(1000).isSorted();
        assertThat(NumberedOrders.consume(node, 1)).containsExactly(801);
    }
}
