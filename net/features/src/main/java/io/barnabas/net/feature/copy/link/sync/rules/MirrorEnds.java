package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The mirror partitions by whether the source's offsets name the same records here. If they do not, a group that got them would
 * skip records after a failover. A partition without a leader is in none of the components.
 *
 * @param verified the committed ends of the partitions that are empty, or that their leader has compared with the source
 * @param agreedNs for those of them that have records, a time at or after which they last agreed with the source
 * @param unverified the partitions that their leader has yet to compare
 * @param forbidden the partitions that the link's user may not read; they are in one of the other components too
 */
public record MirrorEnds(
        Map<TopicPartition, Long> verified,
        Map<TopicPartition, Long> agreedNs,
        Set<TopicPartition> unverified,
        Set<TopicPartition> diverged,
        Set<TopicPartition> forbidden) {

    public static final MirrorEnds NONE = new MirrorEnds(Map.of(), Map.of(), Set.of(), Set.of(), Set.of());

    /** @param askedNs a time before the leaders made their reports */
    public static MirrorEnds of(LinkStatus link, long askedNs) {
        Set<String> diverged = partitions(link, LinkProblem.Kind.DIVERGED);
        Set<String> forbidden = partitions(link, LinkProblem.Kind.AUTHORIZATION);
        MirrorEnds ends =
                new MirrorEnds(new HashMap<>(), new HashMap<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
        for (LinkStatus.Topic topic : link.topics()) {
            for (LinkStatus.Partition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                if (forbidden.contains(id.topic() + ":" + id.partition())) {
                    ends.forbidden.add(id);
                }
                Long end = partition.end();
                if (diverged.contains(id.topic() + ":" + id.partition())) {
                    ends.diverged.add(id);
                } else if (end != null && (end == 0 || partition.sourceEnd() != null)) {
                    // A leader reports the source's end only after it has found its last records there.
                    ends.verified.put(id, end);
                    Long ageMs = partition.contactAgeMs();
                    if (end > 0 && ageMs != null) {
                        // The age is rounded down.
                        ends.agreedNs.put(
                                id, askedNs - Duration.ofMillis(ageMs + 1).toNanos());
                    }
                } else if (end != null) {
                    ends.unverified.add(id);
                }
            }
        }
        return ends;
    }

    /**
     * Returns the ends of the partitions that are empty, or have agreed with the source after a time. An earlier comparison says
     * nothing about offsets that were read then, since the source may have returned with another log in between.
     */
    public Map<TopicPartition, Long> verifiedAfter(long ns) {
        Map<TopicPartition, Long> ends = new HashMap<>(verified);
        ends.entrySet().removeIf(end -> end.getValue() > 0 && agreedNs.getOrDefault(end.getKey(), ns) - ns <= 0);
        return ends;
    }

    private static Set<String> partitions(LinkStatus link, LinkProblem.Kind kind) {
        return link.problems().stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.partitions().stream())
                .collect(Collectors.toSet());
    }
}
