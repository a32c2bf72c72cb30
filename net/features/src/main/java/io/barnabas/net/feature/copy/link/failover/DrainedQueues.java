package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.failover.rules.QueueRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Completes the state of share groups at the end of a drain. Until then a link mirrors only their start offsets. */
record DrainedQueues(MetadataQuorum quorum, SourceTopics source, ComparedStandby standby, DrainSession session) {

    private static final int PARTITIONS_AT_ONCE = 20;

    /** Copies which records are finished, and how often the others were delivered. Adds what it cannot ensure to the lists. */
    void copy(Map<TopicPartition, Long> ends, List<String> losses, List<String> notes) {
        forEachQueue((queue, starts) -> {
            skipped(queue, starts.keySet(), starts.keySet(), ends).ifPresent(losses::add);
            expired(queue, starts, ends).ifPresent(losses::add);
            if (hasBacklog(starts, ends)
                    && !(canTake(queue) && read(queue, starts, ends, theirs -> copyProgress(queue, theirs, ends)))) {
                notes.add(repeats(queue));
            }
        });
    }

    /** Adds what {@link #copy} would add now, and changes nothing. */
    void rehearse(Map<TopicPartition, Long> ends, List<String> losses, List<String> notes) {
        forEachQueue((queue, starts) -> {
            skipped(queue, starts.keySet(), starts.keySet(), ends).ifPresent(losses::add);
            expired(queue, starts, ends).ifPresent(losses::add);
            if (hasBacklog(starts, ends) && !(canTake(queue) && read(queue, starts, ends, _ -> {}))) {
                notes.add(repeats(queue));
            }
        });
    }

    /** Compares both clusters after a failover, which may have interrupted a drain. Changes nothing, since the groups may run here. */
    void review(Map<TopicPartition, Long> ends, List<String> losses, List<String> notes) {
        forEachQueue((queue, starts) -> {
            List<ShareProgress> here = quorum.groupRecords().progress(queue.name());
            // A position that only this cluster has may lie behind skipped records.
            Set<TopicPartition> inBoth = here.stream()
                    .map(QueueRule::partition)
                    .filter(starts::containsKey)
                    .collect(Collectors.toSet());
            skipped(queue, starts.keySet(), inBoth, ends).ifPresent(losses::add);
            expired(queue, starts, ends).ifPresent(losses::add);
            AtomicBoolean isBehind = new AtomicBoolean();
            boolean isShown = read(
                    queue,
                    starts,
                    ends,
                    theirs -> isBehind.compareAndSet(false, QueueRule.isBehind(theirs, here, ends)));
            if (isShown ? isBehind.get() : hasBacklog(starts, ends)) {
                notes.add(repeats(queue));
            }
        });
    }

    private void forEachQueue(BiConsumer<CopiedItem, Map<TopicPartition, GroupPosition>> action) {
        ClusterReader reader = source.reader();
        List<CopiedItem> queues = reader.groups().stream()
                .filter(group -> group.kind() == CopiedItem.Kind.SHARE_GROUP)
                .toList();
        reader.committed(queues).forEach((queue, starts) -> {
            session.check();
            action.accept(queue, starts);
        });
    }

    private static Optional<String> skipped(
            CopiedItem queue,
            Set<TopicPartition> read,
            Set<TopicPartition> positioned,
            Map<TopicPartition, Long> ends) {
        return Optional.of(QueueRule.withoutPosition(read, positioned, ends))
                .filter(unknown -> !unknown.isEmpty())
                .map(
                        unknown -> "Share group " + queue.name() + " has no position in " + Words.some(unknown)
                                + ", and may skip the records there. Set one with 'barnabas group reset-offsets' before its consumers start.");
    }

    /** The comparison accepts a later start offset if retention explains it, but a queue may still need those records. */
    private Optional<String> expired(
            CopiedItem queue, Map<TopicPartition, GroupPosition> starts, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> needed = new HashMap<>();
        starts.forEach((id, start) -> {
            if (start.offset() < ends.getOrDefault(id, 0L)) {
                needed.put(id, start.offset());
            }
        });
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        ClusterReader reader = source.reader();
        Map<TopicPartition, Long> here = standby.starts(needed.keySet());
        reader.cluster()
                .offsets(reader.admin(), needed.keySet(), OffsetSpec.earliest())
                .forEach((id, start) -> needed.merge(id, start, Math::max));
        return Optional.of(QueueRule.withoutRecords(needed, here))
                .filter(lacking -> !lacking.isEmpty())
                .map(lacking -> "Share group " + queue.name()
                        + " has unfinished records that only the source still has, in " + Words.some(lacking) + ".");
    }

    private static String repeats(CopiedItem queue) {
        return "Not all progress of share group " + queue.name()
                + " can be copied, so records that it has finished at the source may be delivered again.";
    }

    private static boolean hasBacklog(Map<TopicPartition, GroupPosition> starts, Map<TopicPartition, Long> ends) {
        return starts.entrySet().stream()
                .anyMatch(start -> start.getValue().offset() < ends.getOrDefault(start.getKey(), 0L));
    }

    private boolean canTake(CopiedItem queue) {
        return !standby.isInUse(queue);
    }

    /** Reads the source's progress in the mirrored partitions, and returns whether it shows any. */
    private boolean read(
            CopiedItem queue,
            Map<TopicPartition, GroupPosition> starts,
            Map<TopicPartition, Long> ends,
            Consumer<List<ShareProgress>> reader) {
        return source.readProgress(
                queue.name(), starts.keySet().stream().filter(ends::containsKey).toList(), page -> {
                    session.check();
                    reader.accept(page);
                });
    }

    private List<ShareProgress> differing(List<ShareProgress> theirs, Map<TopicPartition, Long> ends) {
        List<ShareProgress> here = theirs.stream()
                .flatMap(one -> quorum.groupRecords().progress(one.group(), one.topic(), one.partition()).stream())
                .toList();
        return QueueRule.toCopy(theirs, here, ends);
    }

    private void copyProgress(CopiedItem queue, List<ShareProgress> theirs, Map<TopicPartition, Long> ends) {
        int shard = GroupShards.of(queue.name());
        for (List<ShareProgress> some : differing(theirs, ends).stream()
                .gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE))
                .toList()) {
            var records = new MetadataCommand.ShardRecords(
                    shard, quorum.image().coordinators().get(shard).epoch(), List.copyOf(some));
            new LinkCalls(quorum).propose(new MetadataCommand.AppendGroupRecords(List.of(records)));
        }
        if (!differing(theirs, ends).isEmpty()) {
            throw AdminException.unavailable("the progress of share group " + queue.name() + " was not stored");
        }
    }
}
