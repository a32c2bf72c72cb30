package io.barnabas.metadata.rules.access;

import static io.barnabas.metadata.rules.access.QuotaEntity.CLIENT_ID;
import static io.barnabas.metadata.rules.access.QuotaEntity.IP;
import static io.barnabas.metadata.rules.access.QuotaEntity.USER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotasTest {

    private static final String RATE = "producer_byte_rate";
    private static final QuotaEntity ANNAS_LOADER =
            new QuotaEntity(Map.of(USER, Optional.of("anna"), CLIENT_ID, Optional.of("loader")));
    private static final QuotaEntity ANNA = new QuotaEntity(Map.of(USER, Optional.of("anna")));
    private static final QuotaEntity LOADER = new QuotaEntity(Map.of(CLIENT_ID, Optional.of("loader")));

    /** The order in which Kafka looks for a quota, and who uses it up together. */
    @Test
    void theMostPreciseQuotaHolds() {
        Optional<String> all = Optional.empty();
        List<QuotaEntity> order = List.of(
                ANNAS_LOADER,
                new QuotaEntity(Map.of(USER, Optional.of("anna"), CLIENT_ID, all)),
                ANNA,
                new QuotaEntity(Map.of(USER, all, CLIENT_ID, Optional.of("loader"))),
                new QuotaEntity(Map.of(USER, all, CLIENT_ID, all)),
                new QuotaEntity(Map.of(USER, all)),
                LOADER,
                new QuotaEntity(Map.of(CLIENT_ID, all)));
        List<QuotaEntity> payers =
                List.of(ANNAS_LOADER, ANNAS_LOADER, ANNA, ANNAS_LOADER, ANNAS_LOADER, ANNA, LOADER, LOADER);
        Quotas quotas = Quotas.NONE;
        for (int i = 0; i < order.size(); i++) {
            quotas = quotas.with(order.get(i), RATE, Optional.of((double) i));
        }
        for (int i = 0; i < order.size(); i++) {
            assertThat(quotas.of(RATE, "anna", "loader")).contains(new Quotas.Limit(payers.get(i), i));
            quotas = quotas.with(order.get(i), RATE, Optional.empty());
        }
        assertThat(quotas).isEqualTo(Quotas.NONE);
        assertThat(quotas.of(RATE, "anna", "loader")).isEmpty();
    }

    @Test
    void anAddressHasItsOwnQuotaOrThatOfAll() {
        Quotas quotas = Quotas.NONE
                .with(new QuotaEntity(Map.of(IP, Optional.empty())), "connection_creation_rate", Optional.of(5.0))
                .with(
                        new QuotaEntity(Map.of(IP, Optional.of("10.0.0.1"))),
                        "connection_creation_rate",
                        Optional.of(50.0));
        assertThat(quotas.of("connection_creation_rate", List.of("10.0.0.1"))
                        .orElseThrow()
                        .value())
                .isEqualTo(50);
        assertThat(quotas.of("connection_creation_rate", List.of("10.0.0.2")).orElseThrow())
                .isEqualTo(new Quotas.Limit(new QuotaEntity(Map.of(IP, Optional.of("10.0.0.2"))), 5));
    }
}
