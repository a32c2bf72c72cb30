package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.MetadataCommand.QuotaChange;
import io.barnabas.metadata.rules.MetadataCommand.UserChange;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.codec.NewerReleaseException;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.DeletedTopics;
import io.barnabas.metadata.rules.image.DiskMarks;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.Links;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.SafetyState;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.pcollections.HashTreePMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** Encodes the metadata image as the bytes of a snapshot, and decodes it. */
final class ImageCodec {

    /** The newest image format that this release writes and reads. */
    static final int VERSION = 1;

    private static final RecordCodec<Snapshot> CODEC = new RecordCodec<>(Snapshot.class, StoredForms.ALL);

    private ImageCodec() {}

    /**
     * The whole image at one Raft index.
     *
     * @param coordinators by shard; none in an image from before there were groups
     */
    record Snapshot(
            @Tag(1) int version,
            @Tag(2) long index,
            @Tag(3) String clusterId,
            @Tag(4) int featureLevel,
            @Tag(5) List<NodeInfo> nodes,
            @Tag(6) List<TopicInfo> topics,
            @Tag(7) List<Config> configs,
            @Tag(8) long nextProducerId,
            @Tag(9) List<Coordinator> coordinators,
            @Tag(10) List<UserChange> users,
            @Tag(11) List<AccessRule> accessRules,
            @Tag(12) List<QuotaChange> quotas,
            @Tag(13) List<DelegationToken> tokens,
            @Tag(14) Optional<Balance> balance,
            @Tag(20) int highestRetiredNodeId,
            @Tag(21) List<Link> links,
            @Tag(22) List<UUID> deletedTopics,
            @Tag(120) Optional<HistoryIds> history,
            @Tag(140) Optional<ClusterDefaults> defaults,
            @Tag(141) Optional<DiskMarks> diskMarks,
            @Tag(150) Optional<SafetyState> safety,
            @Tag(180) List<KeptTopics.Kept> keptTopics,
            @Tag(181) Map<UUID, List<KeptTopics.Marker>> keptMarkers,
            @Tag(190) List<Space> spaces) {}

    /** The stored form of a {@link BalanceState}. */
    record Balance(
            @Tag(1) boolean isSelfManaged,
            @Tag(2) Optional<BalanceState.Run> run,
            @Tag(3) Map<UUID, Integer> replicationFactors,
            @Tag(4) Map<UUID, Long> assignedTopics,
            @Tag(5) List<Move> moves,
            @Tag(6) List<Move> history) {

        static Balance of(BalanceState state) {
            return new Balance(
                    state.isSelfManaged(),
                    state.run(),
                    state.replicationFactors(),
                    state.assignedTopics(),
                    state.moves().values().stream()
                            .sorted(Comparator.comparing(Move::partitionId))
                            .toList(),
                    state.history());
        }

        BalanceState state() {
            return new BalanceState(
                    isSelfManaged,
                    run,
                    replicationFactors,
                    HashTreePMap.from(assignedTopics),
                    HashTreePMap.from(by(Move::partitionId, moves)),
                    history);
        }
    }

    record Config(@Tag(1) ConfigResource resource, @Tag(2) Map<String, String> values) {}

    static byte[] encode(MetadataImage image) {
        Security security = image.security();
        List<UserChange> users = new ArrayList<>();
        security.users()
                .forEach((user, proofs) -> proofs.forEach(
                        (mechanism, proof) -> users.add(new UserChange(user, mechanism, Optional.of(proof)))));
        List<QuotaChange> quotas = new ArrayList<>();
        security.quotas()
                .limits()
                .forEach((entity, limits) ->
                        limits.forEach((key, value) -> quotas.add(new QuotaChange(entity, key, Optional.of(value)))));
        return encode(new Snapshot(
                VERSION,
                image.index(),
                image.clusterId(),
                image.featureLevel(),
                List.copyOf(image.nodes().values()),
                List.copyOf(image.topics().values()),
                image.configs().entrySet().stream()
                        .map(config -> new Config(config.getKey(), config.getValue()))
                        .toList(),
                image.nextProducerId(),
                image.coordinators(),
                users,
                security.rules().all().toList(),
                quotas,
                List.copyOf(security.tokens().values()),
                Optional.of(image.balance())
                        .filter(state -> !state.equals(BalanceState.NONE))
                        .map(Balance::of),
                image.highestRetiredNodeId(),
                List.copyOf(image.links().all()),
                image.deletedTopics().ids(),
                Optional.of(image.history()).filter(history -> !history.equals(HistoryIds.FIRST)),
                Optional.of(image.defaults()).filter(ClusterDefaults::isStored),
                Optional.of(image.diskMarks()).filter(marks -> !marks.equals(DiskMarks.NONE)),
                Optional.of(image.safety())
                        .filter(state ->
                                image.has(FeatureLevels.Feature.TYPED_STATE) && !state.equals(SafetyState.NONE)),
                List.copyOf(image.keptTopics().byId().values()),
                image.keptTopics().markers(),
                List.copyOf(image.spaces().all())));
    }

