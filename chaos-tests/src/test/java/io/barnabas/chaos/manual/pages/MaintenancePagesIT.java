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

/** Runs the pages that restart a node with other settings, and that change a topic or a group. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class MaintenancePagesIT {

    private static final String READ_ORDERS = "kcat -b node1:9092 -C -t orders -e -q";

    @Test
    @TestsPage({"operate/change-replication-factor.md", "operate/restart-nodes.md", "operate/change-a-node-address.md"})
    void aTopicIsReplicatedAndItsNodesRestart(Site site) throws IOException {
        site.cluster("node1", "node2", "node3");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 3 --replication-factor 1");
        node1.run("seq 1000 | barnabas produce orders");

        Walk factor = site.open("operate/change-replication-factor.md");
        factor.next("topic alter").on("node1");
        factor.next("config set").on("node1");
        factor.next("topic describe")
                .repeated()
                .varying("# [#, #, #] [#, #, #]")
                .on("node1");

        Walk restart = site.open("operate/restart-nodes.md");
        restart.next("barnabas status").repeated().on("node2");
        restart.next("node drain 2").on("node2");
        site.machine("node2").stop();
        restart.next("node start").inBackgroundOn("node2");
        restart.next("/health/ready").on("node2");
        restart.next("--undo").on("node2");
        restart.next("barnabas status").repeated().on("node2");

        Walk address = site.open("operate/change-a-node-address.md");
        site.machine("node3").stop();
        change(site.machine("node3"), address.file("properties"));
        address.next("node start").inBackgroundOn("node3");
        address.next("quorum status").repeated().on("node1");

        // The steps for a quorum leader of an earlier release work with this release too.
        node1.run("barnabas quorum remove-voter 3; barnabas quorum add-voter 3");
        node1.await("barnabas status");
        site.machine("node2").stop();
        node1.run("barnabas topic create needs-the-vote-of-node-3 --replication-factor 2");
        node1.run("echo 1001 | barnabas produce orders");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1001);
    }

    @Test
    @TestsPage({"operate/add-a-disk.md", "operate/reset-offsets.md"})
    void aDiskIsAddedAndAGroupIsRewound(Site site) throws IOException {
        site.cluster("node1");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 2");
        node1.run("for p in 0 1; do seq 500 | kcat -b node1:9092 -P -t orders -p $p; done");
        node1.run("barnabas group reset-offsets billing --topic orders --to-offset 400 --yes");

        Walk disk = site.open("operate/add-a-disk.md");
        change(node1, disk.file("properties"));
        node1.stop();
        disk.next("node start").inBackgroundOn("node1");
        disk.next("move-dir").on("node1");
        disk.next("log-dirs").repeated().varying("online 1 # # #").on("node1");
        node1.await("ls /mnt/disk1/partitions/*/log/*.log");

        Walk offsets = site.open("operate/reset-offsets.md");
        offsets.restOn("node1");
        assertThat(node1.run("barnabas consume orders --group billing --max 1")).contains("401");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }

    /** Replaces the lines of a node's settings that have the same keys as the given ones. */
    private static void change(Machine machine, String settings) {
        for (String line : settings.lines().toList()) {
            String key = line.substring(0, line.indexOf('='));
            machine.run("sed -i 's#^" + key + "=.*#" + line + "#' " + Machine.SETTINGS);
        }
    }
}
