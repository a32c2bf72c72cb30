package io.barnabas.net.admin.message.link;

import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A position in the metadata log of a link's source. The index of a source that starts from old disks soon passes the one that the
 * link remembers. But its nodes have then registered at indexes at which the link has seen no such registration.
 *
 * @param registrations by the Raft index of each node's registration, a hash of its random incarnation
 */
public record SourcePosition(long index, Map<Long, Integer> registrations) {

    public static SourcePosition of(MetadataImage image) {
        return new SourcePosition(
                image.index(),
                image.nodes().values().stream()
                        .collect(Collectors.toMap(
                                NodeInfo::epoch, node -> node.incarnation().hashCode(), Integer::sum)));
    }

    /** Whether the source has lost changes since an earlier position. A recovery skips indexes, and has its own confirmation. */
    public boolean isRevertedFrom(SourcePosition earlier) {
        boolean isRecovered = index - earlier.index > QuorumRecoveryRules.SKIPPED_INDEXES / 2;
        return index < earlier.index
                || (!isRecovered
                        && registrations.entrySet().stream()
                                .anyMatch(one -> one.getKey() <= earlier.index
                                        && !one.getValue().equals(earlier.registrations.get(one.getKey()))));
    }

    /** Returns the stored form, such as {@code 90,7=-1234}. */
    public String text() {
        return index
                + new TreeMap<>(registrations)
                        .entrySet().stream()
                                .map(one -> "," + one.getKey() + "=" + one.getValue())
                                .collect(Collectors.joining());
    }

    public static SourcePosition parse(String text) {
        String[] numbers = text.split("[,=]", -1);
        Map<Long, Integer> registrations = new HashMap<>();
        for (int i = 1; i < numbers.length; i += 2) {
            registrations.put(Long.valueOf(numbers[i]), Integer.valueOf(numbers[i + 1]));
        }
        return new SourcePosition(Long.parseLong(numbers[0]), registrations);
    }
}
