package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Words;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A topic or one of its partitions, written {@code TOPIC} or {@code TOPIC:P}.
 *
 * @param topic the topic's name
 * @param partition the partition's number, empty for all
 */
public record PartitionRef(String topic, OptionalInt partition) {

    /** The order by topic, then by partition number. */
    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /** @throws TypeConversionException when the text has neither form */
    public static PartitionRef parse(String text) {
        int colon = text.lastIndexOf(':');
        // An expression for topics may have colons of its own, as in ^(?:orders|refunds).
        boolean isExpression = text.startsWith("^") && !text.matches(".*:\\d+");
        if (isExpression || (colon < 0 && !text.isEmpty())) {
            return new PartitionRef(text, OptionalInt.empty());
        }
        try {
            int partition = Integer.parseInt(text.substring(colon + 1));
            if (partition < 0 || colon == 0) {
                throw new NumberFormatException();
            }
            return new PartitionRef(text.substring(0, colon), OptionalInt.of(partition));
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is neither TOPIC nor TOPIC:PARTITION");
        }
    }

    /** Returns a partition's name as people write it: {@code orders:0}. */
    public static String name(TopicPartition partition) {
        return partition.topic() + ":" + partition.partition();
    }

    /** Returns the names of the first few partitions, and how many more there are. */
    public static String names(Collection<TopicPartition> partitions) {
        return Words.some(
                partitions.stream().sorted(ORDER).map(PartitionRef::name).toList());
    }

    /** Returns the partition if one is named, and not a whole topic. */
    public Optional<TopicPartition> single() {
        return partition.stream()
                .mapToObj(number -> new TopicPartition(topic, number))
                .findFirst();
    }

    @Override
    public String toString() {
        return single().map(PartitionRef::name).orElse(topic);
    }

    /** Returns the same as {@link #partitions}, but leaves it to the next request to check that a single partition exists. */
    public List<TopicPartition> expand(ClusterClient cluster, Admin admin) {
        return single().map(List::of).orElseGet(() -> partitions(cluster, admin));
    }

    /** Returns the partitions that this refers to, in order. */
    public List<TopicPartition> partitions(ClusterClient cluster, Admin admin) {
        return describe(cluster, admin).stream()
                .map(described -> new TopicPartition(topic, described.partition()))
                .toList();
    }

    /** Returns the leaders and replicas of the partitions that this refers to, in order. */
    public List<TopicPartitionInfo> describe(ClusterClient cluster, Admin admin) {
        List<TopicPartitionInfo> all = cluster.topic(admin, topic).partitions();
        if (partition.isPresent() && partition.getAsInt() >= all.size()) {
            throw new CommandFailedException("topic '" + topic + "' has partitions 0 to " + (all.size() - 1));
        }
        return all.stream()
                .filter(described -> partition.isEmpty() || partition.getAsInt() == described.partition())
                .sorted(Comparator.comparingInt(TopicPartitionInfo::partition))
                .toList();
    }

    /** Parses a topic or partition from a command line. */
    public static final class Converter implements ITypeConverter<PartitionRef> {
        @Override
        public PartitionRef convert(String text) {
            return parse(text);
        }
    }
}
