package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.MembersChange.Kind;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.RandomAccessRules;
import io.barnabas.metadata.rules.group.RandomRecords;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.SafetySettings;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/** Draws commands that fit an image more often than not, and some that do not. */
public final class RandomCommands {

    public static final String CLUSTER = "cluster";

    private static final int NODES = 6;

    private final SplittableRandom random;

    public RandomCommands(SplittableRandom random) {
        this.random = random;
    }

    /** The next command; {@code image} lends it ids, names and epochs that exist. */
    public MetadataCommand next(MetadataImage image) {
        return switch (random.nextInt(53)) {
            case 47, 48, 49, 50 -> keeping(image);
            case 51 -> space(image);
            case 52 ->
                new MetadataCommand.AppendAudit(List.of(new AuditEntry(
                        random.nextInt(100),
                        random.nextLong(),
                        node(),
                        node(),
                        AuditEntry.Kind.values()[random.nextInt(3)],
                        text(),
                        text(),
                        text(),
                        1)));
            case 0 ->
                new MetadataCommand.InitClusterAtLevel(
                        random.nextInt(4) == 0 ? text() : CLUSTER, random.nextInt(1, FeatureLevels.NEWEST + 1));
            case 28 -> new MetadataCommand.InitCluster(random.nextInt(4) == 0 ? text() : CLUSTER);
            case 27 -> new MetadataCommand.RaiseFeatureLevel(random.nextInt(1, FeatureLevels.NEWEST + 1));
            case 1, 2 -> register();
            case 3 -> new MetadataCommand.FenceNode(node(), epoch(image));
            case 4 -> new MetadataCommand.UnfenceNode(node(), epoch(image));
            case 5 -> new MetadataCommand.UnregisterNode(node());
            case 6, 7 -> createTopic();
            case 8 -> new MetadataCommand.CreatePartitions(topicName(image), random.nextInt(12), assignments());
            case 9 -> new MetadataCommand.DeleteTopic(topicId(image));
            case 10 -> new MetadataCommand.AlterConfigs(resource(image), configs(), List.of(text(), text()));
            case 11, 12 -> leaders(image);
            case 13 ->
                new MetadataCommand.ReassignPartition(
                        topicId(image), random.nextInt(-1, 5), target(), random.nextBoolean());
            case 14 -> new MetadataCommand.CancelReassignment(topicId(image), random.nextInt(-1, 5));
            case 15, 21 -> members(image);
            case 22 -> new MetadataCommand.RenewReplica(topicId(image), random.nextInt(-1, 5), node());
            case 20 -> new MetadataCommand.NodeCaughtUp(node(), epoch(image));
            case 19 ->
                new MetadataCommand.RecoverPartition(
                        topicId(image),
                        random.nextInt(-1, 5),
                        node(),
                        Map.of(node(), random.nextLong(10)),
                        random.nextBoolean());
            case 16 ->
                new MetadataCommand.RenewCoordinators(
                        node(), epoch(image), List.of(random.nextInt(70), random.nextInt(70)));
            case 17, 18 -> groupRecords(image);
            case 24 -> new MetadataCommand.ChangeAccessRules(rules(), rules());
            case 25 ->
                new MetadataCommand.ChangeUsers(List.of(
                        new MetadataCommand.UserChange(text(), "SCRAM-SHA-256", maybe(text())),
                        new MetadataCommand.UserChange(text(), text(), maybe(text()))));
            case 29 ->
                new MetadataCommand.CreateDelegationToken(new DelegationToken(
                        "t" + node(),
                        text(),
                        "User:anna",
                        text(),
                        List.of(text()),
                        0,
                        random.nextInt(100),
                        100,
                        Optional.of(new DelegationToken.Groups(List.of()))));
            case 30 ->
                new MetadataCommand.SetDelegationTokenExpiry(
                        "t" + node(), "User:anna", random.nextInt(100), random.nextInt(-20, 100));
            case 31 -> new MetadataCommand.RemoveExpiredDelegationTokens(random.nextInt(100));
            case 32 ->
                new MetadataCommand.ReportTieredLog(
                        topicId(image),
                        random.nextInt(-1, 5),
                        random.nextInt(5),
                        text(),
                        random.nextInt(100),
                        random.nextBoolean());
            case 33 -> new MetadataCommand.SetReplicationFactors(Map.of(topicId(image), random.nextInt(5)));
            case 34 -> startMove(image);
            case 35 ->
                random.nextBoolean()
                        ? startMove(image)
                        : new MetadataCommand.ContinuePartitions(List.of(new Continuation(
                                topicId(image),
                                0,
                                Continuation.Kind.values()[random.nextInt(4)],
                                new ReplicaName(node(), random.nextInt(100)),
                                List.of(node()))));
            case 36 ->
                new MetadataCommand.EndMoves(
                        random.nextInt(1, 100),
                        movingPartitions(image),
                        movingPartitions(image),
                        random.nextInt(50),
                        List.of());
            case 37 -> new MetadataCommand.RequestBalance(random.nextInt(100), random.nextBoolean());
            case 38 ->
                random.nextBoolean()
                        ? new MetadataCommand.EndBalanceRun(random.nextInt(2))
                        : new MetadataCommand.BeginHistory(random.nextLong(), new HistoryCause.Restore());
            case 39, 40, 41 -> new RandomLinkCommands(random).next(image);
            case 42 ->
                new MetadataCommand.ReportDefaults(
                        node(),
                        epoch(image),
                        new ClusterDefaults.NodeFile(
                                Map.of(StoredDefault.MIN_INSYNC_REPLICAS, Integer.toString(node())), Set.of()),
                        List.of(node()));
            case 44, 45 -> new RandomSafetyCommands(random).next(image);
            case 46 -> {
                int shard = random.nextInt(GroupShards.COUNT);
                long epoch = image.coordinators().get(shard).epoch() - random.nextInt(2);
                yield new MetadataCommand.MoveShards(List.of(new MetadataCommand.ShardMove(shard, epoch, node())));
            }
            case 43 ->
                new MetadataCommand.ReportDiskMarks(
                        node(), epoch(image), Map.of(new UUID(0, node()), random.nextLong(1, 9)));
            case 26 ->
                new MetadataCommand.ChangeQuotas(List.of(new MetadataCommand.QuotaChange(
                        new QuotaEntity(Map.of("user", maybe(text()), "client-id", maybe(text()))),
                        text(),
                        maybe(random.nextDouble()))));
            default ->
                switch (random.nextInt(5)) {
                    case 0 -> new MetadataCommand.ReserveNodeId(node());
                    case 1 ->
                        new MetadataCommand.PrepareOffsetsTopic(new UUID(1, random.nextLong()), random.nextInt(4));
                    case 2 ->
                        new MetadataCommand.ReplaceStorageClaim(
                                random.nextBoolean()
                                        ? image.settingsOf(SafetySettings.CLAIM.resource())
                                                .getOrDefault(SafetySettings.CLAIM_KEY, "")
                                        : text(),
                                text());
                    default -> new MetadataCommand.AllocateProducerIds(node(), random.nextInt(1000));
                };
        };
    }

