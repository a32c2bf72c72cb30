package io.barnabas.net.broker.security.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.UnresolvableKeyException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
class IssuerKeysTest {

    private final CountDownLatch end = new CountDownLatch(1);
    private volatile List<JsonWebKey> published = List.of();
    private volatile boolean silent;
    private HttpServer issuer;

    @BeforeEach
    void serve() throws Exception {
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        issuer.createContext("/keys", exchange -> {
            if (silent) {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            byte[] body = new JsonWebKeySet(published)
                    .toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY)
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        issuer.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        issuer.stop(0);
    }

    private IssuerKeys keys() {
        return new IssuerKeys("http://127.0.0.1:" + issuer.getAddress().getPort() + "/keys");
    }

    private static EllipticCurveJsonWebKey key(String id) throws Exception {
        EllipticCurveJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId(id);
        return key;
    }

    private static JsonWebSignature by(String id) {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        signature.setKeyIdHeaderValue(id);
        return signature;
    }

    @Test
    @Tag("cluster")
    void aNewKeyCountsAsSoonAsTheIssuerHasIt() throws Exception {
        published = List.of(key("old"));
        IssuerKeys keys = keys();
        assertThat(keys.resolveKey(by("old"), List.of())).isNotNull();

        published = List.of(key("new"));
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .until(() -> keys.resolveKey(by("new"), List.of()) != null);
    }

    @Test
    void anIssuerThatSaysNothingHoldsUpNobodyWhoseKeyIsKnown() throws Exception {
        published = List.of(key("known"));
        IssuerKeys keys = keys();
        assertThat(keys.resolveKey(by("known"), List.of())).isNotNull();
        silent = true;

        assertThatThrownBy(() -> keys.resolveKey(by("made up"), List.of()))
                .isInstanceOf(UnresolvableKeyException.class);
        assertThat(keys.resolveKey(by("known"), List.of())).isNotNull();
    }
}
