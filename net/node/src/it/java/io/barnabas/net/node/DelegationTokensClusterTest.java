package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.broker.connection.testing.AuditLines;
import io.barnabas.net.node.data.FirstUsers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Delegation tokens on three real nodes, with the stock client. */
@Timeout(120)
@Tag("cluster")
class DelegationTokensClusterTest {

    private static final String SECRET = "a key that no log may show";
    private static final Map<String, Admin> USERS = new HashMap<>();

    private static TestCluster nodes;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        nodes = new TestCluster(
                directory,
                3,
                Map.of(
                        "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:admin",
                        "delegation.token.secret.key", SECRET,
                        "delegation.token.expiry.check.interval.ms", "200"));
        List<String> names = List.of("admin", "anna", "ben");
        for (int id = 1; id <= 3; id++) {
            FirstUsers.add(nodes.config(id).metadataDir(), names.get(id - 1), "password");
        }
        nodes.startAll();
        for (String name : names) {
            USERS.put(name, client("SCRAM-SHA-256", name, "password", false));
        }
        await().ignoreExceptions().untilAsserted(() -> {
            for (Admin user : USERS.values()) {
                for (int id = 1; id <= 3; id++) {
                    user.describeFeatures(new DescribeFeaturesOptions().nodeId(id))
                            .featureMetadata()
                            .get();
                }
            }
        });
    }

    @AfterAll
    static void stop() {
        USERS.values().forEach(Admin::close);
        nodes.close();
    }

    @Test
    void aTokenLogsInAsItsOwnerOnEveryNodeButManagesNoTokens() throws Exception {
        DelegationToken token = create("admin", new CreateDelegationTokenOptions());
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            try (Admin worker = worker(mechanism, token)) {
                assertThat(worker.describeLogDirs(List.of(1, 2, 3))
                                .allDescriptions()
                                .get())
                        .hasSize(3);
                Errors refusal = Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
                fails(
                        refusal,
                        () -> worker.createDelegationToken().delegationToken().get());
                fails(
                        refusal,
                        () -> worker.renewDelegationToken(token.hmac())
                                .expiryTimestamp()
                                .get());
                fails(
                        refusal,
                        () -> worker.describeDelegationToken()
                                .delegationTokens()
                                .get());
            }
        }
        String id = token.tokenInfo().tokenId();
        cannotLogIn(client("SCRAM-SHA-256", id, "wrong", true));
        cannotLogIn(client("SCRAM-SHA-256", id, token.hmacAsBase64String(), false));
        cannotLogIn(client("SCRAM-SHA-256", "admin", "password", true));

        nodes.restart(3);
        try (Admin worker = worker("SCRAM-SHA-256", token)) {
            assertThat(worker.describeLogDirs(List.of(3)).allDescriptions().get())
                    .hasSize(1);
        }
    }

    @Test
    void ownersAndRenewersRenewAndExpire() throws Exception {
        DelegationToken token = create("anna", new CreateDelegationTokenOptions().renewers(List.of(user("ben"))));
        TokenInformation times = token.tokenInfo();
        assertThat(Duration.ofMillis(times.expiryTimestamp() - times.issueTimestamp()))
                .hasDays(1);
        assertThat(Duration.ofMillis(times.maxTimestamp() - times.issueTimestamp()))
                .hasDays(7);

        long renewed = renew("ben", token);
        assertThat(renewed).isGreaterThan(times.expiryTimestamp());
        assertThat(seenBy("ben"))
                .filteredOn(token::equals)
                .extracting(seen -> seen.tokenInfo().expiryTimestamp())
                .containsExactly(renewed);
        fails(Errors.DELEGATION_TOKEN_OWNER_MISMATCH, () -> renew("admin", token));

        USERS.get("anna").expireDelegationToken(token.hmac()).expiryTimestamp().get();
        cannotLogIn(worker("SCRAM-SHA-256", token));
        fails(Errors.DELEGATION_TOKEN_NOT_FOUND, () -> renew("anna", token));
    }

    @Test
    void anExpiredTokenIsRefusedAndRemoved() throws Exception {
        DelegationToken token = create("anna", new CreateDelegationTokenOptions().maxLifetimeMs(1));
        cannotLogIn(worker("SCRAM-SHA-256", token));
        await().untilAsserted(() -> assertThat(seenBy("anna")).doesNotContain(token));
    }

    @Test
    void rulesDecideAboutTheTokensOfOthers() throws Exception {
        CreateDelegationTokenOptions forCleo = new CreateDelegationTokenOptions().owner(user("cleo"));
        fails(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED, () -> create("ben", forCleo));
        allow("ben", AclOperation.CREATE_TOKENS, ResourceType.USER, "User:cleo");
        // This one is answered when all nodes have caught up, also with the rule.
        DelegationToken first = create("admin", forCleo);
        DelegationToken second = create("ben", forCleo);
        assertThat(second.tokenInfo().tokenRequester()).isEqualTo(user("ben"));
        try (Admin cleo = worker("SCRAM-SHA-256", first)) {
            fails(
                    Errors.CLUSTER_AUTHORIZATION_FAILED,
                    () -> cleo.describeAcls(AclBindingFilter.ANY).values().get());
        }

        assertThat(seenBy("ben")).contains(second).doesNotContain(first);
        assertThat(seenBy("anna")).doesNotContain(first, second);
        allow(
                "anna",
                AclOperation.DESCRIBE,
                ResourceType.DELEGATION_TOKEN,
                first.tokenInfo().tokenId());
        await().untilAsserted(() -> assertThat(seenBy("anna")).contains(first).doesNotContain(second));
        allow("anna", AclOperation.DESCRIBE_TOKENS, ResourceType.USER, "User:cleo");
        await().untilAsserted(() -> assertThat(seenBy("anna")).contains(first, second));
        DescribeDelegationTokenOptions ofCleo = new DescribeDelegationTokenOptions().owners(List.of(user("cleo")));
        assertThat(USERS.get("admin")
                        .describeDelegationToken(ofCleo)
                        .delegationTokens()
                        .get())
                .containsExactlyInAnyOrder(first, second);
    }

    @Test
    void principalsAreUsersOfLimitedLength() {
        KafkaPrincipal group = new KafkaPrincipal("Group", "staff");
        fails(Errors.INVALID_PRINCIPAL_TYPE, () -> create("admin", new CreateDelegationTokenOptions().owner(group)));
        fails(
                Errors.INVALID_PRINCIPAL_TYPE,
                () -> create("admin", new CreateDelegationTokenOptions().renewers(List.of(group))));
        fails(
                Errors.INVALID_REQUEST,
                () -> create("admin", new CreateDelegationTokenOptions().owner(user("x".repeat(2_000)))));
    }

    @Test
    void neitherTheLogNorTheSettingsShowSecrets() throws Exception {
        try (AuditLines lines = new AuditLines()) {
            DelegationToken token = create("anna", new CreateDelegationTokenOptions());
            renew("anna", token);
            await().untilAsserted(() -> assertThat(lines.all().toString())
                    .contains("CREATE_DELEGATION_TOKEN", "RENEW_DELEGATION_TOKEN")
                    .doesNotContain(token.hmacAsBase64String()));
        }
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        ConfigEntry key = USERS.get("admin")
                .describeConfigs(List.of(node), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(node)
                .get("delegation.token.secret.key");
        assertThat(key.value()).isNull();
        assertThat(key.synonyms()).allMatch(synonym -> synonym.value() == null);
    }

    private static DelegationToken create(String user, CreateDelegationTokenOptions options) throws Exception {
        return USERS.get(user).createDelegationToken(options).delegationToken().get();
    }

    private static long renew(String user, DelegationToken token) throws Exception {
        return USERS.get(user)
                .renewDelegationToken(token.hmac())
                .expiryTimestamp()
                .get();
    }

    private static List<DelegationToken> seenBy(String user) throws Exception {
        return USERS.get(user).describeDelegationToken().delegationTokens().get();
    }

    private static void allow(String user, AclOperation operation, ResourceType type, String name) throws Exception {
        AclBinding rule = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
        USERS.get("admin").createAcls(List.of(rule)).all().get();
    }

    private static KafkaPrincipal user(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    private static void fails(Errors error, ThrowingCallable call) {
        assertThatThrownBy(call).hasCauseInstanceOf(error.exception().getClass());
    }

    private static void cannotLogIn(Admin client) {
        try (client) {
            fails(
                    Errors.SASL_AUTHENTICATION_FAILED,
                    () -> client.listTopics().names().get());
        }
    }

    private static Admin worker(String mechanism, DelegationToken token) {
        return client(mechanism, token.tokenInfo().tokenId(), token.hmacAsBase64String(), true);
    }

    private static Admin client(String mechanism, String name, String password, boolean isToken) {
        String login = ScramLoginModule.class.getName() + " required username=\"" + name + "\" password=\"" + password
                + "\" tokenauth=" + isToken + ";";
        return Admin.create(Map.of(
                "bootstrap.servers",
                nodes.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                login));
    }
}
