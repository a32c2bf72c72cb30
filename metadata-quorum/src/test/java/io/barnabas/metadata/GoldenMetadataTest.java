package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.Continuation;
import io.barnabas.metadata.rules.HistoryCause;
import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.PartitionTruncation;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.DiskMarks;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.SafetyState;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.metadata.rules.image.StoredProblem;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.TieredLogState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionPhase;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.seeds.GoldenBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/** Nodes of neighbouring releases share one metadata log, and every release reads the snapshots of all before it. */
class GoldenMetadataTest {

    private static final UUID ID = new UUID(0x0102030405060708L, 0x090A0B0C0D0E0F10L);
    private static final List<Endpoint> LISTENERS =
            List.of(new Endpoint("PLAINTEXT", "10.0.0.1", 9092), new Endpoint("SSL", "host", 9093));
    private static final AccessRule RULE = new AccessRule(
            new ResourcePattern(ResourceKind.TOPIC, true, "orders."), "User:anna", "10.0.0.0/8", Operation.READ, true);
    private static final Link LINK = new Link(
            new UUID(3, 4),
            "paris",
            7,
            new Link.Definition(
                    new LinkSource("source", List.of("h:1"), Map.of("k", "v")), List.of("^o"), Optional.of(3)),
            Link.State.FAILED_OVER,
            9,
            Map.of(ID, new MirrorTopic("t", 5, List.of(600L, -1L))),
            new LinkCheckpoint(6, 8, Map.of(ID, 2L), Map.of("groups", 3L)),
            Set.of(),
            List.of());
    private static final LinkCommand.CreateLink CREATE_LINK =
            new LinkCommand.CreateLink(LINK.id(), LINK.name(), LINK.definition(), 9);
    private static final DelegationToken TOKEN =
            new DelegationToken("id", "hash", "User:anna", "User:ben", List.of("User:cleo"), 1, 2, 3, Optional.empty());
    private static final RedriveIntent INTENT = new RedriveIntent(
            7,
            ID,
            new UUID(3, 4),
            5,
            new RedriveIntent.Letters("g", "dlq.g", 1, List.of(new RedriveIntent.Range(2, 3)), "jobs", 4));
    private static final StorageClaim CLAIM = new StorageClaim(
            "id",
            new Renewals(
                    new OwnerRecord(
                            1, "t", 2, 3, "h:2", 4, List.of(1L), new OwnerRecord.Descent("r", "p", Map.of(1L, "b"))),
                    Optional.of(OwnerRecord.NONE),
                    List.of(new Renewals.Run("q", 6))),
            new StorageClaim.Owner(List.of()),
            Optional.of(new StorageClaim.TakenOver(9, true)));
    private static final KeptTopics.Marker MARKER = new KeptTopics.Marker(3, (short) 4, true, 5, true);
    private static final QuotaEntity PAYER = new QuotaEntity(Map.of("user", Optional.of("anna")));

