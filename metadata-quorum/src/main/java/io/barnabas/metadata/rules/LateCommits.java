package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/** Follows the commands of the metadata log, to find the offsets that were committed after a time, and those they replaced. */
final class LateCommits {

    private record Place(UUID topicId, String topic, int partition) {}

    private record Transaction(String group, long producerId) {}

    /** @param safe the last commit in time, or a lower one that followed it */
    private record Commits(Optional<CommittedOffset> safe, CommittedOffset latest) {}

    /** See {@link OffsetRewind}. */
    record Undone(List<OffsetRewind.Change> changes, SortedSet<String> unknownGroups) {}

    private final long safeMs;
    private final CommitClock clock = new CommitClock();
    private final Map<String, Map<Place, Commits>> groups = new HashMap<>();
    private final Map<Transaction, List<CommittedOffset>> pending = new HashMap<>();

    /** The topics of each queue. Acknowledgements carry no time, so it is unknown which of them are late. */
    private final Map<String, Set<String>> queues = new HashMap<>();

    /** @param safeMs the last time of the {@link CommitClock} at which a commit is in time */
    LateCommits(long safeMs) {
        this.safeMs = safeMs;
    }

    void add(MetadataCommand command) {
        clock.advance(command);
        if (command instanceof MetadataCommand.AppendGroupRecords append) {
            for (MetadataCommand.ShardRecords shard : append.shards()) {
                shard.records().forEach(this::add);
                shard.transactions().forEach(this::add);
            }
        }
    }

    private void add(GroupRecord record) {
        switch (record) {
            case CommittedOffset offset -> commit(offset);
            case GroupRecord.OffsetRemoved(String group, String topic, int partition) ->
                of(group).keySet().removeIf(place -> place.topic().equals(topic) && place.partition() == partition);
            case GroupRecord.GroupRemoved(String group) -> {
                groups.remove(group);
                queues.remove(group);
            }
            case GroupRecord.ShareWrite progress ->
                queues.computeIfAbsent(progress.group(), _ -> new TreeSet<>()).add(progress.topic());
            default -> {}
        }
    }

    private void add(TransactionRecord record) {
        if (record instanceof TransactionRecord.OffsetPending sent) {
            pending.computeIfAbsent(new Transaction(sent.offset().group(), sent.producerId()), _ -> new ArrayList<>())
                    .add(sent.offset());
        } else if (record instanceof TransactionRecord.OffsetsDecided decided) {
            List<CommittedOffset> offsets = pending.remove(new Transaction(decided.group(), decided.producerId()));
            if (offsets != null && decided.committed()) {
                offsets.forEach(this::commit);
            }
        }
    }

    private Map<Place, Commits> of(String group) {
        return groups.computeIfAbsent(group, _ -> new HashMap<>());
    }

    private void commit(CommittedOffset offset) {
        of(offset.group()).compute(new Place(offset.topicId(), offset.topic(), offset.partition()), (_, before) -> {
            if (clock.nowMs() <= safeMs) {
                return new Commits(Optional.of(offset), offset);
            }
            Optional<CommittedOffset> safe = before == null ? Optional.empty() : before.safe();
            return new Commits(safe.map(known -> offset.offset() < known.offset() ? offset : known), offset);
        });
    }

    /**
     * Returns the offsets that replace the late commits.
     *
     * @param isAffected whether the offsets on a topic with this name are undone
     * @param exists whether a topic with this id still exists
     * @param isWhole whether all commands since the cluster's first one were added, so that a group without a commit in time had
     *     no offset
     */
    Undone undo(Predicate<String> isAffected, Predicate<UUID> exists, boolean isWhole) {
        Undone undone = new Undone(new ArrayList<>(), new TreeSet<>());
        groups.forEach((group, places) -> places.forEach((place, commits) -> {
            CommittedOffset latest = commits.latest();
            long offset = commits.safe().map(CommittedOffset::offset).orElse(0L);
            if (offset >= latest.offset() || !isAffected.test(place.topic()) || !exists.test(place.topicId())) {
                return;
            }
            if (commits.safe().isEmpty() && !isWhole) {
                undone.unknownGroups().add(group);
            } else {
                String metadata = commits.safe().map(CommittedOffset::metadata).orElse("");
                undone.changes().add(new OffsetRewind.Change(latest.offset(), latest.movedTo(offset, metadata)));
            }
        }));
        queues.forEach((group, topics) -> {
            if (topics.stream().anyMatch(isAffected)) {
                undone.unknownGroups().add(group);
            }
        });
        return undone;
    }
}
