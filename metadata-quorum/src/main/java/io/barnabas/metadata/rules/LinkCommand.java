package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.StoredProblem;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A command that changes a {@link Link} or its mirror topics. */
public sealed interface LinkCommand extends MetadataCommand.Linking {

    /**
     * A command for a link that exists. It is refused with {@link Refusal#STALE_LINK_EPOCH} when the link has changed or was
     * deleted, so that a late proposal, as of a former leader of the quorum, has no effect after a failover.
     */
    sealed interface OfLink extends LinkCommand {
        Link.Ref link();
    }

    /**
     * Creates a link in the state ACTIVE, without mirror topics.
     *
     * @param id random, drawn by the proposer
     */
    @Tag(80)
    record CreateLink(
            @Tag(1) UUID id,
            @Tag(2) String name,
            @Tag(3) Link.Definition definition,
            @Tag(4) long nowMs) implements LinkCommand {}

    /**
     * Creates a link in the state REVERSING, and closes its topics to clients. It replaces a link of that name that has failed
     * over.
     *
     * @param topics by their id in this cluster, with their ids at the new source and their fork offsets
     */
    @Tag(81)
    record CreateReversingLink(
            @Tag(1) CreateLink create, @Tag(2) Map<UUID, MirrorTopic> topics) implements LinkCommand {}

    /** Replaces the definition of a link. The source must remain the same cluster. */
    @Tag(82)
    record UpdateLink(@Tag(1) Link.Ref link, @Tag(2) Link.Definition definition) implements OfLink {}

    /** Pauses or resumes a link. */
    @Tag(83)
    record SetLinkPaused(
            @Tag(1) Link.Ref link,
            @Tag(2) boolean isPaused,
            @Tag(3) long nowMs) implements OfLink {}

    /** Deletes a link. Its mirror topics keep their records and stay read-only, so that another link can adopt them. */
    @Tag(84)
    record DeleteLink(@Tag(1) Link.Ref link) implements OfLink {}

    /**
     * Creates a mirror topic of an active link, or adopts the topic that has the id of {@code topic} already. It sets {@link
     * Link#FOLLOWS} itself. Only a copy of the same source topic is adopted, as {@code barnabas follow} and a deleted link
     * leave it; the partitions and settings of {@code topic} are ignored then.
     *
     * @param sourceTopicId as {@link MirrorTopic#sourceTopicId}
     * @param sharedStarts as {@link MirrorTopic#sharedStarts}; empty for a new topic
     */
    @Tag(85)
    record AddMirrorTopic(
            @Tag(1) Link.Ref link,
            @Tag(2) MetadataCommand.CreateTopic topic,
            @Tag(3) String sourceTopicId,
            @Tag(value = 110, form = Tag.Form.ZIGZAG) List<Long> sharedStarts)
            implements OfLink {

        public AddMirrorTopic(Link.Ref link, MetadataCommand.CreateTopic topic, String sourceTopicId) {
            this(link, topic, sourceTopicId, List.of());
        }
    }

    /**
     * Changes the settings of a mirror topic of an active link, except {@link Link#FOLLOWS}, and adds partitions.
     *
     * @param partitions the least number of partitions that the topic has afterwards
     * @param set overrides, already validated by the proposer
     * @param assignments of the new partitions, as {@link FencedPlacement} names them; empty for placement by the quorum
     * @param assignments as in {@link MetadataCommand.CreatePartitions}
     */
    @Tag(86)
    record UpdateMirrorTopic(
            @Tag(1) Link.Ref link,
            @Tag(2) UUID topicId,
            @Tag(3) int partitions,
            @Tag(4) Map<String, String> set,
            @Tag(5) List<String> unset,
            @Tag(6) List<List<Integer>> assignments)
            implements OfLink {

        /** Leaves the placement of new partitions to the quorum. */
        public UpdateMirrorTopic(
                Link.Ref link, UUID topicId, int partitions, Map<String, String> set, List<String> unset) {
            this(link, topicId, partitions, set, unset, List.of());
        }
    }

    /**
     * Changes users, ACLs, quotas, spaces and settings of groups for an active link, and in the same step its {@link Link#items}.
     *
     * @param claimed the keys of the items that belong to the link from now on
     * @param released the keys of those that no longer do
     */
    @Tag(100)
    record MirrorItems(
            @Tag(1) Link.Ref link,
            @Tag(2) List<String> claimed,
            @Tag(3) List<String> released,
            @Tag(4) ItemChanges changes)
            implements OfLink {}

