package io.barnabas.net.link.sync.rules;

import io.barnabas.net.link.report.LinkProblem;
import io.barnabas.net.link.status.rules.LinkStatus;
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
 * @param unverified the partitions that their leader has yet to compare
 */
public record MirrorEnds(
        Map<TopicPartition, Long> verified, Set<TopicPartition> unverified, Set<TopicPartition> diverged) {

    public static final MirrorEnds NONE = new MirrorEnds(Map.of(), Set.of(), Set.of());

    public static MirrorEnds of(LinkStatus link) {
        Set<String> diverged = link.problems().stream()
                .filter(problem -> problem.kind() == LinkProblem.Kind.DIVERGED)
                .flatMap(problem -> problem.partitions().stream())
                .collect(Collectors.toSet());
        MirrorEnds ends = new MirrorEnds(new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (LinkStatus.Topic topic : link.topics()) {
            for (LinkStatus.Partition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                Long end = partition.end();
                if (diverged.contains(id.topic() + ":" + id.partition())) {
                    ends.diverged.add(id);
                } else if (end != null && (end == 0 || partition.sourceEnd() != null)) {
                    // A leader reports the source's end only after it has found its last records there.
                    ends.verified.put(id, end);
                } else if (end != null) {
                    ends.unverified.add(id);
                }
            }
        }
        return ends;
    }
}
