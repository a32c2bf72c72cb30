package io.barnabas.net.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataFootprint;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The limits on the entries of the metadata. */
class ProposalsTest {

    private final ControlledCluster cluster = new ControlledCluster(3);
    private final Proposals proposals = new Proposals(cluster);

    static Stream<Function<String, MetadataCommand>> entries() {
        return Stream.of(
                name -> new MetadataCommand.ChangeAccessRules(
                        List.of(new AccessRule(
                                new ResourcePattern(ResourceKind.TOPIC, false, name),
                                "User:a",
                                "*",
                                Operation.READ,
                                true)),
                        List.of()),
                name -> new MetadataCommand.ChangeUsers(
                        List.of(new MetadataCommand.UserChange(name, "SCRAM-SHA-512", Optional.of("proof")))),
                name -> new MetadataCommand.ChangeQuotas(List.of(new MetadataCommand.QuotaChange(
                        new QuotaEntity(Map.of(QuotaEntity.USER, Optional.of(name))),
                        "producer_byte_rate",
                        Optional.of(1.0)))),
                name -> new MetadataCommand.AlterConfigs(new ConfigResource.Group(name), Map.of("a", "b"), List.of()));
    }

    @ParameterizedTest
    @MethodSource("entries")
    void newEntriesAreRefusedAndExistingOnesCanBeSetAgain(Function<String, MetadataCommand> entry) {
        cluster.heap(100_000);
        List<Errors> errors = IntStream.range(0, 50)
                .mapToObj(i -> propose(entry.apply("e" + i)))
                .toList();
        assertThat(errors).startsWith(Errors.NONE, Errors.NONE).endsWith(Errors.POLICY_VIOLATION);
        assertThat(propose(entry.apply("e0"))).isEqualTo(Errors.NONE);
    }

    @Test
    void topicsAboveTheLimitCanBeChangedAndDeletedButNotGrow() {
        UUID id = cluster.leaderlessTopic("large", 1_000, 3).id();
        cluster.heap(1 << 20);

        assertThat(proposals.rehearse(topic("new", 1)))
                .isInstanceOfSatisfying(
                        Proposals.Answer.Failed.class,
                        failed -> assertThat(failed.message()).contains("topics and partitions use", "-Xmx"));
        assertThat(propose(topic("new", 1))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(propose(new MetadataCommand.CreatePartitions("large", 1_001, List.of())))
                .isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(propose(topic("large", 1))).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(propose(topic("new", Integer.MAX_VALUE))).isEqualTo(Errors.INVALID_PARTITIONS);
        assertThat(propose(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Topic("large"), Map.of("retention.ms", "1"), List.of())))
                .isEqualTo(Errors.NONE);

        assertThat(propose(new MetadataCommand.DeleteTopic(id))).isEqualTo(Errors.NONE);
        assertThat(propose(topic("new", 1))).isEqualTo(Errors.NONE);
    }

    @Test
    void theSettingsOfExistingEntriesStopGrowing() {
        cluster.leaderlessTopic("t", 1, 1);
        cluster.heap(1 << 20);
        for (ConfigResource resource : List.of(new ConfigResource.ClientMetrics("m"), new ConfigResource.Topic("t"))) {
            Function<Integer, Errors> set = length ->
                    propose(new MetadataCommand.AlterConfigs(resource, Map.of("list", "x".repeat(length)), List.of()));
            assertThat(set.apply(1)).isEqualTo(Errors.NONE);
            assertThat(set.apply(30_000)).isEqualTo(Errors.NONE);
            assertThat(set.apply(500_000)).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(set.apply(20_000)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void commandsInFlightCount() {
        cluster.heap(1 << 20);
        StateBudget budget = cluster.budget();
        MetadataFootprint.Growth growth =
                MetadataFootprint.growth(cluster.image(), topic("a", 100)).orElseThrow();
        assertThat(budget.reserve(growth)).isEmpty();
        assertThat(propose(topic("b", 100))).isEqualTo(Errors.POLICY_VIOLATION);
        budget.release(growth);
        assertThat(propose(topic("b", 100))).isEqualTo(Errors.NONE);
    }

    private static MetadataCommand topic(String name, int partitions) {
        return new MetadataCommand.CreateTopic(UUID.randomUUID(), name, partitions, 1, List.of(), Map.of());
    }

    private Errors propose(MetadataCommand command) {
        return proposals.propose(command).join() instanceof Proposals.Answer.Failed failed
                ? failed.error()
                : Errors.NONE;
    }
}
