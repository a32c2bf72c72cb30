package io.barnabas.net.feature.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.tls.Certificates;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages behind the console's page of a node and its warnings of a lockout and of lost records. */
class AdministrationPagesTest {

    private static final int OTHER = 2;

    @TempDir
    private Path directory;

    private final RequestLatencies latencies = new RequestLatencies();
    private FakeBroker broker;
    private Page nodes;
    private Page check;
    private Page settings;

    @BeforeEach
    void create() {
        broker = new FakeBroker(directory);
        AccessControl control = new AccessControl(
                new AccessControl.Settings(true, Set.of("User:admin"), false),
                () -> broker.quorum().image().security().rules());
        nodes = new NodePage(
                broker,
                broker.quorum(),
                broker.partitions(),
                new NodeMetrics(
                        broker, new HealthCheck(broker), List.of(), latencies, Map.of(), new Certificates(), true),
                control);
        check = new AclCheckPage(control);
        settings = new SettingCheckPage(broker, control);
    }

    /** Sends a GET request, or a POST request when there is a body. */
    private static JsonNode ask(Page page, String user, String uri, String body) throws Exception {
        QueryStringDecoder parts = new QueryStringDecoder(uri);
        Reply reply = page.answer(new PageRequest(
                body.isEmpty() ? HttpMethod.GET : HttpMethod.POST,
                uri,
                parts.path(),
                parts.parameters(),
                EmptyHttpHeaders.INSTANCE,
                body.getBytes(StandardCharsets.UTF_8),
                Identity.of("User:" + user),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
        return new ObjectMapper().readTree(((Reply.Whole) reply).body());
    }

    private static void assertRefused(int status, Page page, String user, String uri, String body) {
        assertThatThrownBy(() -> ask(page, user, uri, body))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.status()).isEqualTo(status));
    }

    private void allowAnna(Operation operation, ResourceKind kind, String name) {
        AccessRule rule =
                new AccessRule(new ResourcePattern(kind, false, name), "User:anna", AccessRule.ANY, operation, true);
        broker.quorum().apply(new MetadataCommand.ChangeAccessRules(List.of(rule), List.of()));
    }

    @Test
    void aNodeDescribesItselfWithDisksAndLatencies() throws Exception {
        broker.createTopic("orders", 2);
        latencies.of(ApiKeys.PRODUCE).total().record(TimeUnit.MILLISECONDS.toNanos(20));

        JsonNode node = ask(nodes, "admin", NodePage.PATH, "");

        assertThat(node.get("live").asBoolean()).isTrue();
        assertThat(node.at("/replicas/count").asInt()).isEqualTo(2);
        assertThat(node.at("/local/sizes").properties())
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrder("orders:0", "orders:1");
        assertThat(node.at("/local/disks/0/replicas").asInt()).isEqualTo(2);
        assertThat(node.at("/local/latencies/0/name").asText()).isEqualTo("Produce");
        assertThat(node.at("/local/latencies/0/medianMs").asDouble()).isBetween(15.0, 25.0);
        assertRefused(404, nodes, "admin", NodePage.PATH + "?id=99", "");
        assertRefused(400, nodes, "admin", NodePage.PATH + "?skip=-1", "");
    }

    @Test
    void aNodeThatIsDownIsDescribedFromTheMetadata() throws Exception {
        broker.createTopicElsewhere("orders", OTHER);
        long epoch = broker.quorum().image().node(OTHER).orElseThrow().epoch();
        broker.quorum().apply(new MetadataCommand.FenceNode(OTHER, epoch));

        JsonNode node = ask(nodes, "admin", NodePage.PATH + "?id=" + OTHER, "");

        assertThat(node.get("live").asBoolean()).isFalse();
        assertThat(node.get("local").isNull()).isTrue();
        assertThat(node.at("/replicas/underReplicated").asInt()).isEqualTo(1);
        assertThat(node.at("/replicas/rows/0/leader").asInt()).isEqualTo(PartitionInfo.NO_LEADER);
    }