    static byte[] encode(Snapshot snapshot) {
        return CODEC.encode(snapshot);
    }

    static MetadataImage decode(byte[] bytes) throws InvalidProtocolBufferException {
        Snapshot snapshot = CODEC.decode(bytes);
        if (snapshot.version() > VERSION || snapshot.featureLevel() > FeatureLevels.NEWEST) {
            throw new NewerReleaseException(
                    "an image of version " + snapshot.version() + " at feature level " + snapshot.featureLevel());
        }
        if (snapshot.version() < 1) {
            throw new InvalidProtocolBufferException("an image without its version");
        }
        Map<ConfigResource, Map<String, String>> configs = new HashMap<>();
        snapshot.configs().forEach(config -> configs.put(config.resource(), config.values()));
        MetadataImage image = new MetadataImage(
                        snapshot.index(),
                        snapshot.clusterId(),
                        snapshot.featureLevel(),
                        TreePMap.from(by(NodeInfo::id, snapshot.nodes())),
                        TreePMap.from(by(TopicInfo::name, snapshot.topics())),
                        HashTreePMap.from(snapshot.topics().stream()
                                .collect(Collectors.toMap(TopicInfo::id, TopicInfo::name, (first, last) -> last))),
                        HashTreePMap.from(configs),
                        snapshot.nextProducerId(),
                        coordinators(snapshot))
                .withSecurity(security(snapshot))
                .withHighestRetiredNodeId(snapshot.highestRetiredNodeId())
                .withDeletedTopics(new DeletedTopics(snapshot.deletedTopics()))
                .withHistory(snapshot.history().orElse(HistoryIds.FIRST))
                .withDefaults(snapshot.defaults().orElse(ClusterDefaults.NONE))
                .withDiskMarks(snapshot.diskMarks().orElse(DiskMarks.NONE))
                .withLinks(Links.of(snapshot.links()))
                .withKeptTopics(new KeptTopics(
                        TreePMap.from(by(kept -> kept.topic().id(), snapshot.keptTopics())),
                        HashTreePMap.from(snapshot.keptMarkers())))
                .withSpaces(new Spaces(TreePMap.from(by(Space::prefix, snapshot.spaces()))))
                .withBalance(snapshot.balance().map(Balance::state).orElse(BalanceState.NONE));
        return image.withSafety(snapshot.safety().orElse(image.safety()));
    }

    private static <K, V> Map<K, V> by(Function<V, K> key, List<V> values) {
        return values.stream().collect(Collectors.toMap(key, value -> value, (first, last) -> last));
    }

    private static PVector<Coordinator> coordinators(Snapshot snapshot) throws InvalidProtocolBufferException {
        if (snapshot.coordinators().isEmpty()) {
            // The image is of a release without groups.
            return CoordinatorPlacement.place(snapshot.nodes(), CoordinatorPlacement.NOBODY, snapshot.index());
        }
        if (snapshot.coordinators().size() != GroupShards.COUNT) {
            throw new InvalidProtocolBufferException(
                    "an image with " + snapshot.coordinators().size() + " group shards, not " + GroupShards.COUNT);
        }
        return TreePVector.from(snapshot.coordinators());
    }

    private static Security security(Snapshot snapshot) {
        Security security = Security.NONE;
        for (UserChange user : snapshot.users()) {
            security = security.withUser(user.user(), user.mechanism(), user.proof());
        }
        for (DelegationToken token : snapshot.tokens()) {
            security = security.withToken(token);
        }
        Quotas quotas = Quotas.NONE;
        for (QuotaChange quota : snapshot.quotas()) {
            quotas = quotas.with(quota.entity(), quota.key(), quota.value());
        }
        return security.withQuotas(quotas).withRules(security.rules().with(snapshot.accessRules(), List.of()));
    }
}
