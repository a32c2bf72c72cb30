package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataFootprint;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.seeds.HeapSize;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The estimates by which a node limits the entries of clients, against the heap that the smallest entries take. */
class FootprintTest {

    private static final int COUNT = 500;

    private MetadataImage image = MetadataImage.EMPTY;
    private long ids;

    private static void assertCovers(String kind, Map<StateLimit, Long> counted, long measured) {
        long sum = counted.values().stream().mapToLong(Long::longValue).sum();
        assertThat(measured).as(kind).isBetween((long) COUNT, sum);
    }

    /** Applies a command as it comes from the log, where equal names are different objects. */
    private void apply(MetadataCommand command) throws Exception {
        Outcome outcome = MetadataRules.apply(image, CommandCodec.decode(CommandCodec.encode(command)), ++ids);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }

    private void createCluster() throws Exception {
        apply(new MetadataCommand.InitCluster("c"));
        apply(new MetadataCommand.RegisterNode(
                "c", 1, new UUID(1, 1), List.of(), "host:1", "host:2", Optional.empty(), new UUID(0, 0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "ACL", "user", "quota", "settings"})
    void entriesOfTheImage(String kind) throws Exception {
        createCluster();
        long before = HeapSize.of(image);
        for (int i = 0; i < COUNT; i++) {
            apply(command(kind, "n" + i));
        }

        assertCovers(kind, MetadataFootprint.of(image), HeapSize.of(image) - before);
    }

    private MetadataCommand command(String kind, String name) {
        return switch (kind) {
            case "topic" -> new MetadataCommand.CreateTopic(new UUID(1, ids), name, 1, 1, List.of(), Map.of());
            case "ACL" -> {
                ResourcePattern topic = new ResourcePattern(ResourceKind.TOPIC, false, name);
                yield new MetadataCommand.ChangeAccessRules(
                        List.of(new AccessRule(topic, "User:" + name, "*", Operation.READ, true)), List.of());
            }
            case "user" ->
                // The stored form of a SCRAM-SHA-512 credential has about this length.
                new MetadataCommand.ChangeUsers(
                        List.of(new MetadataCommand.UserChange(name, "SCRAM-SHA-512", Optional.of("p".repeat(270)))));
            case "quota" ->
                new MetadataCommand.ChangeQuotas(List.of(new MetadataCommand.QuotaChange(
                        new QuotaEntity(Map.of(QuotaEntity.USER, Optional.of(name))),
                        "producer_byte_rate",
                        Optional.of(1.0))));
            default ->
                new MetadataCommand.AlterConfigs(
                        new ConfigResource.Group(name), Map.of("share.order", "key"), List.of());
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"group", "classic member", "consumer", "share member", "streams member", "shared partition"})
    void entriesOfGroups(String kind, @TempDir Path directory) throws Exception {
        try (GroupStore store = new GroupStore()) {
            store.restore(directory.resolve("live"), Optional.empty());
            measure(kind, new GroupMachine(() -> GroupSettings.DEFAULT, store, UUID::randomUUID));
        }
    }

    private void measure(String kind, GroupMachine groups) throws Exception {
        createCluster();
        apply(command("topic", "t"));
        image = image.withFeatureLevel(FeatureLevels.NEWEST);
        groups.loaded(0, image);
        groups.handle(new GroupRequest.MoveShares("q", List.of()), ids++, 0, image);
        long before = HeapSize.of(groups);
        for (int i = 0; i < COUNT; i++) {
            groups.handle(request(kind, i), ids++, 1, image);
        }

        assertCovers(kind, groups.footprint(), HeapSize.of(groups) - before);
    }

    /** Each member has a group of its own, which is the most costly case. */
    private GroupRequest request(String kind, int number) {
        String group = "g" + number;
        String member = "m" + number;
        String client = "c" + number;
        String host = "/10.0.0." + number;
        Optional<String> none = Optional.empty();
        UUID topic = image.topic("t").orElseThrow().id();
        return switch (kind) {
            case "group" ->
                new GroupRequest.CommitOffsets(
                        group,
                        "",
                        none,
                        GroupRequest.NO_GENERATION,
                        Optional.empty(),
                        List.of(new GroupRequest.OffsetToCommit(topic, "t", 0, 1, -1, "")),
                        true);
            case "classic member" -> {
                List<GroupRequest.Protocol> range = List.of(new GroupRequest.Protocol("range", ByteString.EMPTY));
                yield new GroupRequest.Join(group, "", none, client, host, 10_000, 10_000, "x", range, false, true);
            }
            case "consumer" ->
                new GroupRequest.ConsumerHeartbeat(
                        group,
                        member,
                        0,
                        none,
                        none,
                        client,
                        host,
                        OptionalInt.of(10_000),
                        Optional.of(Set.of("t")),
                        none,
                        none,
                        Optional.of(Map.of()));
            case "share member" ->
                new GroupRequest.ShareHeartbeat(group, member, 0, none, client, host, Optional.of(Set.of("t")));
            case "streams member" -> {
                Topology.Subtopology part =
                        new Topology.Subtopology(Set.of("t"), Map.of(), Set.of(), Map.of(), List.of());
                yield new GroupRequest.StreamsHeartbeat(
                        group,
                        member,
                        0,
                        new StreamsClient(
                                client,
                                host,
                                none,
                                none,
                                Optional.of(10_000),
                                Optional.of("p" + number),
                                Optional.empty(),
                                Optional.of(Map.of())),
                        Optional.of(new Topology(0, Map.of("0", part))),
                        new GroupRequest.TaskReport(Optional.of(Map.of()), Optional.empty(), Optional.empty()),
                        0,
                        false);
            }
            default -> new GroupRequest.TakeShare("q", topic, "t", number, 1);
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10})
    void transactions(int partitions) {
        TransactionMachine machine = new TransactionMachine(
                () -> TransactionSettings.DEFAULT, () -> OptionalLong.of(ids), _ -> true, () -> true);
        long before = HeapSize.of(machine);
        for (ids = 0; ids < COUNT; ids++) {
            String id = "t" + ids;
            machine.handle(new TransactionRequest.Begin(id, 1_000, Optional.empty()), ids, 0);
            for (int partition = 0; partition < partitions; partition++) {
                Set<TransactionPartition> added = Set.of(new TransactionPartition(new UUID(1, 1), partition));
                machine.handle(
                        new TransactionRequest.AddPartitions(id, new Producer(ids, (short) 0), added, false), ids, 0);
            }
        }

        assertCovers("transaction of " + partitions, machine.footprint(), HeapSize.of(machine) - before);
    }
}