    /** The changes of {@link MirrorItems}, already validated by the proposer. */
    record ItemChanges(
            @Tag(1) List<MetadataCommand.UserChange> users,
            @Tag(2) List<AccessRule> addedAcls,
            @Tag(3) List<AccessRule> removedAcls,
            @Tag(4) List<MetadataCommand.QuotaChange> quotas,
            @Tag(5) List<MetadataCommand.AlterConfigs> groupSettings,
            @Tag(6) List<Space> spaces,
            @Tag(7) List<String> removedSpaces) {

        /** Changes without spaces, which need {@link FeatureLevels.Feature#SPACES}. */
        public ItemChanges(
                List<MetadataCommand.UserChange> users,
                List<AccessRule> addedAcls,
                List<AccessRule> removedAcls,
                List<MetadataCommand.QuotaChange> quotas,
                List<MetadataCommand.AlterConfigs> groupSettings) {
            this(users, addedAcls, removedAcls, quotas, groupSettings, List.of(), List.of());
        }

        /** The ACLs of the owners are items of their own. */
        public static ItemChanges ofSpaces(List<Space> spaces, List<String> removed) {
            return new ItemChanges(List.of(), List.of(), List.of(), List.of(), List.of(), spaces, removed);
        }

        public static final ItemChanges NONE = ofUsers(List.of());

        public static ItemChanges ofUsers(List<MetadataCommand.UserChange> users) {
            return new ItemChanges(users, List.of(), List.of(), List.of(), List.of());
        }

        public static ItemChanges ofAcls(List<AccessRule> added, List<AccessRule> removed) {
            return new ItemChanges(List.of(), added, removed, List.of(), List.of());
        }

        public static ItemChanges ofQuotas(List<MetadataCommand.QuotaChange> quotas) {
            return new ItemChanges(List.of(), List.of(), List.of(), quotas, List.of());
        }

        public static ItemChanges ofGroupSettings(List<MetadataCommand.AlterConfigs> settings) {
            return new ItemChanges(List.of(), List.of(), List.of(), List.of(), settings);
        }
    }

    /** Takes topics out of a link. They keep their records and stay read-only. */
    @Tag(87)
    record ReleaseMirrorTopics(
            @Tag(1) Link.Ref link, @Tag(2) List<UUID> topicIds) implements OfLink {}

    /** Stores that a mirror partition differs from its source. */
    @Tag(96)
    record RecordMirrorGap(
            @Tag(1) Link.Ref link,
            @Tag(2) UUID topicId,
            @Tag(3) MirrorGap gap) implements OfLink {}

    /** Removes the gaps of a partition that have one cause, after its leader has found that the cause is gone. */
    @Tag(110)
    record ResolveMirrorGap(
            @Tag(1) Link.Ref link,
            @Tag(2) UUID topicId,
            @Tag(3) int partition,
            @Tag(4) MirrorGap.Cause cause) implements OfLink {}

    /** Replaces the stored problems of one check of a link. */
    @Tag(111)
    record StoreLinkProblems(
            @Tag(1) Link.Ref link,
            @Tag(2) String check,
            @Tag(3) List<StoredProblem> problems) implements OfLink {}

    /** Removes the gaps and problems that the link does not check again. After a failover, that is all of them. */
    @Tag(97)
    record ClearMirrorGaps(@Tag(1) Link.Ref link) implements OfLink {}

    /** Stores the progress of a link. One that was made from an older image than the stored one is ignored. */
    @Tag(88)
    record CheckpointLink(@Tag(1) Link.Ref link, @Tag(2) LinkCheckpoint checkpoint) implements OfLink {}

    /**
     * Opens all mirror topics of an active or paused link to clients, and records their fork offsets.
     *
     * @param forkOffsets by topic id and partition number; those that are missing are {@link MirrorTopic#UNKNOWN_FORK}
     * @param startOffsets by topic id, the {@link MirrorTopic#sharedStarts}
     */
    @Tag(89)
    record FailOverLink(
            @Tag(1) Link.Ref link,
            @Tag(2) Map<UUID, List<Long>> forkOffsets,
            @Tag(3) long nowMs,
            @Tag(110) Map<UUID, List<Long>> startOffsets)
            implements OfLink {

        public FailOverLink(Link.Ref link, Map<UUID, List<Long>> forkOffsets, long nowMs) {
            this(link, forkOffsets, nowMs, Map.of());
        }
    }

    /**
     * Removes committed records from the end of partitions of a reversing link; see {@link TruncationRules}. A partition whose
     * generation has changed is left out, and the proposer asks its leader again.
     *
     * @param endOffsets by topic id, as in {@link ReplaceMirrorTopic}
     */
    @Tag(90)
    record TruncatePartitions(
            @Tag(1) Link.Ref link,
            @Tag(2) List<PartitionTruncation> partitions,
            @Tag(3) Map<UUID, List<Long>> endOffsets)
            implements OfLink {}

    /**
     * Replaces a topic of a reversing link by an empty one with the same name, settings and nodes.
     *
     * @param newTopicId drawn by the proposer
     * @param generations for each partition, the generation of members in which its leader has named the end of its log
     * @param endOffsets those ends; empty below feature level 9, and then only an operator deletes the removed records
     */
    @Tag(91)
    record ReplaceMirrorTopic(
            @Tag(1) Link.Ref link,
            @Tag(2) UUID topicId,
            @Tag(3) UUID newTopicId,
            @Tag(4) List<Long> generations,
            @Tag(5) List<Long> endOffsets)
            implements OfLink {}

    /** Allows the erasure of the records that a reversal has removed from topics, since the link has mirrored them back. */
    @Tag(101)
    record ConfirmMirroredBack(
            @Tag(1) Link.Ref link, @Tag(2) List<UUID> topicIds) implements OfLink {}

    /** Makes a reversing link active, after all its partitions were truncated. */
    @Tag(92)
    record FinishReverse(@Tag(1) Link.Ref link, @Tag(2) long nowMs) implements OfLink {}

    /**
     * Removes the fork offsets of a link that has failed over, after its old source has begun to follow. They must not be used a
     * second time: that cluster may be the primary again by then.
     */
    @Tag(93)
    record ForgetForkOffsets(@Tag(1) Link.Ref link) implements OfLink {}
}