    private static final GroupRecord.CommittedOffset OFFSET =
            new GroupRecord.CommittedOffset("g", ID, "orders", 1, 99, 5, "note", 1_234, Optional.of(5_678L));
    private static final List<GroupRequest.Protocol> PROTOCOLS =
            List.of(new GroupRequest.Protocol("range", ByteString.copyFromUtf8("topics")));
    private static final List<GroupRecord> GROUP_RECORDS = List.of(
            new GroupRecord.ClassicGroupState(
                    "g",
                    "consumer",
                    Optional.of("range"),
                    Optional.of("m"),
                    3,
                    1_234,
                    List.of(new GroupRecord.ClassicMemberState(
                            "m", Optional.of("i"), "c", "/h", 10, 20, PROTOCOLS, ByteString.copyFromUtf8("mine")))),
            new GroupRecord.ConsumerGroupState("g", 4, 3, -5, 1_234),
            new GroupRecord.ConsumerMemberState(
                    "g",
                    "m",
                    Optional.of("i"),
                    Optional.of("rack"),
                    "c",
                    "/h",
                    20,
                    Set.of("orders"),
                    Optional.of("or.*"),
                    Optional.of("uniform"),
                    Optional.of(new GroupRecord.ClassicSide(10, PROTOCOLS))),
            new GroupRecord.TargetAssignment("g", "m", Map.of(ID, Set.of(1))),
            new GroupRecord.CurrentAssignment("g", "m", 4, 3, "STABLE", Map.of(ID, Set.of(1)), Map.of(ID, Set.of(2))),
            new GroupRecord.ResolvedRegex("g", "or.*", Set.of("orders"), 77, 1_234),
            new GroupRecord.ShareGroupState("g", 4, -5, Map.of("orders", 1)),
            new GroupRecord.ShareMemberState("g", "m", 4, Optional.of("rack"), "c", "/h", Set.of("orders")),
            new GroupRecord.ShareMemberRemoved("g", "m"),
            new GroupRecord.ShareHolder("g", ID, "orders", 1, 2, 5),
            new GroupRecord.ShareHolderRemoved("g", "orders", 1),
            new GroupRecord.ShareProgress(
                    "g",
                    "orders",
                    1,
                    90,
                    List.of(new GroupRecord.ShareRun(5, 2, false), new GroupRecord.ShareRun(4, 1, true))),
            OFFSET,
            new GroupRecord.OffsetRemoved("g", "orders", 1),
            new GroupRecord.ConsumerMemberRemoved("g", "m"),
            new GroupRecord.RegexRemoved("g", "or.*"),
            new GroupRecord.MembershipRemoved("g"),
            new GroupRecord.GroupRemoved("g"));
    private static final List<GroupRecord> SHARE_CHANGES =
            List.of(new GroupRecord.ShareChanges("g", "orders", 1, List.of(new GroupRecord.ChangedRun(7, 9, 2, true))));
    private static final TaskRole ACTIVE = new TaskRole("0", true);
    private static final Topology.InternalTopic INTERNAL = new Topology.InternalTopic(2, (short) 3, Map.of("a", "b"));
    private static final Topology.Subtopology SUBTOPOLOGY = new Topology.Subtopology(
            Set.of("orders"),
            Map.of("in", INTERNAL),
            Set.of("out"),
            Map.of("log", INTERNAL),
            List.of(Set.of("orders", "in")));
    private static final List<GroupRecord> STREAMS_RECORDS = List.of(
            new GroupRecord.StreamsGroupState("g", 4, 3, -5, 6, 1_234, Optional.of("m")),
            new GroupRecord.StreamsTopology("g", new Topology(1, Map.of("0", SUBTOPOLOGY))),
            new GroupRecord.StreamsMemberState(
                    "g",
                    "m",
                    new StreamsClient(
                            "c",
                            "/h",
                            Optional.of("i"),
                            Optional.of("rack"),
                            Optional.of(20),
                            Optional.of("p"),
                            Optional.of(new StreamsClient.Endpoint("h", 80)),
                            Optional.of(Map.of("zone", "a"))),
                    new GroupRecord.CurrentTasks(
                            4,
                            3,
                            "Stable",
                            Map.of(ACTIVE, Set.of(0)),
                            Map.of(ACTIVE.other(), Set.of(2)),
                            Map.of(ACTIVE, Map.of(0, 2))),
                    Map.of(ACTIVE, Set.of(1))),
            new GroupRecord.StreamsMemberRemoved("g", "m"));

    private static final List<TransactionRecord> TRANSACTION_RECORDS = Stream.concat(
                    Arrays.stream(TransactionPhase.values()).map(GoldenMetadataTest::transaction),
                    Stream.of(
                            new TransactionRecord.PartitionsAdded("t", Set.of(new TransactionPartition(ID, 1))),
                            new TransactionRecord.GroupAdded("t", "g"),
                            new TransactionRecord.OffsetPending("t", 5, OFFSET),
                            new TransactionRecord.OffsetsDecided("t", 5, "g", true),
                            new TransactionRecord.Forgotten("t")))
            .toList();

    private static TransactionRecord transaction(TransactionPhase phase) {
        return new TransactionRecord.State(
                "t",
                new Producer(5, (short) 6),
                Optional.of(new Producer(4, (short) 5)),
                Optional.of(new Producer(5, (short) 7)),
                true,
                phase,
                8,
                60_000,
                1_234,
                5_678);
    }

