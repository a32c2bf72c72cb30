package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.barnabas.net.node.data.FirstUsers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** OAuth users and their delegation tokens on a real node, with the stock client. */
@Timeout(120)
@Tag("cluster")
class TokenUsersClusterTest {

    private static PublicJsonWebKey key;
    private static TestCluster nodes;

    /** Logs in with the JAAS option {@code token}. */
    public static final class GivenToken implements JwtRetriever {
        private String token = "";

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            token = (String) entries.getFirst().getOptions().get("token");
        }

        @Override
        public String retrieve() {
            return token;
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        Path keys = Files.writeString(directory.resolve("jwks.json"), new JsonWebKeySet(key).toJson());
        nodes = new TestCluster(
                directory,
                1,
                Map.of(
                        "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:admin",
                        "delegation.token.secret.key", "secret",
                        "sasl.enabled.mechanisms", "SCRAM-SHA-256,OAUTHBEARER",
                        "sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString(),
                        "sasl.oauthbearer.expected.issuer", "issuer",
                        "sasl.oauthbearer.expected.audience", "barnabas",
                        "sasl.oauthbearer.sub.claim.name", "email,sub",
                        "sasl.oauthbearer.groups.claim.name", "groups"));
        FirstUsers.add(nodes.config(1).metadataDir(), "ben", "password");
        nodes.startAll();
        try (Admin admin = byToken(Map.of("sub", "admin"))) {
            admin.createTopics(Stream.of("open", "payroll", "staff")
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
            admin.createAcls(List.of(
                            acl("open", "User:*", AclPermissionType.ALLOW),
                            acl("payroll", "User:*", AclPermissionType.ALLOW),
                            acl("payroll", "Group:contractors", AclPermissionType.DENY),
                            acl("staff", "Group:staff", AclPermissionType.ALLOW)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    static Stream<Arguments> users() {
        List<String> many = IntStream.range(0, 300).mapToObj(i -> "team-" + i).toList();
        return Stream.of(
                Arguments.of(Map.of(), "open payroll", "open payroll"),
                Arguments.of(Map.of("groups", List.of("staff")), "open payroll staff", "open payroll"),
                Arguments.of(Map.of("groups", List.of("contractors")), "open", "open"),
                Arguments.of(Map.of("groups", List.of("contractors"), "sub", "ben"), "open", "open"),
                Arguments.of(Map.of("groups", "staff,contractors"), "open", "open"),
                Arguments.of(Map.of("groups", many), "open payroll", "open"),
                Arguments.of(Map.of("_claim_names", Map.of("groups", "src1")), "open", "open"));
    }

    @ParameterizedTest
    @MethodSource("users")
    void aDenyHoldsForEveryGroupThatAUserMayBeIn(Map<String, ?> claims, String own, String delegated) throws Exception {
        try (Admin user = byToken(claims)) {
            assertThat(topics(user)).isEqualTo(own);
            assertThat(delegatedTopics(user, new CreateDelegationTokenOptions()))
                    .isEqualTo(delegated);
        }
    }

    @ParameterizedTest
    @CsvSource({"anna, open", "ben, open payroll"})
    void theGroupsOfAnotherOwnerAreUnknownUnlessItIsAPasswordUser(String owner, String topics) throws Exception {
        try (Admin admin = byToken(Map.of("sub", "admin"))) {
            assertThat(delegatedTopics(
                            admin, new CreateDelegationTokenOptions().owner(new KafkaPrincipal("User", owner))))
                    .isEqualTo(topics);
        }
    }

    @Test
    void theLogHasEachReasonOnceAndNoToken() throws Exception {
        Logger audit = (Logger) LoggerFactory.getLogger("io.barnabas.audit");
        Level before = audit.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        audit.addAppender(log);
        audit.setLevel(Level.INFO);
        try {
            for (Map<String, String> claims : List.of(
                    Map.of("email", "a@x.org", "email_verified", "false"),
                    Map.of("sub", "a@x.org"),
                    Map.of("sub", "b@x.org"))) {
                try (Admin user = byToken(claims)) {
                    assertThatThrownBy(() -> topics(user)).hasCauseInstanceOf(SaslAuthenticationException.class);
                }
            }
            assertThat(log.list.stream()
                            .map(Object::toString)
                            .filter(line -> line.contains("login from"))
                            .collect(Collectors.joining()))
                    .containsOnlyOnce("has not verified")
                    .containsOnlyOnce("must not contain an @")
                    .doesNotContain("eyJ");
        } finally {
            audit.setLevel(before);
            audit.detachAppender(log);
        }
    }

    private static AclBinding acl(String topic, String principal, AclPermissionType type) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.ALL, type));
    }

    private static String topics(Admin user) throws Exception {
        return String.join(" ", new TreeSet<>(user.listTopics().names().get()));
    }

    private static String delegatedTopics(Admin user, CreateDelegationTokenOptions options) throws Exception {
        var token = user.createDelegationToken(options).delegationToken().get();
        try (Admin worker = Admin.create(settings(
                "SCRAM-SHA-256",
                ScramLoginModule.class,
                "tokenauth=true username=\"" + token.tokenInfo().tokenId() + "\" password=\""
                        + token.hmacAsBase64String() + "\""))) {
            return topics(worker);
        }
    }

    private static Admin byToken(Map<String, ?> more) throws Exception {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer("issuer");
        claims.setAudience("barnabas");
        claims.setSubject("anna");
        claims.setExpirationTimeMinutesInTheFuture(60);
        more.forEach(claims::setClaim);
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setKey(key.getPrivateKey());
        token.setPayload(claims.toJson());
        Map<String, Object> settings = settings(
                "OAUTHBEARER", OAuthBearerLoginModule.class, "token=\"" + token.getCompactSerialization() + "\"");
        settings.put("sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class);
        settings.put("sasl.oauthbearer.jwt.retriever.class", GivenToken.class);
        return Admin.create(settings);
    }

    private static Map<String, Object> settings(String mechanism, Class<?> module, String options) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                nodes.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                module.getName() + " required " + options + ";"));
    }
}