    @Test
    void rowsAreOnlyOfTopicsThatTheUserMayDescribe() throws Exception {
        broker.createTopic("orders", 1);
        broker.createTopic("salaries", 1);
        assertRefused(403, nodes, "anna", NodePage.PATH, "");
        allowAnna(Operation.DESCRIBE, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
        allowAnna(Operation.READ, ResourceKind.TOPIC, "orders");

        assertThat(ask(nodes, "anna", NodePage.PATH, "").toString())
                .contains("orders")
                .doesNotContain("salaries");
    }

    @Test
    void thirtyThousandReplicasComeInPages() {
        List<PartitionInfo> partitions = IntStream.range(0, 10_000)
                .mapToObj(number -> new PartitionInfo(number, List.of(FakeBroker.ID), FakeBroker.ID, 1))
                .toList();
        MetadataImage image = broker.quorum().image();
        for (String name : List.of("c", "a", "b")) {
            image = image.withTopic(new TopicInfo(UUID.randomUUID(), name, partitions, Map.of()));
        }

        NodeReplicas middle = NodeReplicas.of(image, FakeBroker.ID, _ -> true, 10_000);
        NodeReplicas beyond = NodeReplicas.of(image, FakeBroker.ID, "c"::equals, 20_000);

        assertThat(List.of(middle.count(), middle.leaders(), middle.leadersWithoutSuccessor(), beyond.count()))
                .containsOnly(30_000);
        assertThat(middle.rows())
                .hasSize(NodeReplicas.PAGE_SIZE)
                .allMatch(row -> row.topic().equals("b"));
        assertThat(beyond.matching()).isEqualTo(10_000);
        assertThat(beyond.skip()).isEqualTo(9_950);
        assertThat(beyond.rows().getLast().partition()).isEqualTo(9_999);
    }

    @Test
    void theLossesOfASettingAreNamedToUsersWhoMayReadTheSettings() throws Exception {
        broker.createTopic("orders", 1);
        broker.quorum()
                .apply(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Topic("orders"), Map.of("retention.ms", "-1"), List.of()));
        String orders = SettingCheckPage.PATH + "?topic=orders&setting=";
        allowAnna(Operation.READ, ResourceKind.TOPIC, "orders");
        assertRefused(403, settings, "anna", orders + "retention.ms", "");
        allowAnna(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, "orders");

        assertThat(ask(settings, "anna", orders + "retention.ms", ""))
                .as("back to the default")
                .hasToString("""
                {"before":"-1","after":"604800000","losses":[{"kind":"retention_time",\
                "text":"This deletes the records of topic orders that are older than 7 days.","limit":604800000}]}""");
        assertThat(ask(settings, "anna", orders + "cleanup.policy&value=compact", "")
                        .findValuesAsText("kind"))
                .containsExactly("compaction");
        assertThat(ask(settings, "anna", orders + "cleanup.policy&value=", "").toString())
                .isEqualTo("""
                {"before":"delete","after":"","losses":[]}""");
        assertRefused(400, settings, "anna", orders + "retention.ms&value=soon", "");
        assertRefused(400, settings, "anna", orders + "retention", "");
        assertRefused(403, settings, "anna", SettingCheckPage.PATH + "?topic=missing&setting=retention.ms", "");
        assertRefused(404, settings, "admin", SettingCheckPage.PATH + "?topic=missing&setting=retention.ms", "");
    }

    /** Returns an ACL on the cluster as JSON, with Kafka's numbers. */
    private static String acl(String user, int operation, int permission) {
        return "{\"resourceType\":4,\"resourceName\":\"kafka-cluster\",\"patternType\":3,\"host\":\"*\",\"principal\":\"User:"
                + user + "\",\"operation\":" + operation + ",\"permissionType\":" + permission + "}";
    }

    private boolean locksOut(String user, String added, String removed) throws Exception {
        return ask(check, user, AclCheckPage.PATH, "{\"add\":[" + added + "],\"remove\":[" + removed + "]}")
                .get("locksOut")
                .asBoolean();
    }

    @Test
    void aChangeOfAclsThatTakesTheUsersOwnRightsIsRecognized() throws Exception {
        String mayAlter = acl("anna", 7, 3);
        String noUserMayDescribe = acl("*", 8, 2);
        assertRefused(403, check, "anna", AclCheckPage.PATH, "{}");
        allowAnna(Operation.ALTER, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);

        assertThat(locksOut("anna", "", mayAlter)).isTrue();
        assertThat(locksOut("anna", noUserMayDescribe, "")).isTrue();
        assertThat(locksOut("anna", acl("anna", 2, 3), mayAlter))
                .as("replaced by all operations")
                .isFalse();
        assertThat(locksOut("anna", acl("ben", 2, 2), "")).isFalse();
        assertThat(locksOut("admin", noUserMayDescribe, "")).as("a super user").isFalse();
        assertThat(broker.quorum().image().security().rules().all()).hasSize(1);
        assertRefused(400, check, "anna", AclCheckPage.PATH, "{\"add\":[" + acl("anna", 259, 3) + "]}");
        assertRefused(405, check, "anna", AclCheckPage.PATH, "");
    }
}