    private static Map<String, MetadataCommand> commands() {
        Map<String, MetadataCommand> commands = new LinkedHashMap<>();
        Stream.of(
                        new MetadataCommand.InitCluster("cluster"),
                        new MetadataCommand.RegisterNode(
                                "cluster",
                                1,
                                ID,
                                LISTENERS,
                                "10.0.0.1:9094",
                                "10.0.0.1:9095",
                                Optional.of("rack"),
                                new UUID(1, 2),
                                Map.of(ID, 21L),
                                1),
                        new MetadataCommand.FenceNode(1, 7),
                        new MetadataCommand.UnfenceNode(1, 7),
                        new MetadataCommand.NodeCaughtUp(1, 7),
                        new MetadataCommand.UnregisterNode(1),
                        new MetadataCommand.ReserveNodeId(3),
                        new MetadataCommand.PrepareOffsetsTopic(ID, 50),
                        new MetadataCommand.CreateTopic(
                                ID, "orders", 2, 3, List.of(List.of(1, 2, 3), List.of(2, 3, 1)), Map.of("a", "b")),
                        new MetadataCommand.CreatePartitions("orders", 3, List.of(List.of(3, 1, 2))),
                        new MetadataCommand.DeleteTopic(ID),
                        new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(ID, 1, 2, 5))),
                        new MetadataCommand.AllocateProducerIds(1, 1_000),
                        new MetadataCommand.ReassignPartition(ID, 1, List.of(1, 4), true),
                        new MetadataCommand.CancelReassignment(ID, 1),
                        new MetadataCommand.ChangeMembers(Arrays.stream(MembersChange.Kind.values())
                                .map(kind -> new MembersChange(ID, 1, 7, kind, List.of(1, 2)))
                                .toList()),
                        new MetadataCommand.RenewReplica(ID, 1, 2),
                        new MetadataCommand.RecoverPartition(ID, 1, 2, Map.of(3, 7L), false),
                        new MetadataCommand.RenewCoordinators(1, 7, List.of(0, 63)),
                        new MetadataCommand.AppendGroupRecords(
                                List.of(new MetadataCommand.ShardRecords(5, 7, GROUP_RECORDS, TRANSACTION_RECORDS))),
                        new MetadataCommand.ChangeAccessRules(List.of(RULE), everyRule()),
                        new MetadataCommand.ChangeUsers(
                                List.of(new MetadataCommand.UserChange("anna", "SCRAM-SHA-256", Optional.of("proof")))),
                        new MetadataCommand.CreateDelegationToken(TOKEN),
                        new MetadataCommand.SetDelegationTokenExpiry("id", "User:anna", 5, -1),
                        new MetadataCommand.RemoveExpiredDelegationTokens(5),
                        new MetadataCommand.ReportTieredLog(ID, 1, 4, "20261225-3fa9c2d1.0", 600, true),
                        new MetadataCommand.ReplaceStorageClaim("old", "new", Optional.of(5L)),
                        new MetadataCommand.ChangeQuotas(List.of(
                                new MetadataCommand.QuotaChange(PAYER, "request_percentage", Optional.of(1.5)))),
                        new MetadataCommand.SetReplicationFactors(Map.of(ID, 3)),
                        new MetadataCommand.ContinuePartitions(Arrays.stream(Continuation.Kind.values())
                                .map(kind -> new Continuation(ID, 1, kind, new ReplicaName(2, 7), List.of(2, 3)))
                                .toList()),
                        new MetadataCommand.StartMoves(
                                List.of(new MetadataCommand.PlannedMove(move(Move.Reason.HEAL), 7))),
                        new MetadataCommand.EndMoves(9, List.of(ID), List.of(new UUID(1, 2)), 4, List.of()),
                        new MetadataCommand.RequestBalance(9, true),
                        new MetadataCommand.EndBalanceRun(2),
                        CREATE_LINK,
                        new LinkCommand.CreateReversingLink(CREATE_LINK, LINK.mirrors()),
                        new LinkCommand.TruncatePartitions(
                                LINK.ref(), List.of(new PartitionTruncation(ID, 1, 7, 600)), Map.of()),
                        new LinkCommand.ReplaceMirrorTopic(LINK.ref(), ID, new UUID(1, 2), List.of(7L, 8L), List.of()),
                        new LinkCommand.ConfirmMirroredBack(LINK.ref(), List.of(ID)),
                        new LinkCommand.UpdateLink(LINK.ref(), LINK.definition()),
                        new LinkCommand.SetLinkPaused(LINK.ref(), true, 9),
                        new LinkCommand.DeleteLink(LINK.ref()),
                        new LinkCommand.FinishReverse(LINK.ref(), 9),
                        new LinkCommand.ForgetForkOffsets(LINK.ref()),
                        new LinkCommand.AddMirrorTopic(
                                LINK.ref(),
                                new MetadataCommand.CreateTopic(ID, "orders", 2, 3, List.of(), Map.of()),
                                "t"),
                        new LinkCommand.UpdateMirrorTopic(LINK.ref(), ID, 4, Map.of("a", "1"), List.of("b")),
                        new LinkCommand.MirrorItems(
                                LINK.ref(),
                                List.of("user:a"),
                                List.of("user:b"),
                                new LinkCommand.ItemChanges(
                                        List.of(new MetadataCommand.UserChange("a", "m", Optional.of("p"))),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(new MetadataCommand.AlterConfigs(
                                                new ConfigResource.Group("g"), Map.of("a", "b"), List.of())))),
                        new LinkCommand.ReleaseMirrorTopics(LINK.ref(), List.of(ID)),
                        new LinkCommand.RecordMirrorGap(
                                LINK.ref(), ID, new MirrorGap(1, MirrorGap.Cause.RETENTION, 5, 9)),
                        new LinkCommand.ClearMirrorGaps(LINK.ref()),
                        new LinkCommand.ResolveMirrorGap(LINK.ref(), ID, 1, MirrorGap.Cause.DIVERGED),
                        new LinkCommand.StoreLinkProblems(
                                LINK.ref(), "c", List.of(new StoredProblem("c", "k", "t", "a"))),
                        new LinkCommand.CheckpointLink(LINK.ref(), LINK.checkpoint()),
                        new LinkCommand.FailOverLink(LINK.ref(), Map.of(ID, List.of(600L, -1L)), 9),
                        new MetadataCommand.RaiseFeatureLevel(2))
                .forEach(command -> commands.put(command.getClass().getSimpleName(), command));
        Stream.of(
                        new ConfigResource.Topic("orders"),
                        new ConfigResource.Group("g"),
                        new ConfigResource.Node(1),
                        new ConfigResource.AllNodes(),
                        new ConfigResource.ClientMetrics("m"),
                        new ConfigResource.Recovery(),
                        new ConfigResource.Storage())
                .forEach(of -> commands.put(
                        "AlterConfigs." + of.getClass().getSimpleName(),
                        new MetadataCommand.AlterConfigs(of, Map.of("a", "b"), List.of("c"))));
        commands.put(
                "AppendGroupRecords.Streams",
                new MetadataCommand.AppendGroupRecords(
                        List.of(new MetadataCommand.ShardRecords(5, 7, STREAMS_RECORDS, List.of()))));
        commands.put(
                "AppendGroupRecords.ShareChanges",
                new MetadataCommand.AppendGroupRecords(
                        List.of(new MetadataCommand.ShardRecords(5, 7, SHARE_CHANGES, List.of()))));
        commands.put(
                "TruncatePartitions.EndOffsets",
                new LinkCommand.TruncatePartitions(LINK.ref(), List.of(), Map.of(ID, List.of(0L, 9L))));
        commands.put(
                "ReplaceMirrorTopic.EndOffsets",
                new LinkCommand.ReplaceMirrorTopic(LINK.ref(), ID, ID, List.of(), List.of(0L, 9L)));
        MirrorTopic emptied = new MirrorTopic("t", 5, List.of())
                .withRemoved(Optional.of(new RemovedRecords(List.of(ID), List.of(0L, 9L))));
        commands.put(
                "CreateReversingLink.Removed", new LinkCommand.CreateReversingLink(CREATE_LINK, Map.of(ID, emptied)));
        MirrorTopic forked = new MirrorTopic("t", 5, List.of(600L, -1L))
                .withDivergedAtFork(List.of(0))
                .withSharedStarts(List.of(40L, -1L));
        commands.put(
                "CreateReversingLink.Forked", new LinkCommand.CreateReversingLink(CREATE_LINK, Map.of(ID, forked)));
        commands.put(
                "FailOverLink.StartOffsets",
                new LinkCommand.FailOverLink(LINK.ref(), Map.of(), 9, Map.of(ID, List.of(40L, -1L))));
        commands.put(
                "AddMirrorTopic.SharedStarts",
                new LinkCommand.AddMirrorTopic(
                        LINK.ref(),
                        new MetadataCommand.CreateTopic(ID, "orders", 2, 3, List.of(), Map.of()),
                        "t",
                        List.of(40L, -1L)));
        for (HistoryCause cause : List.of(
                new HistoryCause.QuorumRecovery(1),
                new HistoryCause.Restore(),
                new HistoryCause.Failover(new LinkCommand.FailOverLink(LINK.ref(), Map.of(), 9)),
                new HistoryCause.Reverse(new LinkCommand.CreateReversingLink(CREATE_LINK, Map.of())),
                new HistoryCause.NewLink(CREATE_LINK))) {
            commands.put(
                    "BeginHistory." + cause.getClass().getSimpleName(), new MetadataCommand.BeginHistory(-7, cause));
        }
        commands.put("ReportDefaults", new MetadataCommand.ReportDefaults(1, 7, nodeFile(), List.of(1, 2)));
        commands.put("ReportDiskMarks", new MetadataCommand.ReportDiskMarks(1, 7, Map.of(ID, 9L)));
        commands.put("MoveShards", new MetadataCommand.MoveShards(List.of(new MetadataCommand.ShardMove(5, 7, 2))));
        commands.put("DeleteAndKeep", new KeptTopicCommand.DeleteAndKeep(ID, 1_234));
        commands.put("Undelete", new KeptTopicCommand.Undelete(ID));
        commands.put("Erase", new KeptTopicCommand.Erase(List.of(ID)));
        commands.put("GiveUpReplicas", new KeptTopicCommand.GiveUpReplicas(1, List.of(ID)));
        commands.put("KeepMarker", new KeptTopicCommand.KeepMarker(MARKER, List.of(ID)));
        commands.put("MarkersWritten", new KeptTopicCommand.MarkersWritten(Map.of(ID, List.of(MARKER))));
        for (Space.Total total : Space.Total.values()) {
            commands.put(
                    "ReplaceSpace." + total,
                    new MetadataCommand.ReplaceSpace("a.", Optional.of(space(total)), Optional.of(space(total))));
        }
        commands.put(
                "AppendAudit",
                new MetadataCommand.AppendAudit(Stream.of(AuditEntry.Kind.values())
                        .map(kind -> new AuditEntry(1_234, -5, 6, 1, kind, "User:anna", "10.0.0.7", "text", 2))
                        .toList()));
        Producer producer = new Producer(3, (short) 4);
        TransactionRecord overlapping = new TransactionRecord.State(
                "t",
                producer,
                Optional.of(producer),
                Optional.of(producer),
                true,
                TransactionPhase.PREPARE_COMMIT,
                1,
                60,
                8,
                9,
                Optional.of("g"));
        commands.put(
                "AppendGroupRecords.Numbered",
                new MetadataCommand.AppendGroupRecords(
                        List.of(new MetadataCommand.ShardRecords(5, 7, List.of(), List.of(overlapping), 9))));
        for (SafetyCommand command : List.of(
                new SafetyCommand.StoreDifference(ID, "why"),
                new SafetyCommand.ResolveDifference(ID),
                new SafetyCommand.BeginRedrive(INTENT),
                new SafetyCommand.EndRedrive(INTENT),
                new SafetyCommand.ChangeStuckLetters(
                        List.of(new StuckLetters(ID, 1)), List.of(new StuckLetters(ID, 2))),
                new SafetyCommand.DoubtSettings(),
                new SafetyCommand.ConfirmSettings(),
                new SafetyCommand.EndChoiceOfReplicas(),
                new SafetyCommand.FinishRecovery(),
                new SafetyCommand.ReportRefusedNode(1, true, 9),
                new SafetyCommand.ReportRejoin(Optional.of(1), 9, Optional.of("history")))) {
            commands.put(command.getClass().getSimpleName(), command);
        }
        StorageClaim.Conflict conflict = new StorageClaim.Conflict("c", "h:1", true);
        for (StorageClaim.Phase phase : List.of(
                new StorageClaim.Owner(List.of("h:1")),
                new StorageClaim.Overtaken(conflict, List.of(5L)),
                new StorageClaim.Taking(List.of(5L), true),
                new StorageClaim.Settling(List.of(5L), true),
                new StorageClaim.Forking("f", Optional.of(conflict), List.of(5L)))) {
            commands.put(
                    "ReplaceClaim." + phase.getClass().getSimpleName(),
                    new SafetyCommand.ReplaceClaim(
                            Optional.of(CLAIM),
                            new StorageClaim(
                                    "id", CLAIM.renewals(), phase, Optional.of(new StorageClaim.Forked(9, "f"))),
                            Optional.of(-7L)));
        }
        commands.put("InitCluster.AtLevel", new MetadataCommand.InitClusterAtLevel("cluster", 2));
        commands.put(
                "RecoverPartition.CanHaveFailed", new MetadataCommand.RecoverPartition(ID, 1, 2, Map.of(3, 7L), true));
        commands.put(
                "EndMoves.Redirected",
                new MetadataCommand.EndMoves(
                        9, List.of(), List.of(), 4, List.of(new MetadataCommand.NewTarget(ID, 7, List.of(1, 2)))));
        return commands;
    }

    /** With every kind of resource and operation, which have their names there. */
    private static List<AccessRule> everyRule() {
        return Stream.concat(
                        Arrays.stream(ResourceKind.values())
                                .map(kind -> new AccessRule(
                                        new ResourcePattern(kind, false, "x"), "User:*", "*", Operation.ALL, false)),
                        Arrays.stream(Operation.values())
                                .map(operation -> new AccessRule(RULE.pattern(), "User:anna", "*", operation, false)))
                .toList();
    }

    private static Move move(Move.Reason reason) {
        return new Move(
                ID,
                "orders",
                List.of(1, 2),
                List.of(1, 4),
                reason,
                600,
                Optional.of(new Move.Directory(1, "/d")),
                Move.State.UNDER_WAY,
                5,
                0);
    }

    /** With every setting, which has its number there. */
    private static ClusterDefaults.NodeFile nodeFile() {
        return new ClusterDefaults.NodeFile(
                Arrays.stream(StoredDefault.values()).collect(Collectors.toMap(setting -> setting, StoredDefault::key)),
                Set.of(StoredDefault.RETENTION_MS));
    }

    private static BalanceState balance() {
        return new BalanceState(
                true,
                Optional.of(new BalanceState.Run(5, 1, Set.of(Move.Reason.values()), 2, 600)),
                Map.of(ID, 3),
                HashTreePMap.singleton(ID, 4L),
                HashTreePMap.singleton(ID, move(Move.Reason.TRAFFIC)),
                List.of(
                        move(Move.Reason.MANUAL).ended(Move.State.DONE, 8),
                        move(Move.Reason.RACKS).ended(Move.State.CANCELLED, 9)));
    }

    private static MetadataImage image() {
        PartitionInfo partition = new PartitionInfo(
                0,
                List.of(1, 2),
                2,
                5,
                new PartitionMembers(
                        7,
                        1,
                        List.of(new ReplicaName(1, 21)),
                        List.of(new ReplicaName(2, 22)),
                        List.of(new ReplicaName(4, 7))),
                Optional.of(new PartitionInfo.Reassignment(List.of(1, 2), List.of(1, 4))),
                Optional.of(new PartitionInfo.Recovery(1, 4, List.of(3))));
        TopicInfo topic = new TopicInfo(ID, "orders", List.of(partition), Map.of("retention.ms", "1"));
        NodeInfo node = new NodeInfo(
                1,
                ID,
                7,
                LISTENERS,
                "10.0.0.1:9094",
                "10.0.0.1:9095",
                Optional.of("rack"),
                new UUID(1, 2),
                true,
                false);
        Security security = Security.NONE
                .withUser("anna", "SCRAM-SHA-256", Optional.of("proof"))
                .withQuotas(Quotas.NONE.with(PAYER, "request_percentage", Optional.of(1.5)));
        return new MetadataImage(
                        99,
                        "cluster",
                        1,
                        TreePMap.singleton(1, node),
                        TreePMap.singleton("orders", topic),
                        HashTreePMap.singleton(ID, "orders"),
                        HashTreePMap.singleton(new ConfigResource.Node(1), Map.of("a", "b")),
                        3_000,
                        CoordinatorPlacement.NOBODY.with(5, new Coordinator(1, 7)))
                .withSecurity(security.withRules(security.rules().with(List.of(RULE), List.of())));
    }

    @Test
    void commandsAreAsReleased() throws Exception {
        assertThat(commands().values().stream().<Class<?>>map(MetadataCommand::getClass))
                .contains(leaves(MetadataCommand.class).toArray(Class[]::new));
        assertThat(Stream.of(GROUP_RECORDS, STREAMS_RECORDS, SHARE_CHANGES)
                        .flatMap(List::stream)
                        .<Class<?>>map(GroupRecord::getClass))
                .contains(leaves(GroupRecord.class).toArray(Class[]::new));
        assertThat(TRANSACTION_RECORDS.stream().<Class<?>>map(TransactionRecord::getClass))
                .contains(TransactionRecord.class.getPermittedSubclasses());
        List<GoldenBytes.Sample> samples = new ArrayList<>();
        commands()
                .forEach((name, command) -> samples.add(
                        new GoldenBytes.Sample(name, command, CommandCodec.encode(command), CommandCodec::decode)));
        GoldenBytes.hold(getClass(), "commands.txt", samples);
    }

    private static Space space(Space.Total total) {
        return new Space(
                "a.",
                List.of("User:anna"),
                Map.of("retention.ms", "5"),
                Map.of("retention.ms", new Space.Range(Optional.of(1.5), Optional.of(9.0))),
                Map.of(total, 7L));
    }

    static Stream<Class<?>> leaves(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(GoldenMetadataTest::leaves)
                : Stream.of(type);
    }

    @Test
    void imagesAndAnswersAreAsReleased() throws Exception {
        List<GoldenBytes.Sample> samples = new ArrayList<>();
        samples.add(new GoldenBytes.Sample("Image", image(), ImageCodec.encode(image()), ImageCodec::decode));
        MetadataImage withToken = image().withFeatureLevel(3).withSecurity(Security.NONE.withToken(TOKEN));
        samples.add(new GoldenBytes.Sample(
                "Image.DelegationToken", withToken, ImageCodec.encode(withToken), ImageCodec::decode));
        MetadataImage tiered = image().withFeatureLevel(5)
                .withPartition(
                        ID,
                        image().partition(ID, 0)
                                .orElseThrow()
                                .withTiered(new TieredLogState("20261225-3fa9c2d1.0", 600, true)));
        samples.add(
                new GoldenBytes.Sample("Image.TieredLogState", tiered, ImageCodec.encode(tiered), ImageCodec::decode));
        MetadataImage balanced = image().withFeatureLevel(7).withBalance(balance());
        samples.add(new GoldenBytes.Sample(
                "Image.BalanceState", balanced, ImageCodec.encode(balanced), ImageCodec::decode));
        MetadataImage grown = image().withFeatureLevel(7).withHighestRetiredNodeId(4);
        samples.add(new GoldenBytes.Sample("Image.RetiredNodeId", grown, ImageCodec.encode(grown), ImageCodec::decode));
        MetadataImage continued = image().withFeatureLevel(9).withHistory(new HistoryIds(5, 6));
        samples.add(
                new GoldenBytes.Sample("Image.History", continued, ImageCodec.encode(continued), ImageCodec::decode));
        MetadataImage agreed = image().withFeatureLevel(11)
                .withDefaults(new ClusterDefaults(
                        Map.of(StoredDefault.FLUSH, "sync"),
                        Map.of(1, new ClusterDefaults.NodeFile(Map.of(StoredDefault.FLUSH, "async"), Set.of())),
                        Set.of(2),
                        Set.of(ID)));
        samples.add(new GoldenBytes.Sample("Image.Defaults", agreed, ImageCodec.encode(agreed), ImageCodec::decode));
        MetadataImage marked = image().withFeatureLevel(11).withDiskMarks(DiskMarks.NONE.with(1, Map.of(ID, 9L)));
        samples.add(new GoldenBytes.Sample("Image.DiskMarks", marked, ImageCodec.encode(marked), ImageCodec::decode));
        Map<UUID, Set<Integer>> partitions = Map.of(ID, Set.of(1));
        MetadataImage guarded = image().withFeatureLevel(11)
                .withSafety(new SafetyState(
                        Map.of(ID, "why"),
                        Map.of(7L, INTENT),
                        List.of(new StuckLetters(ID, 1)),
                        Optional.of(CLAIM),
                        new RecoveryState(
                                Optional.of(new UnfinishedRecovery(
                                        1,
                                        Optional.of(9L),
                                        true,
                                        Map.of(1, "a"),
                                        Map.of(ID, 3),
                                        partitions,
                                        Map.of(ID, Set.of(2)),
                                        Map.of(ID, Set.of(3)),
                                        Optional.of("g"))),
                                Map.of(2, "b"),
                                Map.of(2, 4L),
                                Map.of(3, 5L),
                                6,
                                Optional.of("h"),
                                true)));
        samples.add(new GoldenBytes.Sample("Image.Safety", guarded, ImageCodec.encode(guarded), ImageCodec::decode));
        MetadataImage shared = image().withFeatureLevel(11)
                .withSpaces(Spaces.NONE.with(space(Space.Total.BYTES)))
                .withKeptTopics(KeptTopics.NONE
                        .with(new KeptTopics.Kept(image().topic(ID).orElseThrow(), 1_234, 9, "file:///s"))
                        .withMarkers(HashTreePMap.singleton(ID, List.of(MARKER))));
        samples.add(new GoldenBytes.Sample(
                "Image.SpacesAndKeptTopics", shared, ImageCodec.encode(shared), ImageCodec::decode));
        MetadataImage linked = image().withFeatureLevel(8).withLink(LINK);
        samples.add(new GoldenBytes.Sample("Image.Link", linked, ImageCodec.encode(linked), ImageCodec::decode));
        MetadataImage truncated = image().withFeatureLevel(8)
                .withPartition(ID, image().partition(ID, 0).orElseThrow().truncatedTo(600, 9));
        samples.add(new GoldenBytes.Sample(
                "Image.Truncation", truncated, ImageCodec.encode(truncated), ImageCodec::decode));
        for (CommandReply reply : List.of(
                new CommandReply.NodeId(4),
                new CommandReply.Done(),
                new CommandReply.NodeEpoch(7),
                new CommandReply.TopicCreated(image().topic(ID).orElseThrow()),
                new CommandReply.ProducerIds(3_000, 1_000),
                new CommandReply.GroupRecordsAppended(List.of(5, 6)))) {
            samples.add(new GoldenBytes.Sample(
                    reply.getClass().getSimpleName(),
                    new CommandResult.Accepted(reply, 99),
                    ResultCodec.encode(new Outcome.Changed(image(), reply), 99),
                    ResultCodec::decode));
        }
        for (Refusal reason : Refusal.values()) {
            samples.add(new GoldenBytes.Sample(
                    "Refused." + reason,
                    new CommandResult.Refused(reason, "why"),
                    ResultCodec.encode(new Outcome.Refused(reason, "why"), 99),
                    ResultCodec::decode));
        }
        Heartbeat heartbeat = new Heartbeat(1, 7);
        Heartbeat.Reply known = new Heartbeat.Reply(true);
        samples.add(new GoldenBytes.Sample(
                "Heartbeat", heartbeat, Heartbeat.CODEC.encode(heartbeat), Heartbeat.CODEC::decode));
        samples.add(new GoldenBytes.Sample(
                "Heartbeat.Reply", known, Heartbeat.Reply.CODEC.encode(known), Heartbeat.Reply.CODEC::decode));
        GoldenBytes.hold(getClass(), "images-and-answers.txt", samples);
    }
}
