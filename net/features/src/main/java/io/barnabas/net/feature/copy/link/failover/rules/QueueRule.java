package io.barnabas.net.feature.copy.link.failover.rules;

import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Finds the partitions in which a share group may not continue after a drain as it would have at the source. */
public final class QueueRule {

    private QueueRule() {}

    /** Returns the partitions with records in which a group has no position, although it reads their topic. */
    public static List<String> withoutPosition(
            Set<TopicPartition> read, Set<TopicPartition> positioned, Map<TopicPartition, Long> ends) {
        Set<String> topics = read.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return ends.entrySet().stream()
                .filter(end -> end.getValue() > 0)
                .map(Map.Entry::getKey)
                .filter(id -> topics.contains(id.topic()) && !positioned.contains(id))
                .map(id -> id.topic() + ":" + id.partition())
                .sorted()
                .toList();
    }

    /** Returns the source's progress where it differs from this cluster's only beyond the start offset. */
    public static List<ShareProgress> toCopy(
            List<ShareProgress> source, List<ShareProgress> here, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, ShareProgress> own =
                here.stream().collect(Collectors.toMap(QueueRule::partition, one -> one));
        List<ShareProgress> changed = new ArrayList<>();
        for (ShareProgress theirs : source) {
            ShareProgress ours = own.get(partition(theirs));
            Long end = ends.get(partition(theirs));
            if (end != null
                    && ours != null
                    && ours.startOffset() == theirs.startOffset()
                    && !ours.equals(theirs.upTo(end))) {
                changed.add(theirs.upTo(end));
            }
        }
        return changed;
    }

    /** Returns the partitions that begin here after the first record that a group would get at the source. */
    public static List<String> withoutRecords(Map<TopicPartition, Long> needed, Map<TopicPartition, Long> starts) {
        return needed.entrySet().stream()
                .filter(first -> first.getValue() < starts.getOrDefault(first.getKey(), 0L))
                .map(first -> first.getKey().topic() + ":" + first.getKey().partition())
                .sorted()
                .toList();
    }

    /** Whether a group has finished fewer records of some mirrored partition here than at the source. */
    public static boolean isBehind(
            List<ShareProgress> source, List<ShareProgress> here, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> finished =
                here.stream().collect(Collectors.toMap(QueueRule::partition, ShareProgress::finished));
        return source.stream()
                .anyMatch(theirs ->
                        theirs.upTo(ends.getOrDefault(partition(theirs), 0L)).finished()
                                > finished.getOrDefault(partition(theirs), 0L));
    }

    public static TopicPartition partition(ShareProgress progress) {
        return new TopicPartition(progress.topic(), progress.partition());
    }
}
