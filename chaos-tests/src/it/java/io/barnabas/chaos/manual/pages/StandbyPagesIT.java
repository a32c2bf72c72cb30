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

/** Two clusters go through the life of a standby: its setup, a failover, the failback and a planned switchover. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class StandbyPagesIT {

    private static final String SETTINGS = "group.initial.rebalance.delay.ms=0";

    @Test
    @TestsPage({
        "operate/standby.md#set-up-the-standby",
        "operate/standby.md#fail-over",
        "operate/standby.md#fail-back",
        "operate/standby.md#switch-over-without-losing-records"
    })
    void anOperatorFailsOverFailsBackAndSwitchesOnPurpose(Site site) throws IOException {
        site.cluster(SETTINGS, List.of("paris-1"));
        site.cluster(SETTINGS, List.of("lyon-1"));
        Machine paris = site.machine("paris-1");
        paris.run("barnabas topic create orders --partitions 2");
        NumberedOrders.send(paris, 1001, 1003);
        assertThat(NumberedOrders.consume(paris, 2)).containsExactly(1001, 1002);

        setUp(site);
        failOver(site);
        failBack(site);
        switchOnPurpose(site);
    }

    private static void setUp(Site site) throws IOException {
        Machine lyon = site.machine("lyon-1");
        Walk page = site.open("operate/standby.md#set-up-the-standby");
        page.next("link create").on("lyon-1");
        page.next("link status").repeated().on("lyon-1");
        NumberedOrders.awaitCommitted(lyon, 2);
        page.next("link failover").on("lyon-1");
        assertThat(lyon.run("barnabas topic describe orders")).containsPattern("(?m)^link +paris$");
    }

    private static void failOver(Site site) throws IOException {
        Machine lyon = site.machine("lyon-1");
        site.machine("paris-1").kill();
        Walk page = site.open("operate/standby.md#fail-over");
        page.next("link status").exits(1).repeated().on("lyon-1");
        assertThat(lyon.run("barnabas status")).contains("The cluster works, with warnings", "Link paris has");
        lyon.await("barnabas events --kind link | grep 'Link paris has problems'");
        page.next("link failover").on("lyon-1");
        NumberedOrders.send(lyon, 2001, 2002);
        assertThat(NumberedOrders.consume(lyon, 2)).containsExactly(1003, 2001);
        assertThat(lyon.run("barnabas status")).contains("All is well");
    }

    private static void failBack(Site site) throws IOException {
        Machine paris = site.machine("paris-1");
        paris.startNode();
        paris.await("barnabas status");
        // These stand for the records that the source had acknowledged and the link had not fetched.
        NumberedOrders.send(paris, 1004, 1005);

        Walk page = site.open("operate/standby.md#fail-back");
        page.next("--dry-run").on("lyon-1");
        page.next("link reverse").on("lyon-1");
        paris.await("barnabas link status paris");
        assertThat(NumberedOrders.readAll(paris, "lost.orders")).containsExactly(1004, 1005);
        page.next("produce orders").on("paris-1");
    }

    private static void switchOnPurpose(Site site) throws IOException {
        Machine paris = site.machine("paris-1");
        Walk page = site.open("operate/standby.md#switch-over-without-losing-records");
        page.next("link status").repeated().on("paris-1");
        page.next("--drain").on("paris-1");
        NumberedOrders.send(paris, 3001, 3001);
        assertThat(NumberedOrders.consume(paris, 4)).containsExactlyInAnyOrder(2002, 1004, 1005, 3001);
        page.next("link reverse").on("paris-1");
        site.machine("lyon-1").await("barnabas link status paris");
    }
}
