package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.broker.connection.testing.KafkaSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The quotas of administrators' requests, on a real node with the stock client. */
@Timeout(120)
@Tag("cluster")
class AdminQuotasTest {

    /** A rate at which one partition is a debt for far longer than the test. */
    private static final double SLOW = 0.001;

    private static TestCluster nodes;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        nodes = new TestCluster(
                directory, 1, Map.of("controller.quota.window.num", "1", "auto.create.topics.enable", "true"));
        nodes.startAll();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @Test
    void aClientInDebtChangesNoTopicsUntilItsQuotaIsRaised() throws Exception {
        limit("eager", SLOW);
        as("other", admin -> create(admin, "taken"));
        assertThatThrownBy(() -> as("eager", admin -> create(admin, "taken")))
                .hasCauseInstanceOf(TopicExistsException.class);
        as(
                "eager",
                admin -> admin.createTopics(List.of(topic("first", 1)), new CreateTopicsOptions().validateOnly(true))
                        .all());
        as("eager", admin -> create(admin, "first"));

        isThrottled(admin -> create(admin, "second"));
        isThrottled(admin -> admin.createPartitions(
                        Map.of("first", NewPartitions.increaseTo(2)),
                        new CreatePartitionsOptions().retryOnQuotaViolation(false))
                .all());
        isThrottled(
                admin -> admin.deleteTopics(List.of("first"), new DeleteTopicsOptions().retryOnQuotaViolation(false))
                        .all());

        limit("eager", 1e9);
        await().ignoreExceptions().untilAsserted(() -> as("eager", admin -> create(admin, "second")));
    }

    @Test
    void theStockClientWaitsAndTriesAgain() throws Exception {
        limit("patient", 2);
        long begunNs = System.nanoTime();
        as(
                "patient",
                admin -> admin.createTopics(List.of(topic("a", 4), topic("b", 4)))
                        .all());
        assertThat(Duration.ofNanos(System.nanoTime() - begunNs)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void automaticCreationCountsAndOldClientsAreOnlyThrottled() throws Exception {
        limit(null, SLOW);
        try (KafkaSocket socket = new KafkaSocket(port())) {
            MetadataRequestData both = new MetadataRequest.Builder(List.of("auto-1", "auto-2"), true)
                    .build()
                    .data();
            assertThat(socket.call(ApiKeys.METADATA, 12, both, MetadataResponseData.class)
                            .topics())
                    .extracting(topic -> Errors.forCode(topic.errorCode()))
                    .containsExactly(Errors.NONE, Errors.LEADER_NOT_AVAILABLE);

            DeleteTopicsRequestData old = new DeleteTopicsRequestData().setTopicNames(List.of("auto-1"));
            DeleteTopicsResponseData deleted =
                    socket.call(ApiKeys.DELETE_TOPICS, 4, old, DeleteTopicsResponseData.class);
            assertThat(deleted.responses().find("auto-1").errorCode()).isZero();
            assertThat(deleted.throttleTimeMs()).isBetween(1_800_000, 2_000_000);
        } finally {
            limit(null, 1e9);
        }
    }

    @Test
    void theResponseToALongRequestTellsTheThrottleTimeOfRequestPercentage() throws Exception {
        limit("busy", "request_percentage", 1e-6);
        await().untilAsserted(() -> {
            try (KafkaSocket socket = new KafkaSocket(port())) {
                socket.sendRaw(KafkaSocket.frame(ApiKeys.LIST_GROUPS, 5, 1, "busy", new ListGroupsRequestData()));
                assertThat(socket.receive(ApiKeys.LIST_GROUPS, 5, 1, ListGroupsResponseData.class)
                                .throttleTimeMs())
                        .isPositive();
            }
        });
    }

    private static int port() {
        return nodes.config(1).listeners().getFirst().address().port();
    }

    private static void isThrottled(Function<Admin, KafkaFuture<?>> call) {
        assertThatThrownBy(() -> as("eager", call))
                .cause()
                .isInstanceOfSatisfying(
                        ThrottlingQuotaExceededException.class,
                        refusal -> assertThat(refusal.throttleTimeMs()).isBetween(800_000, 1_000_000));
    }

    private static KafkaFuture<?> create(Admin admin, String name) {
        return admin.createTopics(List.of(topic(name, 1)), new CreateTopicsOptions().retryOnQuotaViolation(false))
                .all();
    }

    private static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, partitions, (short) 1);
    }

    private static void limit(String clientId, double mutationRate) throws Exception {
        limit(clientId, "controller_mutation_rate", mutationRate);
    }

    /** Sets a quota of a client id; null stands for all that have none. */
    private static void limit(String clientId, String quota, double rate) throws Exception {
        ClientQuotaAlteration change = new ClientQuotaAlteration(
                new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, clientId)),
                List.of(new ClientQuotaAlteration.Op(quota, rate)));
        as("other", admin -> admin.alterClientQuotas(List.of(change)).all());
    }

    /** Calls on a new connection, since a throttled one is not read. */
    private static void as(String clientId, Function<Admin, KafkaFuture<?>> call) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap(), "client.id", clientId))) {
            call.apply(admin).get();
        }
    }
}
