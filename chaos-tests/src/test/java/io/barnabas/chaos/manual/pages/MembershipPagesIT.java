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
    @TestsPage({"operate/add-a-node.md", "operate/remove-a-node.md"})
    void aNewNodeReplacesAVoter(Site site) throws IOException {
        site.cluster(NO_AUTOMATIC_MOVES, List.of("node1", "node2", "node3"));
        Machine node1 = site.machine("node1");
        node1.run(CREATE_ORDERS);

        Walk add = site.open("operate/add-a-node.md");
        site.machine("node4").write(Machine.SETTINGS, add.file("properties"));
        add.next("quorum format").on("node4");
        add.next("node start").inBackgroundOn("node4");
        add.next("balance --apply").on("node1");
        add.next("node list").repeated().varying("live # 3").on("node1");
        assertThat(node1.run("kcat -b node1:9092 -L -t orders")).containsPattern("isrs: [\\d,]*4");

        Walk remove = site.open("operate/remove-a-node.md");
        remove.next("--dry-run").varying("orders:# moves to nodes [#, #, #]").on("node1");
        remove.next("--keep-running").on("node1");
        site.machine("node3").stop();
        node1.await("barnabas node list >nodes; ! grep node3 nodes");
        remove.next("node list").varying("live # 4").on("node1");

        node1.await("barnabas status");
        assertThat(node1.run("barnabas quorum status"))
                .containsPattern("(?m)^4 +(voter|leader)")
                .doesNotContain("listener");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }

    @Test
    @TestsPage({"operate/rebalance.md", "operate/move-partitions.md", "operate/change-voters.md"})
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

        Walk rebalance = site.open("operate/rebalance.md");
        rebalance
                .next("barnabas balance")
                .repeated()
                .varying("orders:# #,#,# -> #,#,#")
                .on("node1");
        rebalance.next("--apply").on("node1");
        rebalance.next("barnabas balance").repeated().on("node1");

        node1.run("barnabas partition move orders:0 --to 1,2,3");
        Walk move = site.open("operate/move-partitions.md");
        move.next("--dry-run").on("node1");
        move.next("partition move").on("node1");
        move.next("partition elect").on("node1");
        move.next("topic describe").repeated().on("node1");

        Walk voters = site.open("operate/change-voters.md");
        voters.next("add-voter").on("node1");
        voters.next("--dry-run").on("node1");
        voters.next("remove-voter").on("node1");
        voters.next("quorum status").repeated().on("node1");

        rebalance.next("balance.mode=all").on("node1");
        assertThat(node1.run(READ_ORDERS)).hasLineCount(1000);
    }
}
