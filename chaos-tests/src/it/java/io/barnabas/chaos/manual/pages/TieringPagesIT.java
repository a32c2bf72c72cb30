package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A topic is tiered, and its records move to another bucket. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class TieringPagesIT {

    @Test
    @TestsPage("operate/tiered-storage.md")
    void aTieredTopicSurvivesAMoveAndTheLossOfItsBucket(Site site) throws IOException {
        site.cluster("node1");
        Machine node = site.machine("node1");
        node.run("barnabas config set nodes storage.backup.interval.ms=1000");
        node.run("barnabas topic create orders --partitions 1");
        NumberedOrders.send(node, 1, 1000);

        Walk page = site.open("operate/tiered-storage.md");
        page.next("storage.url").on("node1");
        page.next("remote.storage.enable").on("node1");
        page.next("partition describe").repeated().on("node1");

        page.next("remote.log.copy.disable=true").on("node1");
        // A temporary file of a metadata backup can vanish during the copy.
        page.next("cp -a").repeated().on("node1");
        page.next("storage.url").on("node1");
        node.run("mv /mnt/shared/barnabas /mnt/shared/deleted");
        page.next("--dry-run").repeated().on("node1");

        node.run("mv /mnt/shared/barnabas-new /mnt/shared/lost");
        page.next("remote.storage.enable=false").on("node1");
        node.await("barnabas status | grep 'barnabas-empty: 1 partition.* no upload lag'");
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(1000).isSorted();
        node.await("barnabas restore file:///mnt/shared/barnabas-empty --dry-run --backup-only"
                + " | grep -E '^orders +0 +0 +1000 '");
    }
}
