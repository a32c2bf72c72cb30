package io.barnabas.net.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.security.QuotaKey;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserQuotasTest {

    private static final QuotaEntity ANNA = new QuotaEntity(Map.of(QuotaEntity.USER, Optional.of("anna")));
    private static final int RATE = 100_000;

    private final ClientQuotas kafka = new ClientQuotas(
            () -> Quotas.NONE
                    .with(ANNA, "producer_byte_rate", Optional.of((double) RATE))
                    .with(ANNA, "consumer_byte_rate", Optional.of((double) RATE)),
            1);
    private final UserQuotas quotas = new UserQuotas(kafka);

    private static PageRequest request(HttpMethod method, String user, int bytes) {
        return new PageRequest(
                method,
                "/",
                "/",
                Map.of(),
                EmptyHttpHeaders.INSTANCE,
                new byte[bytes],
                Identity.of(user),
                new InetSocketAddress(0));
    }

    @Test
    void aStreamIsSentCompletelyAtTheRateOfTheQuota() throws Exception {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        long startNs = System.nanoTime();
        quotas.new Meter(sent, request(HttpMethod.GET, "User:anna", 0)).write(new byte[RATE * 3 / 2]);
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofMillis(400));
        assertThat(sent.size()).isEqualTo(RATE * 3 / 2);
    }

    @Test
    void aSearchPaysForWhatItReadsAndNotAgainForWhatItSends() throws Exception {
        UserQuotas.Meter meter = quotas.new Meter(new ByteArrayOutputStream(), request(HttpMethod.GET, "User:anna", 0));
        meter.payUpTo(RATE * 9 / 10);
        meter.write(new byte[RATE * 9 / 10]);
        assertThat(kafka.use(QuotaKey.CONSUMED, "User:anna", "app", 0)).isZero();

        long startNs = System.nanoTime();
        meter.payUpTo(RATE * 9 / 10 + RATE * 3 / 2);
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofMillis(400));
    }

    @Test
    void httpAndKafkaRequestsShareAQuota() throws Exception {
        Page page = quotas.counted(_ -> new Reply.Whole(200, "", new byte[100 * RATE]));
        page.answer(request(HttpMethod.POST, "User:anna", 100 * RATE));
        assertThat(kafka.use(QuotaKey.PRODUCED, "User:anna", "app", 0)).isPositive();
        assertThatThrownBy(() -> page.answer(request(HttpMethod.POST, "User:anna", 1)))
                .hasMessageContaining("producer_byte_rate");

        page.answer(request(HttpMethod.GET, "User:anna", 0));
        assertThatThrownBy(() -> page.answer(request(HttpMethod.GET, "User:anna", 0)))
                .hasMessageContaining("consumer_byte_rate")
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.status()).isEqualTo(429));
        assertThat(page.answer(request(HttpMethod.GET, "User:ben", 0))).isInstanceOf(Reply.Whole.class);
    }
}
