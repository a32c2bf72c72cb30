package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The balancer's HTTP route and its metrics. Node 1 leads the quorum, and node 2 gets the requests. */
@Tag("cluster")
class BalancePageClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String PATH = "/api/v1/balance";
    private static final String APPLY = "{\"action\":\"apply\"}";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private TestCluster nodes;
    private Admin admin;

    @BeforeEach
    void start() throws Exception {
        nodes = new TestCluster(
                directory,
                2,
                1,
                Map.of(
                        "http.listener", "127.0.0.1:" + TestCluster.PORT,
                        "balance.mode", "off",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found", "true"));
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
    }

    @AfterEach
    void stop() throws Exception {
        admin.close();
        http.close();
        nodes.close();
    }

    @Test
    void anOrderIsCarriedOutOrRefusedWithItsStatusCode() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(json(get(2, PATH)).findValuesAsText("state")).containsExactly("open", "open"));
        assertThat(json(get(2, PATH + "?plan=1")).get("mode").asText()).isEqualTo("off");

        assertRefused(get(2, PATH + "?plan=2"), 400, "plan");
        assertRefused(get(2, PATH + "/more"), 404, "there is nothing at");
        assertRefused(send(2, "DELETE", PATH, ""), 405, "GET and POST");
        assertRefused(post("{"), 400, "cannot parse");
        assertRefused(post("{}"), 400, "specifies no action");
        assertRefused(post("{\"action\":\"shuffle\"}"), 400, "shuffle");
        assertRefused(post("{\"action\":\"decommission\",\"nodes\":[9]}"), 409, "there is no node 9");
        assertRefused(post(replicationFactor(3)), 409, "needs that many nodes");

        assertDescribed(json(post(replicationFactor(2))));
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(json(get(2, PATH)).get("history")).hasSize(1));
        assertDescribed(json(get(2, PATH)));
        String ended = "barnabas_balance_history_moves{reason=\"replication_factor\",result=\"done\"} ";
        assertThat(get(1, "/metrics").body()).contains(ended + "1.0", "barnabas_balance_mode{mode=\"off\"} 1.0");
        assertThat(get(2, "/metrics").body()).contains(ended + "0.0", "barnabas_balance_mode{mode=\"off\"} 0.0");

        theSettingOfADecommissionIsCheckedAsTheOrderIs();

        admin.createAcls(List.of(
                        rule(AclOperation.ALL, AclPermissionType.ALLOW),
                        rule(AclOperation.DESCRIBE, AclPermissionType.DENY)))
                .all()
                .get();
        await().atMost(TIMEOUT).untilAsserted(() -> assertRefused(get(2, PATH), 403, "may not describe the cluster"));

        admin.createAcls(List.of(rule(AclOperation.ALTER, AclPermissionType.DENY)))
                .all()
                .get();
        await().atMost(TIMEOUT).untilAsserted(() -> assertRefused(post(APPLY), 403, "may not alter the cluster"));
    }

    private void theSettingOfADecommissionIsCheckedAsTheOrderIs() throws Exception {
        assertThatThrownBy(() -> decommissionBySetting(false))
                .hasMessageContaining("every other node already has a replica");
        admin.deleteTopics(List.of("orders")).all().get();
        decommissionBySetting(true);
        assertThat(json(get(2, PATH + "?plan=1")).findValuesAsText("state"))
                .doesNotContain("drained", "decommissioned");

        decommissionBySetting(false);
        assertThat(json(get(2, PATH)).at("/nodes/1/state").asText()).isEqualTo("decommissioned");
    }

    private void decommissionBySetting(boolean validateOnly) throws Exception {
        List<AlterConfigOp> changes = Stream.of("node.decommissioned", "node.drained")
                .map(key -> new AlterConfigOp(new ConfigEntry(key, "true"), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), changes),
                        new AlterConfigsOptions().validateOnly(validateOnly))
                .all()
                .get();
    }

    @Test
    void aRequestCanBeRepeatedWhileTheQuorumHasNoLeader() throws Exception {
        nodes.stop(1);

        assertRefused(post(APPLY), 503, "metadata quorum");
    }

    private static String replicationFactor(int factor) {
        return "{\"action\":\"set_replication_factor\",\"topics\":[\"orders\"],\"replicationFactor\":" + factor + "}";
    }

    private static AclBinding rule(AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }

    private void assertDescribed(JsonNode report) throws Exception {
        JsonNode description = json(get(2, "/openapi.json"));
        assertDescribed(description, description.at("/components/schemas/BalanceReport"), report);
    }

    /** Checks that a value has the fields and the constants of its OpenAPI schema. */
    private static void assertDescribed(JsonNode description, JsonNode schema, JsonNode value) {
        if (schema.has("$ref")) {
            assertDescribed(
                    description, description.at(schema.get("$ref").asText().substring(1)), value);
        } else if (value.isNull()) {
            assertThat(schema.path("nullable").asBoolean())
                    .as("%s may be null", schema)
                    .isTrue();
        } else if (schema.has("enum")) {
            assertThat(schema.get("enum")).contains(value);
        } else if (schema.has("items")) {
            value.forEach(item -> assertDescribed(description, schema.get("items"), item));
        } else if (schema.has("properties")) {
            JsonNode fields = schema.get("properties");
            assertThat(value.fieldNames())
                    .toIterable()
                    .containsExactlyInAnyOrderElementsOf(
                            fields.propertyStream().map(Map.Entry::getKey).toList());
            fields.properties()
                    .forEach(field -> assertDescribed(description, field.getValue(), value.get(field.getKey())));
        }
    }

    private static void assertRefused(HttpResponse<String> response, int status, String reason) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(reason);
    }

    private static JsonNode json(HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> get(int node, String path) throws Exception {
        return send(node, "GET", path, "");
    }

    private HttpResponse<String> post(String body) throws Exception {
        return send(2, "POST", PATH, body);
    }

    private HttpResponse<String> send(int node, String method, String path, String body) throws Exception {
        URI uri = URI.create("http://" + nodes.config(node).http().listener() + path);
        return http.send(
                HttpRequest.newBuilder(uri)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
