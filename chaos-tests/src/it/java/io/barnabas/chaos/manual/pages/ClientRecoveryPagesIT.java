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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the recovery pages for clients that cannot continue, each on one node. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class ClientRecoveryPagesIT {

    private static final String REMOTE_STORAGE = "operate/recover/disks.md#the-remote-storage-is-unavailable";
    private static final String BAD_RECORD = "operate/recover/clients.md#a-record-cannot-be-processed";
    private static final String CLIENT_REFUSED = "operate/recover/clients.md#a-client-is-rejected";

    @Test
    @TestsPage(REMOTE_STORAGE)
    void uploadsContinueWhenTheMountIsBack(Site site) throws IOException {
        site.cluster("node1");
        Machine node1 = site.machine("node1");
        node1.run("""
                barnabas config set nodes storage.url=file:///mnt/shared/barnabas storage.backup.interval.ms=1000
                barnabas topic create orders --partitions 1 --config remote.storage.enable=true
                seq 100 | barnabas produce orders
                """);
        node1.await("find /mnt/shared/barnabas -name manifest | grep orders");
        node1.run("mv /mnt/shared/barnabas /mnt/shared/unmounted; seq 101 200 | barnabas produce orders");
        Symptom.of(REMOTE_STORAGE).awaitFrom(node1, "barnabas status | grep orders");

        Walk page = site.open(REMOTE_STORAGE);
        page.next("partition describe").varying("0 0 # # # # # # the").on("node1");
        node1.run("mv -T /mnt/shared/unmounted /mnt/shared/barnabas");
        page.next("status").repeated().on("node1");
        node1.await("find /mnt/shared/barnabas -name '*200-*.segment' | grep orders");
    }

    @Test
    @TestsPage(BAD_RECORD)
    void aGroupSkipsOneRecord(Site site) throws IOException {
        site.cluster("node1");
        Machine node1 = site.machine("node1");
        node1.run("""
                barnabas topic create orders --partitions 1
                { seq 0 40; echo '{"id": 41, "amount": "twelve"}'; seq 42 99; } | barnabas produce orders
                barnabas consume orders --group billing --max 41
                """);
        Symptom.of(BAD_RECORD).awaitFrom(node1, "barnabas group lag billing --window 1s");

        Walk page = site.open(BAD_RECORD);
        page.next("tail").on("node1");
        page.next("reset-offsets").on("node1");
        assertThat(node1.run("barnabas consume orders --group billing --max 58 --format '%v\\n'"))
                .isEqualTo(node1.run("seq 42 99"));
        assertThat(node1.run("barnabas group lag billing")).containsPattern("orders +0 +100 +100 +0 +ok");
    }

    @Test
    @TestsPage(CLIENT_REFUSED)
    void aMissingAclIsFoundAndAdded(Site site) throws IOException {
        site.configure("", List.of("node1"));
        Machine node1 = site.machine("node1");
        node1.run("sed -i /insecure/d " + Machine.SETTINGS);
        node1.run("barnabas quorum format --secure --config " + Machine.SETTINGS);
        Job node = node1.startNode();
        node1.run("cp /etc/barnabas/client.properties admin.properties");
        node1.await("barnabas status --client-config admin.properties");
        node1.run("barnabas topic create orders --partitions 1 --client-config admin.properties");
        node1.run(
                "barnabas user add orders-service --read orders --save service.properties --client-config admin.properties");
        String produce = "echo 1 | barnabas produce orders --client-config service.properties";
        node1.run("if " + produce + "; then exit 1; fi");
        Symptom symptom = Symptom.of(CLIENT_REFUSED);
        Site.await().untilAsserted(() -> symptom.assertIn(node.output()));

        Walk page = site.open(CLIENT_REFUSED);
        // The last line is the command that adds the ACL.
        String advice =
                page.next("access explain").on("node1").strip().lines().toList().getLast();
        node1.run(advice);
        node1.run(produce);
    }
}
