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

    private static final String READY = "curl --silent --fail http://127.0.0.1:9090/health/ready";
    private static final String READ_ORDERS = "kcat -b node1:9092 -C -t orders -e -q";

    @Test
    @TestsPage({
        "operate/rebalance.md#change-the-replication-factor",
        "operate/nodes.md#restart-nodes",
        "operate/nodes.md#change-the-address-of-a-node"
    })
    void aTopicIsReplicatedAndItsNodesRestart(Site site) throws IOException {
        site.cluster("node1", "node2", "node3");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 3 --replication-factor 1");
        node1.run("seq 1000 | barnabas produce orders");

        Walk factor = site.open("operate/rebalance.md#change-the-replication-factor");
        factor.next("topic alter").on("node1");

        Walk restart = site.open("operate/nodes.md#restart-nodes");
        node1.await("barnabas status");
        node1.run("barnabas node drain 2");
        site.machine("node2").stop();
        site.machine("node2").startNode();
        restart.next("/health/ready").on("node2");
        node1.run("barnabas node drain 2 --undo");
        restart.next("barnabas status").repeated().on("node2");

        Walk address = site.open("operate/nodes.md#change-the-address-of-a-node");
        site.machine("node3").stop();
        change(site.machine("node3"), address.file("properties"));
        site.machine("node3").startNode();
        site.machine("node3").await(READY);

        // The steps for a quorum leader of an earlier release work with this release too.
        node1.run("barnabas quorum remove-voter 3; barnabas quorum add-voter 3");
        node1.await("barnabas status");
        site.machine("node2").stop();
        node1.run("barnabas topic create needs-the-vote-of-node-3 --replication-factor 2");
        node1.run("echo 1001 | barnabas produce orders");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1001);
    }

    @Test
    @TestsPage({"operate/nodes.md#add-a-disk", "use/groups-and-transactions.md#reset-offsets"})
    void aDiskIsAddedAndAGroupIsRewound(Site site) throws IOException {
        site.cluster("node1");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 2");
        node1.run("for p in 0 1; do seq 500 | kcat -b node1:9092 -P -t orders -p $p; done");
        node1.run("barnabas group reset-offsets billing --topic orders --to-offset 400 --yes");

        Walk disk = site.open("operate/nodes.md#add-a-disk");
        change(node1, disk.file("properties"));
        node1.stop();
        node1.startNode();
        node1.await(READY);
        disk.next("move-dir").on("node1");
        node1.await("barnabas node log-dirs | grep -E '/mnt/disk1 +online +1 '");
        node1.await("ls /mnt/disk1/partitions/*/log/*.log");

        Walk offsets = site.open("use/groups-and-transactions.md#reset-offsets");
        offsets.restOn("node1");
        assertThat(node1.run("barnabas consume orders --group billing --max 1")).contains("401");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }

    /** Replaces the lines of a node's settings that have the same keys as the given ones. */
    static void change(Machine machine, String settings) {
        for (String line : settings.lines().toList()) {
            String key = line.substring(0, line.indexOf('='));
            machine.run("sed -i 's#^" + key + "=.*#" + line + "#' " + Machine.SETTINGS);
        }
    }
}
