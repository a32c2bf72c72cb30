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

/** Runs the pages on settings, quotas and the configuration file. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class SettingsPagesIT {

    @Test
    @TestsPage({
        "operate/change-settings.md",
        "operate/rebalance.md#throttle-replication",
        "operate/security.md#limit-clients-with-quotas"
    })
    void settingsAndQuotasChangeWhileNodesRun(Site site) throws IOException {
        site.cluster("node1", "node2");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 6");

        site.open("operate/rebalance.md#throttle-replication").restOn("node1");

        Walk page = site.open("operate/change-settings.md");
        page.next("config set").on("node1");
        node1.await("barnabas config describe node:2 | grep -E '^max.connections +2000 +node'");
        page.next("loggers").on("node1");
        assertThat(node1.run("barnabas config describe loggers:1")).containsPattern("io.barnabas.log +DEBUG");
        node1.run("barnabas config set nodes max.connections.per.ip.overrides=node5:1 max.connections.per.ip=0");
        page.next("curl").on("node1");
        assertThat(node1.await("barnabas config describe nodes")).doesNotContain("max.connections.per.ip ");

        site.open("operate/security.md#limit-clients-with-quotas").restOn("node1");
        assertThat(node1.run("barnabas quota list")).contains("user:anna", "address:10.0.0.7");
    }

    @Test
    @TestsPage({"operate/configuration-as-code.md", "operate/monitor.md#client-metrics"})
    void aFileIsAppliedAndClientsReportMetrics(Site site) throws IOException {
        site.cluster("node1");
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 6");

        Walk page = site.open("operate/configuration-as-code.md");
        page.next("export").on("node1");
        node1.write("cluster.yaml", page.file("yaml"));
        page.restOn("node1");
        assertThat(node1.run("barnabas topic list")).contains("payments");

        Walk metrics = site.open("operate/monitor.md#client-metrics");
        metrics.next("config set").on("node1");
        node1.write("Reporter.java", """
                void main() throws Exception {
                    var text = org.apache.kafka.common.serialization.StringSerializer.class;
                    var producer = new org.apache.kafka.clients.producer.KafkaProducer<String, String>(Map.of(
                            "bootstrap.servers", "node1:9092", "client.id", "shop",
                            "key.serializer", text, "value.serializer", text));
                    producer.partitionsFor("orders");
                    Thread.currentThread().join();
                }
                """);
        node1.inBackground(
                "$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 -cp '/opt/barnabas/lib/*' Reporter.java >/dev/null");
        node1.await("curl -s http://127.0.0.1:9090/api/v1/clients | grep shop");
        metrics.restOn("node1");
    }
}