    private MetadataCommand keeping(MetadataImage image) {
        List<UUID> kept = List.copyOf(image.keptTopics().byId().keySet());
        UUID topic = kept.isEmpty() ? topicId(image) : kept.get(random.nextInt(kept.size()));
        UUID partition = PartitionIds.of(topic, random.nextInt(3));
        KeptTopics.Marker marker = new KeptTopics.Marker(node(), (short) 1, true, 0, random.nextBoolean());
        return switch (random.nextInt(8)) {
            case 0 -> new KeptTopicCommand.Undelete(topic);
            case 1 -> new KeptTopicCommand.Erase(List.of(topic));
            case 2 -> new KeptTopicCommand.GiveUpReplicas(node(), List.of(partition));
            case 3 -> new KeptTopicCommand.KeepMarker(marker, List.of(partition));
            case 4 -> new KeptTopicCommand.MarkersWritten(Map.of(partition, List.of(marker)));
            default -> new KeptTopicCommand.DeleteAndKeep(topicId(image), random.nextInt(100));
        };
    }

    private MetadataCommand space(MetadataImage image) {
        String prefix = "topic-" + random.nextInt(3);
        return new MetadataCommand.ReplaceSpace(
                prefix,
                image.spaces().withPrefix(prefix),
                maybe(new Space(
                        prefix,
                        List.of("User:anna"),
                        Map.of("retention.ms", "5"),
                        Map.of("retention.ms", new Space.Range(maybe(1.0), Optional.of(9.0))),
                        Map.of(Space.Total.values()[random.nextInt(4)], random.nextLong(20)))));
    }

    private MetadataCommand startMove(MetadataImage image) {
        UUID id = PartitionIds.of(topicId(image), random.nextInt(3));
        Optional<PartitionInfo> partition = image.partitionOf(id);
        Move move = new Move(
                id,
                text(),
                partition.map(PartitionInfo::replicas).orElseGet(this::target),
                target(),
                Move.Reason.values()[random.nextInt(Move.Reason.values().length)],
                random.nextInt(1000),
                maybe(new Move.Directory(node(), text())),
                Move.State.UNDER_WAY,
                random.nextInt(100),
                0);
        long generation = partition.map(known -> known.members().generation()).orElse(0L);
        return new MetadataCommand.StartMoves(List.of(new MetadataCommand.PlannedMove(move, generation)));
    }

    private List<UUID> movingPartitions(MetadataImage image) {
        return image.balance().moves().keySet().stream()
                .sorted()
                .filter(id -> random.nextBoolean())
                .toList();
    }

