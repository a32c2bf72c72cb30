package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.node.data.FirstUsers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry with the cluster's users and ACLs. */
@Timeout(120)
@Tag("cluster")
class SecureRegistryTest {
    @Test
    void usersLogInAndHaveTheRightsOfTheirTopics(@TempDir Path directory) throws Exception {
        Map<String, String> settings = Map.of(
                "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin",
                "schema.registry.listener", "127.0.0.1:" + TestCluster.PORT);
        try (TestCluster nodes = new TestCluster(directory, 2, settings);
                RegistryClient client = new RegistryClient()) {
            FirstUsers.add(nodes.config(1).metadataDir(), "admin", "password");
            FirstUsers.add(nodes.config(2).metadataDir(), "anna", "password");
            nodes.startAll();
            try (Admin admin = Admin.create(
                    Map.of(
                            "bootstrap.servers", nodes.bootstrap(),
                            "security.protocol", "SASL_PLAINTEXT",
                            "sasl.mechanism", "SCRAM-SHA-256",
                            "sasl.jaas.config",
                                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password=password;"))) {
                admin.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                                new AccessControlEntry("User:anna", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                        .all()
                        .get();
            }
            // One of the two nodes forwards.
            for (int node = 1; node <= 2; node++) {
                int port = nodes.config(node).http().registry().orElseThrow().port();
                String subject = "orders-a.R" + node;
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> client.register(port, subject, "R", login("anna", "password"))
                                        .status()
                                == 200);
                JsonNode secret = client.register(port, "secret-value", "Secret", login("admin", "password"))
                        .body();

                assertThat(List.of(
                                        client.send(port, "GET", "/subjects", ""),
                                        client.send(port, "GET", "/subjects", "", login("anna", "wrong")),
                                        client.send(
                                                port,
                                                "GET",
                                                "/schemas/ids/" + secret.required("id"),
                                                "",
                                                login("anna", "password")),
                                        client.send(
                                                port, "DELETE", "/subjects/" + subject, "", login("anna", "password")),
                                        client.register(port, "other-value", "R", login("anna", "password")))
                                .stream()
                                .map(answer -> answer.body().path("error_code").asInt()))
                        .containsExactly(401, 401, 40301, 40301, 40301);
            }
        }
    }

    private static String[] login(String user, String password) {
        return new String[] {
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8))
        };
    }
}
