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
    @TestsPage({"operate/tiered-storage.md", "operate/move-to-another-bucket.md"})
    void aTieredTopicSurvivesAMoveAndTheLossOfItsBucket(Site site) throws IOException {
        site.cluster("node1");
        Machine node = site.machine("node1");
        node.run("barnabas config set nodes storage.backup.interval.ms=1000");
        node.run("barnabas topic create orders --partitions 1");
        NumberedOrders.send(node, 1, 1000);

        Walk tiering = site.open("operate/tiered-storage.md");
        tiering.next("storage.url").on("node1");
        tiering.next("remote.storage.enable").on("node1");
        tiering.next("partition describe").repeated().on("node1");

        Walk move = site.open("operate/move-to-another-bucket.md");
        move.next("remote.log.copy.disable=true").on("node1");
        // A temporary file of a metadata backup can vanish during the copy.
        move.next("cp -a").repeated().on("node1");
        move.next("storage.url").on("node1");
        move.next("remote.log.copy.disable=false").on("node1");
        node.run("mv /mnt/shared/barnabas /mnt/shared/deleted");
        move.next("--dry-run").repeated().on("node1");

        node.run("mv /mnt/shared/barnabas-new /mnt/shared/lost");
        move.next("remote.storage.enable=false").on("node1");
        move.next("storage.url").on("node1");
        move.next("remote.storage.enable=true").on("node1");
        move.next("barnabas status").repeated().on("node1");
        assertThat(NumberedOrders.readAll(node, "orders")).hasSize(1000).isSorted();
        node.await("barnabas restore file:///mnt/shared/barnabas-empty --dry-run --backup-only"
                + " | grep -E '^orders +0 +0 +1000 '");
    }
}
