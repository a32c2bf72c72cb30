package io.barnabas.metadata;

import io.barnabas.metadata.rules.MetadataCommand.QuotaChange;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.codec.Surrogate;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.group.ProgressChanges;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.TieredLogState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.Truncation;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRecord.OffsetPending;
import io.barnabas.metadata.rules.transaction.TransactionRecord.PartitionsAdded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** The forms in which records are stored and sent whose components are not the fields. */
final class StoredForms {

    /** All of them. */
    static final List<Surrogate<?, ?>> ALL = List.of(
            new Surrogate<>(TopicInfo.class, Topic.class, Topic::of, Topic::info),
            new Surrogate<>(OwnerRecord.class, Renewal.class, Renewal::of, Renewal::owner),
            new Surrogate<>(AccessRule.class, Rule.class, Rule::of, Rule::rule),
            new Surrogate<>(QuotaChange.class, Quota.class, Quota::of, Quota::change),
            new Surrogate<>(CommittedOffset.class, Commit.class, Commit::of, Commit::offset),
            new Surrogate<>(ShareProgress.class, Progress.class, Progress::of, Progress::progress),
            new Surrogate<>(OffsetPending.class, Pending.class, Pending::of, Pending::offset),
            new Surrogate<>(PartitionsAdded.class, Partitions.class, Partitions::of, Partitions::added));

    private StoredForms() {}

    /** A topic; the place of a partition in the list is its number. */
    record Topic(
            @Tag(1) UUID id,
            @Tag(2) String name,
            @Tag(3) List<Partition> partitions,
            @Tag(4) Map<String, String> configs) {

        static Topic of(TopicInfo topic) {
            return new Topic(
                    topic.id(),
                    topic.name(),
                    topic.partitions().stream().map(Partition::of).toList(),
                    topic.configs());
        }

        TopicInfo info() {
            List<PartitionInfo> infos = new ArrayList<>(partitions.size());
            for (Partition partition : partitions) {
                infos.add(partition.info(infos.size()));
            }
            return new TopicInfo(id, name, infos, configs);
        }
    }

    record Partition(
            @Tag(1) List<Integer> replicas,
            @Tag(2) int leader,
            @Tag(3) int leaderEpoch,
            @Tag(4) Optional<PartitionInfo.Reassignment> reassignment,
            @Tag(5) Optional<PartitionInfo.Recovery> recovery,
            @Tag(6) PartitionMembers members,
            @Tag(7) Optional<TieredLogState> tiered,
            @Tag(8) List<Truncation> truncations) {

        static Partition of(PartitionInfo partition) {
            return new Partition(
                    partition.replicas(),
                    partition.leader(),
                    partition.leaderEpoch(),
                    partition.reassignment(),
                    partition.recovery(),
                    partition.members(),
                    partition.tiered(),
                    partition.truncations());
        }

        PartitionInfo info(int number) {
            return new PartitionInfo(
                    number, replicas, leader, leaderEpoch, members, reassignment, recovery, tiered, truncations);
        }
    }

    record Renewal(
            @Tag(1) long counter,
            @Tag(2) String token,
            @Tag(3) long renewedMs,
            @Tag(4) long periodMs,
            @Tag(5) String nodes,
            @Tag(6) long index,
            @Tag(7) List<Long> undoPeriods,
            @Tag(8) Optional<OwnerRecord.Descent> descent) {

        static Renewal of(OwnerRecord owner) {
            return new Renewal(
                    owner.counter(),
                    owner.token(),
                    owner.renewedMs(),
                    owner.periodMs(),
                    owner.nodes(),
                    owner.index(),
                    owner.undoPeriods(),
                    Optional.ofNullable(owner.descent()));
        }

        OwnerRecord owner() {
            return new OwnerRecord(
                    counter, token, renewedMs, periodMs, nodes, index, undoPeriods, descent.orElse(null));
        }
    }

    record Rule(
            @Tag(1) ResourceKind kind,
            @Tag(2) boolean prefixed,
            @Tag(3) String name,
            @Tag(4) String principal,
            @Tag(5) String host,
            @Tag(6) Operation operation,
            @Tag(7) boolean allows) {

        static Rule of(AccessRule rule) {
            ResourcePattern pattern = rule.pattern();
            return new Rule(
                    pattern.kind(),
                    pattern.prefixed(),
                    pattern.name(),
                    rule.principal(),
                    rule.host(),
                    rule.operation(),
                    rule.allows());
        }

        AccessRule rule() {
            return new AccessRule(new ResourcePattern(kind, prefixed, name), principal, host, operation, allows);
        }
    }

    record Quota(
            @Tag(1) Map<String, Optional<String>> entity,
            @Tag(2) String key,
            @Tag(3) Optional<Double> value) {

        static Quota of(QuotaChange change) {
            return new Quota(change.entity().parts(), change.key(), change.value());
        }

        QuotaChange change() {
            return new QuotaChange(new QuotaEntity(entity), key, value);
        }
    }

