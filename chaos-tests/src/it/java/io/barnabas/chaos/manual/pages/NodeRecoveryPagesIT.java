package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Job;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.Symptom;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the recovery pages for failures of one node of three, none of which may lose a record. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class NodeRecoveryPagesIT {

    private static final String NODE_DOWN = "operate/recover/nodes.md#a-node-is-down";
    private static final String JOURNAL_DAMAGED = "operate/recover/disks.md#a-journal-is-damaged-or-missing";
    private static final String METADATA_LOST = "operate/recover/nodes.md#a-node-has-lost-its-metadata";
    private static final String CLONED_NODE = "operate/recover/nodes.md#a-cloned-node-does-not-start";
    private static final String REPLICAS_DIFFER = "operate/recover/replicas-differ.md";
    private static final String STATUS = "barnabas status";

    @Test
    @TestsPage({NODE_DOWN, JOURNAL_DAMAGED, METADATA_LOST, CLONED_NODE})
    void singleNodesFailAndNoRecordIsLost(Site site) throws IOException {
        site.cluster("node1", "node2", "node3");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 13; seq 100 | barnabas produce orders");

        crashNode(site);
        loseJournal(site);
        damageMetadata(site);
        cloneNode(site);

        assertThat(node1.run("barnabas tail orders --from beginning --no-follow --format '%v\\n' | sort -n"))
                .isEqualTo(node1.run("seq 200"));
    }

    @Test
    @TestsPage(REPLICAS_DIFFER)
    void aReplicaWithAnotherRecordIsReplaced(Site site) throws IOException {
        site.cluster("node1", "node2", "node3");
        Machine node1 = site.machine("node1");
        Machine node2 = site.machine("node2");
        node1.run(
                "barnabas topic create addresses --partitions 1; echo anna:Lisbon | barnabas produce addresses --key-separator :");
        node1.run(
                "barnabas topic create other --partitions 1; echo anna:Madrid | barnabas produce other --key-separator :");
        node1.await("barnabas partition verify addresses && barnabas partition verify other");
        node2.stop();
        node2.run("cd /var/lib/barnabas/partitions; cp $(grep -rl Madrid .) $(grep -rl Lisbon .)");
        node2.startNode();
        node1.await("barnabas partition repair addresses:0 --source 1 --dry-run");

        Walk page = site.open(REPLICAS_DIFFER);
        page.next("partition verify").exits(1).on("node1");
        Symptom.of(REPLICAS_DIFFER).awaitFrom(node1, STATUS);
        page.next("partition repair").on("node1");
        node1.await(STATUS);
    }

    private static void crashNode(Site site) throws IOException {
        site.machine("node3").kill();
        Symptom.of(NODE_DOWN).awaitFrom(site.machine("node1"), STATUS);

        Walk page = site.open(NODE_DOWN);
        page.next("node start").inBackgroundOn("node3");
        page.next("status").repeated().on("node1");
    }

    private static void loseJournal(Site site) throws IOException {
        Machine node2 = site.machine("node2");
        site.machine("node1").run("seq 101 200 | sed 's/.*/&:&/' | barnabas produce orders --key-separator :");
        node2.kill();
        node2.run("rm -r /var/lib/barnabas/journal");
        node2.startNode();
        Symptom.of(JOURNAL_DAMAGED).awaitFrom(site.machine("node1"), STATUS);

        Walk page = site.open(JOURNAL_DAMAGED);
        page.next("partition repair").on("node1");
        page.next("status").repeated().on("node1");
    }

    private static void damageMetadata(Site site) throws IOException {
        Machine node2 = site.machine("node2");
        node2.stop();
        node2.run("rm /var/lib/barnabas/metadata/*/current/log_*");

        Walk page = site.open(METADATA_LOST);
        Job node = page.next("node start").inBackgroundOn("node2");
        Symptom.of(METADATA_LOST).assertIn(node.output());
        Site.await().until(() -> node.output().contains("votes in the metadata quorum again"));
        page.next("quorum status").repeated().varying("voter # 0").on("node1");
        node2.run("test -d /var/lib/barnabas/metadata-damaged");
        page.next("metadata-damaged").repeated().on("node2");
    }

    private static void cloneNode(Site site) throws IOException {
        Machine original = site.machine("node3");
        Machine clone = site.machine("node4");
        original.stop();
        clone.run(
                "rsync -a node3:/var/lib/barnabas /var/lib/; rsync -a node3:/etc/barnabas /etc/; sed -i s/node3/node4/g "
                        + Machine.SETTINGS);
        original.startNode();
        original.await("curl --silent --fail http://127.0.0.1:9090/health/ready");
        Job duplicate = clone.startNode();
        assertThat(duplicate.exitCode()).isNotZero();
        Symptom.of(CLONED_NODE).assertIn(duplicate.output());

        Walk page = site.open(CLONED_NODE);
        site.machine("node1").await(STATUS);
        original.stop();
        page.next("quorum format").on("node4");
        clone.startNode();
        clone.await("curl --silent --fail http://127.0.0.1:9090/health/ready");
        site.machine("node1").await(STATUS);
        assertThat(site.machine("node1").run("barnabas node list"))
                .contains("node4")
                .doesNotContain("node3");
    }
}
