package io.barnabas.net.broker.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.ClientMessages;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClientRegistryTest {

    private static final UUID PARTITION = new UUID(1, 0);

    /** Has room for 100 clients. */
    private final ClientRegistry registry = new ClientRegistry(300_000);

    private ClientActivity join(String user, String id) {
        return registry.join(new ClientMessages.Name(user, id, "10.0.0.7", "java", "PLAINTEXT"), 0);
    }

    private static ClientMessages.Use use(ClientActivity client, long nowMs) {
        return client.report(Optional.empty(), _ -> Optional.of("orders:0"), nowMs)
                .orElseThrow()
                .use();
    }

    @Test
    void aUserWithEndlessIdsHidesNeitherItsBytesNorOtherUsers() {
        for (int id = 0; id < 10_000; id++) {
            join("User:ben", "id-" + id).written(PARTITION, 1);
        }

        assertThat(registry.all()).hasSize(26);
        assertThat(registry.all().stream()
                        .mapToLong(client -> use(client, 0).bytesIn())
                        .sum())
                .isEqualTo(10_000);
        assertThat(join("User:anna", "billing").name().clientId()).isEqualTo("billing");
    }

    @Test
    void endlessUsersAreBounded() {
        for (int user = 0; user < 10_000; user++) {
            join("User:" + user, "id").written(PARTITION, 1);
        }

        assertThat(registry.all()).hasSize(201);
        assertThat(registry.users()).hasSize(ClientRegistry.MAX_USERS_WITH_METRICS + 1);
        assertThat(registry.users().values().stream()
                        .mapToLong(user -> user.bytesIn().sum())
                        .sum())
                .isEqualTo(10_000);
    }

    @Test
    void ratesAreRecentAndAClientIsKeptForAnHourAfterItHasLeft() {
        ClientActivity client = join("User:anna", "billing");
        client.written(PARTITION, 50_000);
        registry.sample(10_000);
        assertThat(use(client, 10_000).bytesInPerSecond()).isEqualTo(5_000);
        registry.sample(20_000);
        assertThat(use(client, 20_000).bytesInPerSecond()).isZero();

        registry.leave(client, 20_000);
        registry.sample(3_619_999);
        assertThat(registry.all()).containsExactly(client);
        registry.sample(3_620_000);
        assertThat(registry.all()).isEmpty();
        assertThat(registry.users()).isEmpty();
    }

    @Test
    void errorsThatClientsRetryByThemselvesAreNotCounted() {
        ClientActivity client = join("User:anna", "billing");
        client.rejected("a batch", Optional.of(PARTITION), Errors.NOT_LEADER_OR_FOLLOWER, null);
        client.rejected("a batch", Optional.of(PARTITION), Errors.INVALID_RECORD, "no key");

        assertThat(use(client, 0).errors()).isOne();
        assertThat(use(client, 0).lastError()).isEqualTo("INVALID_RECORD: no key");
    }
}
