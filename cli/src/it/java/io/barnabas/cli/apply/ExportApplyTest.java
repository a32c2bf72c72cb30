package io.barnabas.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** Exports a secure cluster that has things of all kinds, and applies the file to an empty one. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class ExportApplyTest {

    private static final String MONEY = "syntax = \"proto3\"; package shop; message Money { int64 cents = 1; }";

    @TempDir
    private Path directory;

    /** A secure cluster of one node in this process. */
    private static final class Cluster implements AutoCloseable {
        private final ReservedPorts ports = ReservedPorts.forCluster(1);
        private final LocalCluster local;
        private final TestCluster node;

        Cluster(Path directory) throws Exception {
            local = LocalCluster.create(directory, 1, ports.first(), true);
            node = TestCluster.in(directory, 1);
            node.startAll();
        }

        Run run(Path login, String input, String line) {
            return Run.with(
                    input,
                    (line + " --client-config " + login + " --bootstrap-server " + local.bootstrap()).split(" "));
        }

        Run run(String input, String line) {
            return run(local.clientSettings(), input, line);
        }

        String done(String input, String line) {
            Run run = run(input, line);
            assertThat(run.exit()).as(line + ": " + run.err()).isZero();
            return run.out();
        }

        String done(String line) {
            return done("", line);
        }

        @Override
        public void close() throws Exception {
            node.close();
            KnownClusters.forget(local.bootstrap());
            ports.close();
        }
    }

    @Test
    void anEmptyClusterBecomesEqualToAnExportedOne() throws Exception {
        Path file = directory.resolve("cluster.yaml");
        try (Cluster source = new Cluster(directory.resolve("source"))) {
            fill(source);
            assertThat(source.done("export " + file)).contains("3 topics", "2 quotas", "6 subjects");
            assertThat(source.done("apply --prune --fail-on-drift " + file)).contains("No changes");
        }
        String export = Files.readString(file);
        assertThat(export)
                .contains("  'no':\n", "retention.ms: 30d\n", "share.delivery.count.limit: 3\n", "interval.ms: 15s\n")
                .contains("resource: group:billing-*\n", "produce: 1MB\n", "compatibility: FULL\n", "mode: READONLY\n")
                .contains("schema: |\n", "type: AVRO\n", "type: JSON\n", "type: PROTOBUF\n", "log.retention.ms: 3d\n")
                .doesNotContain("storage.url", "throttled", "_schemas", "drained", "password");

        try (Cluster target = new Cluster(directory.resolve("target"))) {
            Run drift = target.run(export, "apply - --fail-on-drift");
            assertThat(drift.exit()).as(drift.err()).isEqualTo(3);
            assertThat(drift.out()).contains("+ topic orders: 3 partitions, replication factor 1");
            assertThat(target.done("topic list")).doesNotContain("orders");

            Files.writeString(file, export.replace("\n", "\r\n"), StandardCharsets.UTF_16);
            assertThat(target.done("apply " + file)).contains("the cluster matches");

            assertThat(target.done("export")).isEqualTo(export);
            assertThat(target.done(target.done("export --output json"), "apply - --prune --output json"))
                    .contains("\"unchanged\"");

            refusesAllMistakesAtOnce(target);
            removesButDoesNotAddRulesThatNeverMatch(target);
            checksTheRightsOfItsUser(target, file);
            failsWithoutItsRegistry(target);
            assertThat(target.done("export")).isEqualTo(export);
            failsWhileADifferenceIsLeft(target, file);
            asksBeforeLosses(target);
        }
    }

    private static void removesButDoesNotAddRulesThatNeverMatch(Cluster cluster) throws Exception {
        Properties settings = Utils.loadProps(cluster.local.clientSettings().toString());
        settings.put("bootstrap.servers", cluster.local.bootstrap());
        try (Admin admin = Admin.create(settings)) {
            for (String principal : List.of("Group:ops", "spiffe://app", "User:anna")) {
                String rule = principal + " read topic:x --from localhost";
                assertThat(cluster.run("", "acl add " + rule).exit()).isEqualTo(2);

                admin.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "x", PatternType.LITERAL),
                                new AccessControlEntry(
                                        principal, "localhost", AclOperation.READ, AclPermissionType.ALLOW))))
                        .all()
                        .get();

                assertThat(cluster.run("", "acl list").err()).contains("can never match");
                cluster.done("acl remove " + rule);
            }
        }
        assertThat(cluster.run("", "quota set address:localhost connections=1").err())
                .contains("can never match");
        cluster.done("quota unset address:localhost connections");
    }

    private void fill(Cluster cluster) {
        Stream.of(
                        "topic create orders --partitions 3 --config retention.ms=30d",
                        "topic create no --config cleanup.policy=compact --config leader.replication.throttled.replicas=*",
                        "topic create 007",
                        "config set nodes log.retention.ms=3d leader.replication.throttled.rate=1MB storage.url="
                                + directory.resolve("bucket").toUri(),
                        "config set node:1 max.connections=500",
                        "config set group:workers share.delivery.count.limit=3",
                        "config set client-metrics:slow metrics=org.apache.kafka.consumer interval.ms=15s",
                        "acl add anna read group:billing-*",
                        "acl add anna describe topic:orders",
                        "acl add anna describe-configs topic:orders",
                        "acl add anna all cluster",
                        "acl add ben write topic:orders --deny --from 10.0.0.0/8",
                        "quota set user:anna produce=1MB",
                        "quota set user:ben,client:* request=12.5",
                        "schema config --compatibility full",
                        "schema config money --compatibility none")
                .forEach(cluster::done);
        cluster.done("\"int\"", "schema register money -");
        cluster.done("{\"type\":\"fixed\",\"name\":\"Money\",\"size\":8}", "schema register money -");
        cluster.done("schema delete money --version 1");
        cluster.done(
                "{\"type\":\"record\",\"name\":\"Order\",\"doc\":\"ü 😀\",\"fields\":[{\"name\":\"total\",\"type\":\"Money\"}]}",
                "schema register a-value - --reference Money=money:2");
        cluster.done(MONEY, "schema register shop/money.proto -");
        cluster.done(
                "syntax = \"proto3\"; import \"money.proto\"; message Paid { shop.Money sum = 1; }",
                "schema register paid-value - --reference money.proto=shop/money.proto");
        cluster.done("{\"type\":\"number\",\"minimum\":1.50}", "schema register :.test:price -");
        cluster.done("{\"$ref\":\"price.json\"}", "schema register :.test:offer - --reference price.json=:.test:price");
        cluster.done("schema config paid-value --mode readonly");
    }

    private static void refusesAllMistakesAtOnce(Cluster cluster) {
        Run run = cluster.run("""
                topics:
                  fine: {}
                  orders:
                    partitions: 2
                    replication-factor: 2
                    settings:
                      compression.type: zip
                      retention.mss: 5
                      segment.ms: 1d
                  new:
                    replication-factor: 3
                    settings:
                      min.insync.replicas: none
                  tiered:
                    settings:
                      remote.storage.enable: true
                groups:
                  workers: {share.delivery.count.limt: 3}
                quotas:
                  user:anna: {connections: 5}
                schemas:
                  a-value:
                    versions:
                      2: {type: avro, schema: '"int"'}
                acl: {}
                """, "apply - --yes");

        assertThat(run.exit()).isOne();
        assertThat(run.err().lines())
                .zipSatisfy(
                        List.of(
                                "<stdin>:4: .*cannot be reduced",
                                "<stdin>:5: .*needs that many nodes.*",
                                "<stdin>:7: .*compression.type=zip is not valid.*",
                                "<stdin>:8: .*did you mean retention.ms\\?",
                                "<stdin>:10: topic new: .*replication factor.*",
                                "<stdin>:13: .*min.insync.replicas=none is not valid.*",
                                "<stdin>:16: .*storage.url.*",
                                "<stdin>:18: .*did you mean share.delivery.count.limit\\?",
                                "<stdin>:20: .*no quota.*",
                                "<stdin>:24: .*incompatible.*",
                                "<stdin>:25: .*did you mean acls\\?",
                                "barnabas: 11 errors in <stdin>; nothing was changed"),
                        (line, expected) -> assertThat(line).matches(expected));
    }

    /** Anna may do everything with the cluster, and only describe the topic orders. */
    private void checksTheRightsOfItsUser(Cluster cluster, Path file) throws IOException {
        Path anna = directory.resolve("anna.properties");
        cluster.done("user add anna --save " + anna);
        byte[] before = Files.readAllBytes(file);

        Run export = cluster.run(anna, "", "export " + file);
        assertThat(export.exit()).isOne();
        assertThat(export.err())
                .contains("cannot read topics: this user may not describe all topics", "cannot read schemas");
        assertThat(file).hasBinaryContent(before);

        Run run = cluster.run(anna, """
                topics:
                  fine: {}
                acls:
                  ben: [{resource: cluster, allow: all}]
                schemas:
                  orders-value:
                    versions:
                      1: {type: avro, schema: '"int"'}
                ...
                """, "apply - --prune --yes");
        assertThat(run.exit()).isOne();
        assertThat(run.err())
                .contains("<stdin>:1: topic orders: this user is not authorized to delete it")
                .contains("<stdin>:3: ACL of User:anna: removing 'allow all cluster' would lock out User:anna")
                .contains("<stdin>:8: subject orders-value: this user does not have the WRITE permission"
                        + " on topic orders");
    }

    private static void failsWithoutItsRegistry(Cluster cluster) throws Exception {
        try (ReservedPorts unused = ReservedPorts.successive(1)) {
            String line = "export --schema-registry http://127.0.0.1:" + unused.first();
            Run run = cluster.run("", line);

            assertThat(run.exit()).isOne();
            assertThat(run.err()).contains("cannot read schemas: no schema registry answers");
            assertThat(run.out()).isEmpty();
            assertThat(cluster.done(line + " --only topics"))
                    .contains("orders:")
                    .doesNotContain("schemas:", "acls:");
        }
    }

    /** Every request succeeds, but the new ACL hides the topic from the user who has to check it. */
    private void failsWhileADifferenceIsLeft(Cluster cluster, Path file) throws IOException {
        Files.writeString(file, "topics: {orders: {}}\nacls: {anna: [{resource: 'topic:orders', deny: all}]}\n");

        Run run = Run.adjusted(
                ApplyCommand.class,
                command -> command.assumeMetadataLag(Duration.ZERO),
                new StringWriter(),
                "apply",
                file.toString(),
                "--output=json",
                "--client-config=" + directory.resolve("anna.properties"),
                "--bootstrap-server=" + cluster.local.bootstrap());

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("cluster.yaml:1: still differs: + topic orders", "run the command again");
        assertThat(run.out()).contains("\"failed\"");
    }

    private void asksBeforeLosses(Cluster cluster) {
        cluster.done("config set topic:orders leader.replication.throttled.replicas=*");
        cluster.done("config set topic:007 delay.enable=true");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.run("", "topic describe later.007").exit() == 0);
        String file = """
                topics:
                  orders: {partitions: 4, settings: {retention.ms: 1h}}
                acls: {}
                quotas: {}
                schemas: {}
                ...
                """;
        assertThat(cluster.done(file, "apply - --dry-run")).contains("--prune would delete", "  - topic 007");
        Run unconfirmed = cluster.run(file, "apply - --prune");
        assertThat(unconfirmed.exit()).isOne();
        assertThat(unconfirmed.err()).contains("--yes");
        assertThat(unconfirmed.out() + unconfirmed.err())
                .contains("older than 1 hour")
                .containsOnlyOnce("topic 007 with all its records. Records that are waiting");
        assertThat(cluster.done("topic list")).contains("007");

        cluster.done(file, "apply - --prune --yes");

        assertThat(cluster.done("export"))
                .contains(
                        "partitions: 4\n",
                        "acls: {}\n",
                        "quotas: {}\n",
                        "schemas: {}\n",
                        "workers:",
                        "compatibility: FULL")
                .doesNotContain("007");
        assertThat(cluster.done("config describe topic:orders")).contains("leader.replication.throttled.replicas");
        assertThat(cluster.done("schema list --deleted")).contains("a-value");
    }
}
