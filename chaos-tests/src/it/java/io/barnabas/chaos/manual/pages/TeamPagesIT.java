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

/** Runs the pages for a cluster that teams share. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class TeamPagesIT {

    @Test
    @TestsPage({"operate/share-a-cluster.md", "operate/find-a-client.md"})
    void aTeamGetsASpaceAndAClientIsFound(Site site) throws IOException {
        site.cluster("", List.of("node1"));
        Machine node = site.machine("node1");
        Walk share = site.open("operate/share-a-cluster.md");
        share.next("space create").on("node1");
        share.next("quota set").on("node1");
        share.next("space list").on("node1");
        assertThat(node.run("! barnabas config set topic:payments.orders retention.ms=-1 2>&1"))
                .contains("space 'payments.'");

        node.run("barnabas topic create orders --partitions 1; seq 3 | barnabas produce orders");
        Walk find = site.open("operate/find-a-client.md");
        find.next("client list").on("node1");
        assertThat(node.run("barnabas client list --topic orders --partition 0"))
                .contains("orders:0");
        find.next("audit").repeated().on("node1");
    }
}