    /** A committed offset without its place; also the value that the group store keeps under it. */
    record OffsetValue(
            @Tag(1) UUID topicId,
            @Tag(2) long offset,
            @Tag(value = 3, form = Tag.Form.ZIGZAG) int leaderEpoch,
            @Tag(4) String metadata,
            @Tag(5) long committedMs,
            @Tag(6) Optional<Long> expiresMs) {

        static OffsetValue of(CommittedOffset offset) {
            return new OffsetValue(
                    offset.topicId(),
                    offset.offset(),
                    offset.leaderEpoch(),
                    offset.metadata(),
                    offset.committedMs(),
                    offset.expiresMs());
        }

        CommittedOffset at(String group, String topic, int partition) {
            return new CommittedOffset(
                    group, topicId, topic, partition, offset, leaderEpoch, metadata, committedMs, expiresMs);
        }
    }

    /** A committed offset within a group. */
    record OffsetOfPartition(
            @Tag(1) String topic,
            @Tag(2) int partition,
            @Tag(3) OffsetValue value) {

        static OffsetOfPartition of(CommittedOffset offset) {
            return new OffsetOfPartition(offset.topic(), offset.partition(), OffsetValue.of(offset));
        }

        CommittedOffset in(String group) {
            return value.at(group, topic, partition);
        }
    }

    @Tag(8)
    record Commit(String group, OffsetOfPartition committed) {

        static Commit of(CommittedOffset offset) {
            return new Commit(offset.group(), OffsetOfPartition.of(offset));
        }

        CommittedOffset offset() {
            return committed.in(group);
        }
    }

    @Tag(5)
    record Pending(
            String transactionalId,
            @Tag(1) long producerId,
            @Tag(2) String group,
            @Tag(3) OffsetOfPartition pending) {

        static Pending of(OffsetPending record) {
            return new Pending(
                    record.transactionalId(),
                    record.producerId(),
                    record.offset().group(),
                    OffsetOfPartition.of(record.offset()));
        }

        OffsetPending offset() {
            return new OffsetPending(transactionalId, producerId, pending.in(group));
        }
    }

    /**
     * The progress of a share group without its place; also the value that the group store keeps under it.
     *
     * @param deliveries negative, less one, for a run that is done
     * @param changes later changes. The store appends a value with only these, and protobuf reads the two values as one.
     */
    record ProgressValue(
            @Tag(1) long startOffset,
            @Tag(2) List<Long> lengths,
            @Tag(value = 3, form = Tag.Form.ZIGZAG) List<Integer> deliveries,
            @Tag(4) List<GroupRecord.ChangedRun> changes) {

        static ProgressValue of(GroupRecord.ShareChanges changes) {
            return new ProgressValue(0, List.of(), List.of(), changes.runs());
        }

        static ProgressValue of(ShareProgress progress) {
            return new ProgressValue(
                    progress.startOffset(),
                    progress.runs().stream().map(ShareRun::length).toList(),
                    progress.runs().stream()
                            .map(run -> run.done() ? ~run.deliveries() : run.deliveries())
                            .toList(),
                    List.of());
        }

        ShareProgress at(String group, String topic, int partition) {
            List<ShareRun> runs = new ArrayList<>(lengths.size());
            for (int i = 0; i < lengths.size(); i++) {
                int written = deliveries.get(i);
                runs.add(ShareRun.of(lengths.get(i), written < 0 ? ~written : written, written < 0));
            }
            return ProgressChanges.apply(new ShareProgress(group, topic, partition, startOffset, runs), changes);
        }
    }

    @Tag(19)
    record Progress(
            String group,
            @Tag(1) String topic,
            @Tag(2) int partition,
            @Tag(3) ProgressValue value) {

        static Progress of(ShareProgress progress) {
            return new Progress(progress.group(), progress.topic(), progress.partition(), ProgressValue.of(progress));
        }

        ShareProgress progress() {
            return value.at(group, topic, partition);
        }
    }

    @Tag(3)
    record Partitions(String transactionalId, @Tag(1) Map<UUID, Set<Integer>> topics) {

        static Partitions of(PartitionsAdded added) {
            Map<UUID, Set<Integer>> topics = new TreeMap<>();
            added.partitions()
                    .forEach(one -> topics.computeIfAbsent(one.topicId(), id -> new TreeSet<>())
                            .add(one.partition()));
            return new Partitions(added.transactionalId(), topics);
        }

        PartitionsAdded added() {
            Set<TransactionPartition> partitions = new HashSet<>();
            topics.forEach((topic, numbers) ->
                    numbers.forEach(number -> partitions.add(new TransactionPartition(topic, number))));
            return new PartitionsAdded(transactionalId, Set.copyOf(partitions));
        }
    }
}
