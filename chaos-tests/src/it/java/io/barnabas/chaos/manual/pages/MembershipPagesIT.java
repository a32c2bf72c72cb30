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

/** Runs the pages that add and remove nodes, and that move replicas and votes. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class MembershipPagesIT {

    private static final String CREATE_ORDERS =
            "barnabas topic create orders --partitions 4; seq 1000 | sed 's/.*/&:&/' | barnabas produce orders --key-separator :";
    private static final String READ_ORDERS = "kcat -b node1:9092 -C -t orders -e -q";

    /** Automatic moves would race with the commands of the pages, and a nearly full disk of this host would change the plans. */
    private static final String NO_AUTOMATIC_MOVES = "balance.mode=off\nbalance.disk.max.percent=100";

    @Test
    @TestsPage({"operate/nodes.md#add-a-node", "operate/nodes.md#remove-a-node"})
    void aNewNodeReplacesAVoter(Site site) throws IOException {
        site.cluster(NO_AUTOMATIC_MOVES, List.of("node1", "node2", "node3"));
        Machine node1 = site.machine("node1");
        node1.run(CREATE_ORDERS);

        Walk add = site.open("operate/nodes.md#add-a-node");
        Machine node4 = site.machine("node4");
        node4.write(Machine.SETTINGS, node1.run("cat " + Machine.SETTINGS));
        MaintenancePagesIT.change(node4, add.file("properties"));
        add.next("quorum format").on("node4");
        node4.startNode();
        node4.await("curl --silent --fail http://127.0.0.1:9090/health/ready");
        add.next("balance --apply").on("node1");
        node1.await("barnabas node list | grep -E 'node4 .* live +[0-9]+ +3 '");
        assertThat(node1.run("kcat -b node1:9092 -L -t orders")).containsPattern("isrs: [\\d,]*4");

        Walk remove = site.open("operate/nodes.md#remove-a-node");
        remove.next("--keep-running").on("node1");
        site.machine("node3").stop();
        node1.await("barnabas node list >nodes; ! grep node3 nodes");

        node1.await("barnabas status");
        assertThat(node1.run("barnabas quorum status"))
                .containsPattern("(?m)^4 +(voter|leader)")
                .doesNotContain("listener");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }

    @Test
    @TestsPage({
        "operate/rebalance.md#see-and-apply-the-plan",
        "operate/rebalance.md#move-partitions",
        "operate/nodes.md#change-the-voters"
    })
    void replicasAndAVoteMoveToAFourthNode(Site site) throws IOException {
        site.cluster(NO_AUTOMATIC_MOVES, List.of("node1", "node2", "node3"));
        Machine node1 = site.machine("node1");
        Machine node4 = site.machine("node4");
        node1.run(CREATE_ORDERS);
        node4.write(
                Machine.SETTINGS,
                node1.run("sed 's/node.id=1/node.id=4/; s#//node1#//node4#; s/0.0.0.0:9192/node4:9192/' "
                        + Machine.SETTINGS));
        node4.run("barnabas quorum format --join node1:9092 --config " + Machine.SETTINGS);
        node4.startNode();
        node4.await("curl --silent --fail http://127.0.0.1:9090/health/ready");

        Walk rebalance = site.open("operate/rebalance.md#see-and-apply-the-plan");
        rebalance
                .next("barnabas balance")
                .repeated()
                .varying("orders:# #,#,# -> #,#,#")
                .on("node1");
        rebalance.next("--apply").on("node1");

        node1.run("barnabas partition move orders:0 --to 1,2,3");
        Walk move = site.open("operate/rebalance.md#move-partitions");
        move.next("partition move").on("node1");
        assertThat(node1.run("barnabas topic describe orders")).containsPattern("(?m)^0 .*\\[2, 3, 4]");

        Walk voters = site.open("operate/nodes.md#change-the-voters");
        voters.next("add-voter").on("node1");
        node1.await("barnabas quorum status | grep -E '^3 +listener'");

        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }
}
