package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.ListenerTls;
import io.barnabas.seeds.Seeds;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks on a listener that requires a login: the attackers do not get in, and a logged-in user does not notice. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class LoginAttacksTest {

    private static final String PASSWORD = "secret";

    /** A ClientHello of TLS 1.0 that knows one cipher suite, and no newer version. */
    private static final byte[] OLD_HELLO = old();

    @TempDir
    private Path directory;

    private Map<String, String> stores;
    private ServedBroker open;
    private ServedBroker encrypted;

    @BeforeEach
    void serve() throws Exception {
        Authority authority = Authority.create("test");
        Authority.Issued issued = authority.issue("node", List.of("127.0.0.1"), Duration.ofDays(1));
        Path store = Files.writeString(directory.resolve("node.pem"), issued.key() + issued.chain());
        stores = Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", store.toString());
        ListenerTls tls = new ListenerTls(stores, "none", "DEFAULT");
        open = new ServedBroker(new FakeBroker(directory), security(Optional.empty()));
        encrypted = new ServedBroker(new FakeBroker(directory), security(Optional.of(tls)));
    }

    private static ListenerSecurity security(Optional<ListenerTls> tls) throws Exception {
        Map<String, String> proofs = Map.of(
                "SCRAM-SHA-256",
                ScramCredentialUtils.credentialToString(
                        new ScramFormatter(ScramMechanism.SCRAM_SHA_256).generateCredential(PASSWORD, 4096)));
        return new ListenerSecurity(
                tls,
                Optional.of(new Mechanisms(
                        new Mechanisms.Settings(
                                List.of("PLAIN"), Duration.ZERO, Duration.ofMillis(100), Optional.empty()),
                        () -> Map.of("anna", proofs),
                        System::currentTimeMillis)),
                new AccessControl(AccessControl.Settings.NONE, () -> AccessRules.NONE),
                ClientQuotas.NONE);
    }

    @AfterEach
    void stop() {
        open.close();
        encrypted.close();
    }

    private static Errors logIn(KafkaSocket client, String user, String password) throws IOException {
        client.call(
                ApiKeys.SASL_HANDSHAKE,
                1,
                new SaslHandshakeRequestData().setMechanism("PLAIN"),
                SaslHandshakeResponseData.class);
        byte[] token = ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
        return Errors.forCode(client.call(
                        ApiKeys.SASL_AUTHENTICATE,
                        2,
                        new SaslAuthenticateRequestData().setAuthBytes(token),
                        SaslAuthenticateResponseData.class)
                .errorCode());
    }

    @Test
    @Tag("search")
    void whoeverGuessesPasswordsKeepsNobodyElseWaiting() throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger refused = new AtomicInteger();
        List<Thread> guessers = new ArrayList<>();
        try (KafkaSocket anna = open.connect()) {
            assertThat(logIn(anna, "anna", PASSWORD)).isEqualTo(Errors.NONE);
            for (int i = 0; i < 90; i++) {
                String guess = "guess-" + i;
                guessers.add(Thread.ofVirtual().start(() -> {
                    while (!over.get()) {
                        try (KafkaSocket outsider = open.connect()) {
                            if (logIn(outsider, "anna", guess) == Errors.SASL_AUTHENTICATION_FAILED) {
                                refused.incrementAndGet();
                            }
                        } catch (IOException e) {
                            // Closed because too many log in at a time.
                        }
                    }
                }));
            }
            ApiMessage question =
                    Requests.typical(ApiKeys.METADATA, 12, open.broker().createTopic("orders", 1));
            List<Long> waitsNs = new ArrayList<>();
            long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(Seeds.bound(1, 3));
            while (System.nanoTime() < endNs || refused.get() < Seeds.bound(30, 300)) {
                long sinceNs = System.nanoTime();
                anna.call(ApiKeys.METADATA, 12, question, MetadataResponseData.class);
                waitsNs.add(System.nanoTime() - sinceNs);
                TimeUnit.MILLISECONDS.sleep(5);
            }
            over.set(true);
            for (Thread guesser : guessers) {
                guesser.join();
            }
            waitsNs.sort(null);
            assertThat(Duration.ofNanos(waitsNs.get(waitsNs.size() / 2))).isLessThan(Duration.ofMillis(100));
        }
    }

    @Test
    void requestsBeforeALoginAndLongTokensEndTheConnection() throws Exception {
        try (KafkaSocket outsider = open.connect()) {
            outsider.send(
                    ApiKeys.METADATA,
                    12,
                    Requests.typical(ApiKeys.METADATA, 12, open.broker().createTopic("orders", 1)));
            assertThat(outsider.isClosedByPeer()).isTrue();
        }
        try (KafkaSocket outsider = open.connect()) {
            outsider.sendRaw(new byte[] {0, 8, 0, 1});
            assertThat(outsider.isClosedByPeer()).isTrue();
        }
    }

    @Test
    void neitherGarbageNorOldTlsNorHalfAHandshakeGetsAnywhere() throws Exception {
        byte[] garbage = new byte[4_000];
        new Random(1).nextBytes(garbage);
        for (byte[] bytes : List.of(garbage, OLD_HELLO)) {
            try (Socket outsider = new Socket("127.0.0.1", encrypted.port())) {
                outsider.setSoTimeout(5_000);
                outsider.getOutputStream().write(bytes);
                assertThat(isEnded(outsider)).isTrue();
            }
        }
        // Only now is the timeout short: it must not be what ends the connections above.
        ListenerTls tls = new ListenerTls(stores, "none", "DEFAULT", Duration.ofSeconds(1));
        List<Socket> silent = new ArrayList<>();
        try (ServedBroker served = new ServedBroker(new FakeBroker(directory), security(Optional.of(tls)))) {
            for (int i = 0; i < 90; i++) {
                Socket outsider = new Socket("127.0.0.1", served.port());
                outsider.getOutputStream().write(OLD_HELLO, 0, 20);
                silent.add(outsider);
            }
            silent.getFirst().setSoTimeout(15_000);
            assertThat(isEnded(silent.getFirst())).isTrue();
        } finally {
            for (Socket outsider : silent) {
                outsider.close();
            }
        }
    }

    @Test
    void aHandshakeMayTakeTenSeconds() throws Exception {
        EmbeddedChannel channel = new EmbeddedChannel();
        try (ListenerTls tls = new ListenerTls(stores, "none", "DEFAULT")) {
            SslHandler handler = tls.newHandler(channel);
            channel.pipeline().addLast(handler);
            assertThat(handler.getHandshakeTimeoutMillis()).isEqualTo(10_000);
        } finally {
            channel.finishAndReleaseAll();
        }
    }

    /** Whether the other end closes, having sent nothing but an alert. */
    private static boolean isEnded(Socket socket) {
        try (InputStream in = socket.getInputStream()) {
            byte[] told = in.readAllBytes();
            return told.length == 0 || told[0] == 21;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private static byte[] old() {
        byte[] body = new byte[2 + 32 + 1 + 2 + 2 + 2];
        body[0] = 3;
        body[1] = 1;
        // One suite of two bytes, TLS_RSA_WITH_AES_128_CBC_SHA, and no compression.
        body[36] = 2;
        body[38] = 0x2F;
        body[39] = 1;
        byte[] record = new byte[5 + 4 + body.length];
        record[0] = 22;
        record[1] = 3;
        record[2] = 1;
        record[4] = (byte) (4 + body.length);
        record[5] = 1;
        record[8] = (byte) body.length;
        System.arraycopy(body, 0, record, 9, body.length);
        return record;
    }
}