    private <T> Optional<T> maybe(T value) {
        return random.nextInt(3) > 0 ? Optional.of(value) : Optional.empty();
    }

    private List<AccessRule> rules() {
        return new RandomAccessRules(random).next(random.nextInt(4));
    }

    private MetadataCommand register() {
        return new MetadataCommand.RegisterNode(
                random.nextInt(8) == 0 ? text() : CLUSTER,
                node(),
                new UUID(0, random.nextInt(20)),
                List.of(
                        new Endpoint("PLAINTEXT", "127.0.0.1", random.nextInt(65_536)),
                        new Endpoint(text(), text(), random.nextInt(65_536))),
                text() + ":" + random.nextInt(65_536),
                text() + ":" + random.nextInt(65_536),
                random.nextBoolean()
                        ? Optional.of(random.nextBoolean() ? "" : "rack-" + random.nextInt(3))
                        : Optional.empty(),
                new UUID(0, 0));
    }

    private MetadataCommand createTopic() {
        return new MetadataCommand.CreateTopic(
                new UUID(random.nextLong(), random.nextLong()),
                random.nextInt(10) == 0 ? text() + "!" : "topic-" + random.nextInt(20),
                random.nextInt(9),
                random.nextInt(5),
                assignments(),
                configs());
    }

    private MetadataCommand leaders(MetadataImage image) {
        List<MetadataCommand.ElectedLeader> reports = new ArrayList<>();
        for (int i = random.nextInt(5); i >= 0; i--) {
            reports.add(new MetadataCommand.ElectedLeader(
                    topicId(image), random.nextInt(-1, 9), node(), random.nextInt(50)));
        }
        return new MetadataCommand.LeadersElected(List.copyOf(reports));
    }

    private List<Integer> target() {
        return random.ints(random.nextInt(4), 0, NODES).boxed().toList();
    }

    private MetadataCommand members(MetadataImage image) {
        Kind[] kinds = Kind.values();
        return new MetadataCommand.ChangeMembers(image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> random.nextBoolean())
                        .map(partition -> new MetadataCommand.MembersChange(
                                topic.id(),
                                partition.partition(),
                                partition.members().generation() - random.nextInt(2),
                                kinds[random.nextInt(kinds.length)],
                                random.nextBoolean() ? partition.wanted() : target())))
                .toList());
    }

    private MetadataCommand groupRecords(MetadataImage image) {
        List<MetadataCommand.ShardRecords> shards = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            int shard = random.nextInt(-1, 70);
            boolean right = shard >= 0 && shard < GroupShards.COUNT && random.nextInt(4) > 0;
            long epoch = right ? image.coordinators().get(shard).epoch() : random.nextInt(-1, 100);
            RandomRecords records = new RandomRecords(random);
            shards.add(new MetadataCommand.ShardRecords(
                    shard,
                    epoch,
                    Stream.generate(() -> records.next("group-" + shard + "-" + random.nextInt(3)))
                            .limit(random.nextInt(6))
                            .toList(),
                    List.of(),
                    random.nextInt(3)));
        }
        return new MetadataCommand.AppendGroupRecords(List.copyOf(shards));
    }

    private int node() {
        return random.nextInt(NODES);
    }

    private long epoch(MetadataImage image) {
        NodeInfo any = image.nodes().get(node());
        return any == null ? random.nextInt(100) : any.epoch();
    }

    private String topicName(MetadataImage image) {
        List<String> names = List.copyOf(image.topics().keySet());
        return names.isEmpty() || random.nextInt(6) == 0 ? text() : names.get(random.nextInt(names.size()));
    }

    private UUID topicId(MetadataImage image) {
        return image.topic(topicName(image)).map(TopicInfo::id).orElseGet(() -> new UUID(0, random.nextLong()));
    }

    private ConfigResource resource(MetadataImage image) {
        return switch (random.nextInt(3)) {
            case 0 -> new ConfigResource.Topic(topicName(image));
            case 1 -> new ConfigResource.Node(node());
            default -> new ConfigResource.AllNodes();
        };
    }

    private List<List<Integer>> assignments() {
        List<List<Integer>> lists = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            int replicationFactor = random.nextInt(1, 4);
            for (int i = random.nextInt(4); i >= 0; i--) {
                List<Integer> replicas = new ArrayList<>();
                for (int r = 0; r < replicationFactor; r++) {
                    replicas.add((i + r) % NODES);
                }
                lists.add(List.copyOf(replicas));
            }
        }
        return List.copyOf(lists);
    }

    private Map<String, String> configs() {
        Map<String, String> configs = new HashMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            configs.put(text(), text());
        }
        return Map.copyOf(configs);
    }

    /** Short, often met again, and not always ASCII. */
    private String text() {
        return List.of("", "a", "retention.ms", "Größe", "日本", "x".repeat(300)).get(random.nextInt(6));
    }
}
