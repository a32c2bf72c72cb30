package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.login.Tokens;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.config.SaslNames;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.ListenerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.HmacKey;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own Java client proves who it is. What it asks is open to one user only, which tells who it was taken for. */
@Execution(ExecutionMode.CONCURRENT)
class SecureListenerTest {

    private static final String PASSWORD = "a secret, with = and ,";
    private static final String ISSUER = "https://issuer.example";
    private static final String LOGIN_MODULE = "org.apache.kafka.common.security.";

    private static RsaJsonWebKey tokenKey;

    @TempDir
    private Path directory;

    private Authority authority;
    private Path trusted;
    private Optional<ListenerTls> tls = Optional.empty();

    @BeforeAll
    static void makeTokenKey() throws Exception {
        tokenKey = RsaJwkGenerator.generateJwk(2048);
        tokenKey.setKeyId("1");
    }

    @BeforeEach
    void makeKeys() throws Exception {
        authority = Authority.create("test");
        trusted = Files.writeString(directory.resolve("ca.pem"), authority.own().chain());
        store("node.pem", "node", authority);
        Files.writeString(
                directory.resolve("jwks.json"),
                new JsonWebKeySet(tokenKey).toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY));
    }

    private Path store(String file, String name, Authority by) throws IOException {
        Authority.Issued issued = by.issue(name, List.of("127.0.0.1", "localhost"), Duration.ofDays(1));
        return Files.writeString(directory.resolve(file), issued.key() + issued.chain());
    }

    @ParameterizedTest
    @CsvSource({"SASL_SSL, SCRAM-SHA-256", "SASL_SSL, SCRAM-SHA-512", "SASL_SSL, PLAIN", "SASL_PLAINTEXT, SCRAM-SHA-512"
    })
    void aUserLogsInByHisPassword(String protocol, String mechanism) throws Exception {
        try (ServedBroker broker = serve(protocol, "none")) {
            assertThat(asks(broker, byPassword(protocol, mechanism, "anna", PASSWORD)))
                    .isTrue();
            assertThatThrownBy(() -> asks(broker, byPassword(protocol, mechanism, "ben", PASSWORD)))
                    .isInstanceOf(ClusterAuthorizationException.class);
            for (String nobody : List.of("anna", "carla")) {
                assertThatThrownBy(() -> asks(broker, byPassword(protocol, mechanism, nobody, "wrong")))
                        .isInstanceOf(SaslAuthenticationException.class)
                        .hasMessageContaining("user, password or token is wrong");
            }
        }
    }

    @Test
    void aUserLogsInByToken() throws Exception {
        try (ServedBroker broker = serve("SASL_SSL", "none")) {
            assertThat(asks(broker, byToken(token("anna", "barnabas", 300)))).isTrue();
            JsonWebSignature byPublicKey = new JsonWebSignature();
            byPublicKey.setAlgorithmHeaderValue(AlgorithmIdentifiers.HMAC_SHA256);
            byPublicKey.setKey(new HmacKey(tokenKey.getPublicKey().getEncoded()));
            for (String bad : List.of(
                    token("anna", "another cluster", 300),
                    token("anna", "barnabas", -300),
                    signed(byPublicKey, claims("anna", "barnabas", 300)))) {
                assertThatThrownBy(() -> asks(broker, byToken(bad))).isInstanceOf(SaslAuthenticationException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aCertificateTellsWhoItIs(String version) throws Exception {
        try (ServedBroker broker = serve("SSL", "required")) {
            Map<String, Object> client = encrypted("SSL");
            client.put("ssl.enabled.protocols", version);
            assertThatThrownBy(() -> asks(broker, client)).isInstanceOf(SslAuthenticationException.class);
            client.put("ssl.keystore.type", "PEM");
            client.put(
                    "ssl.keystore.location",
                    store("anna.pem", "anna", authority).toString());
            assertThat(asks(broker, client)).isTrue();
            client.put(
                    "ssl.keystore.location",
                    store("false.pem", "anna", Authority.create("test")).toString());
            assertThatThrownBy(() -> asks(broker, client)).isInstanceOf(SslAuthenticationException.class);
        }
    }

    @Test
    void newCertificatesAreUsedWithoutARestart() throws Exception {
        try (ServedBroker broker = serve("SASL_SSL", "none")) {
            Map<String, Object> client = byPassword("SASL_SSL", "SCRAM-SHA-256", "anna", PASSWORD);
            assertThat(asks(broker, client)).isTrue();
            Authority next = Authority.create("next");
            store("node.pem", "node", next);
            tls.orElseThrow().context().reload();
            tls.orElseThrow().context().reload();
            assertThatThrownBy(() -> asks(broker, client)).isInstanceOf(SslAuthenticationException.class);
            Files.writeString(trusted, next.own().chain());
            assertThat(asks(broker, client)).isTrue();
        }
    }

    private ServedBroker serve(String protocol, String certificates) throws Exception {
        Map<String, String> proofs = new HashMap<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            proofs.put(
                    mechanism.mechanismName(),
                    ScramCredentialUtils.credentialToString(
                            new ScramFormatter(mechanism).generateCredential(PASSWORD, 4096)));
        }
        Mechanisms.Settings settings = new Mechanisms.Settings(
                List.copyOf(SaslNames.ALL),
                Duration.ZERO,
                Duration.ofMillis(10),
                Optional.of(new Tokens.Settings(
                        directory.resolve("jwks.json").toUri(),
                        ISSUER,
                        List.of("barnabas"),
                        "sub",
                        Optional.of("groups"),
                        30)));
        tls = protocol.endsWith("SSL") ? Optional.of(tls(certificates)) : Optional.empty();
        return new ServedBroker(
                new FakeBroker(directory.resolve("broker")),
                new ListenerSecurity(
                        tls,
                        protocol.startsWith("SASL")
                                ? Optional.of(new Mechanisms(
                                        settings,
                                        () -> Map.of("anna", proofs, "ben", proofs),
                                        System::currentTimeMillis))
                                : Optional.empty(),
                        new AccessControl(
                                new AccessControl.Settings(true, Set.of("User:anna"), false), () -> AccessRules.NONE),
                        ClientQuotas.NONE));
    }

    private ListenerTls tls(String certificates) throws IOException {
        return new ListenerTls(
                Map.of(
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.location",
                        directory.resolve("node.pem").toString(),
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        trusted.toString()),
                certificates,
                "RULE:^CN=([^,]+).*$/$1/");
    }

    /** Asks what only anna may. */
    private static boolean asks(ServedBroker broker, Map<String, Object> client) throws Exception {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("bootstrap.servers", "127.0.0.1:" + broker.port());
        try (Admin admin = Admin.create(settings)) {
            admin.listPartitionReassignments().reassignments().get();
            return true;
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    private Map<String, Object> encrypted(String protocol) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("security.protocol", protocol);
        if (protocol.endsWith("SSL")) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", trusted.toString());
        }
        return settings;
    }

    private Map<String, Object> byPassword(String protocol, String mechanism, String user, String password) {
        Map<String, Object> settings = encrypted(protocol);
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                LOGIN_MODULE + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule")
                        + " required username=\"" + user + "\" password=\"" + password + "\";");
        return settings;
    }

    private Map<String, Object> byToken(String token) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "token", ".jwt"), token);
        System.setProperty(
                "org.apache.kafka.sasl.oauthbearer.allowed.urls", file.toUri().toString());
        Map<String, Object> settings = encrypted("SASL_SSL");
        settings.put("sasl.mechanism", "OAUTHBEARER");
        settings.put("sasl.oauthbearer.token.endpoint.url", file.toUri().toString());
        settings.put("sasl.login.callback.handler.class", LOGIN_MODULE + "oauthbearer.OAuthBearerLoginCallbackHandler");
        settings.put("sasl.jaas.config", LOGIN_MODULE + "oauthbearer.OAuthBearerLoginModule required;");
        return settings;
    }

    private JwtClaims claims(String user, String audience, int seconds) {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(ISSUER);
        claims.setSubject(user);
        claims.setAudience(audience);
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(seconds / 60F);
        return claims;
    }

    private String token(String user, String audience, int seconds) throws Exception {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        signature.setKey(tokenKey.getPrivateKey());
        return signed(signature, claims(user, audience, seconds));
    }

    private String signed(JsonWebSignature signature, JwtClaims claims) throws Exception {
        signature.setKeyIdHeaderValue(tokenKey.getKeyId());
        signature.setPayload(claims.toJson());
        return signature.getCompactSerialization();
    }
}
