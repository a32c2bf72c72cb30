package io.barnabas.net.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.node.data.FirstUsers;
import io.barnabas.net.tls.Authority;
import io.barnabas.seeds.OwnPorts;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.JoseException;

/** A node that offers every way to log in except Kerberos, with an identity provider and the clients' side of each login. */
final class SecureNode implements AutoCloseable {

    static final String PASSWORD = "password";

    final Admin admin;
    final int registryPort = OwnPorts.take(1).getFirst();
    final int httpPort = OwnPorts.take(1).getFirst();
    private final int saslPort = OwnPorts.take(1).getFirst();
    private final int certificatePort = OwnPorts.take(1).getFirst();
    private final Authority authority = Authority.create("ca");
    private final SSLContext anonymous = tls(Map.of());
    private final HttpClient http =
            HttpClient.newBuilder().sslContext(anonymous).build();
    private final RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
    private final HttpServer provider =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    private final TestCluster nodes;

    SecureNode(Path directory) throws Exception {
        provider.createContext("/", this::provide);
        provider.start();
        Authority.Issued own = authority.issue("node", List.of("127.0.0.1"), Duration.ofDays(100));
        Path trusted =
                Files.writeString(directory.resolve("ca.pem"), authority.own().chain());
        Map<String, String> settings = new HashMap<>();
        settings.put("listeners", "SASL_SSL://127.0.0.1:" + saslPort + ",SSL://127.0.0.1:" + certificatePort);
        settings.put("http.listener", "127.0.0.1:" + httpPort);
        settings.put("schema.registry.listener", "127.0.0.1:" + registryPort);
        settings.put("ssl.keystore.type", "PEM");
        settings.put(
                "ssl.keystore.location",
                Files.writeString(directory.resolve("node.pem"), own.key() + own.chain())
                        .toString());
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", trusted.toString());
        settings.put("ssl.client.auth", "requested");
        settings.put("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256,PLAIN,OAUTHBEARER");
        settings.put(
                "sasl.oauthbearer.jwks.endpoint.url",
                Files.writeString(directory.resolve("keys.json"), new JsonWebKeySet(key).toJson())
                        .toUri()
                        .toString());
        settings.put("sasl.oauthbearer.expected.issuer", issuer);
        settings.put("sasl.oauthbearer.expected.audience", "barnabas");
        settings.put("sasl.oauthbearer.clock.skew.seconds", "0");
        settings.put("http.oidc.client.id", "barnabas");
        settings.put("delegation.token.secret.key", "a long and random secret");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:admin");
        settings.put("broker.session.timeout.ms", "60000");
        nodes = new TestCluster(directory, 1, settings);
        FirstUsers.add(nodes.config(1).metadataDir(), "admin", PASSWORD);
        nodes.startAll();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> scram("admin", PASSWORD, false).close());
        admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + saslPort,
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                trusted.toString(),
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                ScramLoginModule.class.getName() + " required username=admin password=" + PASSWORD + ";"));
    }

    /** Answers as the provider, whose authorization code is the ID token itself. */
    private void provide(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Map<String, Object> answer = form.isEmpty()
                    ? Map.of(
                            "issuer",
                            issuer,
                            "authorization_endpoint",
                            issuer,
                            "token_endpoint",
                            issuer + "/token",
                            "jwks_uri",
                            issuer,
                            "subject_types_supported",
                            List.of("public"))
                    : Map.of(
                            "token_type",
                            "Bearer",
                            "access_token",
                            "unused",
                            "id_token",
                            parameter("?" + form, "code"));
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new ObjectMapper().writeValueAsBytes(answer));
        }
    }

    private static String parameter(String url, String name) {
        return new QueryStringDecoder(url).parameters().get(name).getFirst();
    }

    private SSLContext tls(Map<String, String> identity) {
        Map<String, Object> settings = new HashMap<>(identity);
        settings.putAll(Map.of(
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                authority.own().chain()));
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
            return factory.sslContext();
        }
    }

    String token(String user, Duration life, String nonce) throws JoseException {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(issuer);
        claims.setSubject(user);
        claims.setAudience("barnabas");
        claims.setClaim("nonce", nonce);
        claims.setExpirationTime(NumericDate.fromMilliseconds(System.currentTimeMillis() + life.toMillis()));
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue("RS256");
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        return signature.getCompactSerialization();
    }

    KafkaSocket certified(String user, Duration life) throws IOException {
        Authority.Issued own = authority.issue(user, List.of(), life);
        return connect(
                tls(Map.of(
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.key",
                        own.key(),
                        "ssl.keystore.certificate.chain",
                        own.chain())),
                certificatePort);
    }

    private static KafkaSocket connect(SSLContext tls, int port) throws IOException {
        return new KafkaSocket(tls.getSocketFactory().createSocket("127.0.0.1", port), 60_000);
    }

    KafkaSocket sasl(String mechanism, String proof) throws IOException {
        KafkaSocket socket = choose(mechanism);
        prove(socket, proof.getBytes(UTF_8));
        return socket;
    }

    KafkaSocket scram(String name, String password, boolean isToken) throws Exception {
        ScramSaslClient client = new ScramSaslClient(ScramMechanism.SCRAM_SHA_256, questions -> {
            for (Callback question : questions) {
                switch (question) {
                    case NameCallback asked -> asked.setName(name);
                    case PasswordCallback asked -> asked.setPassword(password.toCharArray());
                    case ScramExtensionsCallback asked when isToken -> asked.extensions(Map.of("tokenauth", "true"));
                    default -> {}
                }
            }
        });
        KafkaSocket socket = choose("SCRAM-SHA-256");
        prove(socket, client.evaluateChallenge(prove(socket, client.evaluateChallenge(new byte[0]))));
        return socket;
    }

    private KafkaSocket choose(String mechanism) throws IOException {
        KafkaSocket socket = connect(anonymous, saslPort);
        socket.call(
                ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism(mechanism), ApiMessage.class);
        return socket;
    }

    private static byte[] prove(KafkaSocket socket, byte[] proof) throws IOException {
        var answer = socket.call(
                ApiKeys.SASL_AUTHENTICATE,
                1,
                new SaslAuthenticateRequestData().setAuthBytes(proof),
                SaslAuthenticateResponseData.class);
        assertThat(answer.errorCode()).as(answer.errorMessage()).isZero();
        return answer.authBytes();
    }

    /** Returns the header that logs a user in, like the next two methods. */
    static String basic(String user) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8));
    }

    String session(String user) throws Exception {
        return cookie(send("Accept: */*", "POST /session {'user':'" + user + "','password':'" + PASSWORD + "'}"));
    }

    /** One at a time, since the node limits the sign-ins that wait for the provider. */
    synchronized String singleSignOn(String user) throws Exception {
        String request = "POST /session-oidc {'redirectUri':'https://127.0.0.1:" + httpPort + "/'";
        HttpResponse<String> begun = send("Accept: */*", request + "}");
        String attempt = cookie(begun);
        String url = new ObjectMapper().readTree(begun.body()).get("url").asText();
        String code = token(user, Duration.ofHours(1), parameter(url, "nonce"));
        return cookie(send(attempt, request + ",'state':'" + parameter(url, "state") + "','code':'" + code + "'}"));
    }

    private static String cookie(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return "Cookie: "
                + response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    HttpResponse<String> send(String header, String request) throws IOException, InterruptedException {
        return send(httpPort, header, request, HttpResponse.BodyHandlers.ofString());
    }

    /** @param request the method, the path, and any body with single quotes */
    <T> HttpResponse<T> send(int port, String header, String request, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        String[] parts = (request + " ").replace('\'', '"').split(" ", 3);
        return http.send(
                HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + parts[1]))
                        .headers(header.split(": ", 2))
                        .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[2]))
                        .build(),
                handler);
    }

    @Override
    public void close() {
        admin.close();
        http.shutdownNow();
        provider.stop(0);
        nodes.close();
    }
}
