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

/** Runs the pages about writing, reading, queueing, scheduling and finding records. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class RecordPagesIT {

    @Test
    @TestsPage("use/produce-and-consume.md")
    void recordsAreProducedAndConsumed(Site site) throws IOException {
        site.cluster("node1");

        Walk page = site.open("use/produce-and-consume.md");
        site.machine("node1").write("orders.jsonl", page.file("json"));
        page.next("topic create").varying("replication factor #").on("node1");
        page.next("produce").on("node1");
        assertThat(page.next("tail").on("node1")).doesNotContain("bob");
        assertThat(page.next("consume").on("node1")).contains("coffee", "tea", "cake");
        assertThat(site.machine("node1").run("barnabas group lag billing")).containsPattern("orders +0 +3 +3 +0 +ok");
    }

    @Test
    @TestsPage("use/queues.md")
    void aRejectedRecordIsRedriven(Site site) throws IOException {
        site.cluster("node1");
        site.machine("node1").run("""
                barnabas topic create orders
                printf 'alice:coffee\\nbob:tea\\ncarol:cake\\n' | barnabas produce orders --key-separator :
                """);

        Walk page = site.open("use/queues.md");
        page.next("share.auto.offset.reset").on("node1");
        page.next("--max 2").on("node1");
        page.next("--then reject").on("node1");
        page.next("dead-letters").repeated().on("node1");
        page.next("redrive").on("node1");
        assertThat(site.machine("node1").run("barnabas take orders --group billing --max 1"))
                .contains("cake");
    }

    @Test
    @TestsPage("use/ordered-queues.md")
    void anotherKeyOvertakesAWaitingRecord(Site site) throws IOException {
        site.cluster("node1");

        Walk page = site.open("use/ordered-queues.md");
        page.next("share.order").on("node1");
        page.next("produce").on("node1");
        assertThat(page.next("take").on("node1")).containsSubsequence("alice", "bob", "paid");
    }

    @Test
    @TestsPage({"use/delayed-delivery.md", "use/find-records.md"})
    void recordsAreScheduledAndFound(Site site) throws IOException {
        site.cluster("node1");
        Machine node = site.machine("node1");
        node.run("barnabas topic create orders");

        Walk delay = site.open("use/delayed-delivery.md");
        delay.next("delay.enable").on("node1");
        delay.next("--at").on("node1");
        delay.next("kcat").on("node1");
        delay.next("tail").repeated().on("node1");
        assertThat(node.run("barnabas delayed list orders")).doesNotContain("remind");

        node.run("""
                echo 'customer-4711:ordered' | barnabas produce orders --key-separator : --header trace-id=7f3a
                printf 'customer-17:ordered\\ncustomer-4711:shipped\\n' | barnabas produce orders --key-separator :
                """);
        site.open("use/find-records.md").restOn("node1");
    }
}
