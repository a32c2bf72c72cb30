package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.Symptom;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the pages for problems of a whole cluster of three nodes. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class ClusterRecoveryPagesIT {

    private static final String SLOW_CLUSTER = "operate/recover/clients.md#the-cluster-is-slow";
    private static final String SUPPORT_BUNDLE = "operate/recover/README.md#create-a-support-bundle";
    private static final String CLUSTER_DOWN = "operate/recover/nodes.md#the-whole-cluster-is-down";
    private static final String MAJORITY_LOST = "operate/recover/majority-lost.md";
    private static final String STATUS = "barnabas status";

    @Test
    @TestsPage({SLOW_CLUSTER, SUPPORT_BUNDLE, CLUSTER_DOWN, MAJORITY_LOST})
    void aClusterIsExaminedAndComesBackFromOutages(Site site) throws IOException {
        site.cluster("node1", "node2", "node3");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 3");
        node1.run("seq 100 | sed 's/.*/&:&/' | barnabas produce orders --key-separator :");

        examine(site);
        killAllNodes(site);
        loseMajority(site);

        assertThat(node1.run("barnabas tail orders --from beginning --no-follow --format '%v\\n' | sort -n"))
                .isEqualTo(node1.run("seq 100"));
    }

    private static void examine(Site site) throws IOException {
        Walk slow = site.open(SLOW_CLUSTER);
        slow.next("/metrics").on("node1", "node2", "node3");

        Walk bundle = site.open(SUPPORT_BUNDLE);
        bundle.next("journalctl").skip("the machines have no systemd");
        site.machine("node1").write("logs/node.log", "a line of the log\n");
        bundle.restOn("node1");
        assertThat(site.machine("node1").run("unzip -Z1 trouble.zip"))
                .contains("status.txt", "barnabas/node.properties", "logs/node.log");
    }

    private static void killAllNodes(Site site) throws IOException {
        List.of("node1", "node2", "node3").forEach(name -> site.machine(name).kill());
        Symptom.of(CLUSTER_DOWN).awaitFrom(site.machine("node1"), STATUS);

        Walk page = site.open(CLUSTER_DOWN);
        page.next("node start").inBackgroundOn("node1", "node2", "node3");
        page.next("status").repeated().on("node1");
    }

    private static void loseMajority(Site site) throws IOException {
        for (String name : List.of("node2", "node3")) {
            site.machine(name).kill();
        }
        for (String name : List.of("node2", "node3")) {
            site.machine(name).run("find /var/lib/barnabas -mindepth 1 -delete");
        }
        Symptom.of(MAJORITY_LOST).awaitFrom(site.machine("node1"), STATUS);

        Walk page = site.open(MAJORITY_LOST);
        site.machine("node1").stop();
        page.next("--dry-run").varying("entry #").on("node1");
        page.next("quorum recover").typing("recover").on("node1");
        page.next("node start").inBackgroundOn("node1");
        page.next("confirm-settings").on("node1");
        page.next("quorum format").inBackgroundOn("node2", "node3");
        page.next("status").repeated().on("node1");
        site.machine("node1").await("barnabas quorum status | grep -cE 'voter|leader' | grep -x 4");
    }
}
