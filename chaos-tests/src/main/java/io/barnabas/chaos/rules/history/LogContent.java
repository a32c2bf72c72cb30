package io.barnabas.chaos.rules.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that a new consumer has read from the beginning of some topics, under the names of the original topics.
 *
 * @param isCommitted whether the consumer read only committed records
 * @param ends the offsets below which a copy must have the records of the primary
 */
public record LogContent(
        Role role, boolean isCommitted, Map<TopicPartition, Records> partitions, Map<TopicPartition, Long> ends)
        implements Fact {

    public enum Role {
        PRIMARY("the primary"),
        /** A cluster whose link is current. */
        STANDBY("the standby"),
        RESTORED("a restored topic"),
        /** The topics {@code lost.TOPIC}, which a reverse writes. */
        SAVED("the topics of lost records");

        private final String text;

        Role(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /**
     * One record.
     *
     * @param number its {@link Write#number}; 0 if nobody has sent it; the negative number of the input for the output of
     *     an application
     */
    public record Entry(TopicPartition partition, long offset, long number, long timestamp) {}

    public static LogContent of(
            Role role, boolean isCommitted, Collection<Entry> entries, Map<TopicPartition, Long> ends) {
        return new LogContent(
                role,
                isCommitted,
                entries.stream()
                        .collect(Collectors.groupingBy(
                                Entry::partition,
                                Collectors.collectingAndThen(Collectors.toList(), LogContent::records))),
                ends);
    }

    /** Returns entries of one partition in the order of their offsets. */
    public static Records records(List<Entry> entries) {
        List<Entry> sorted =
                entries.stream().sorted(Comparator.comparingLong(Entry::offset)).toList();
        return new Records(
                sorted.stream().mapToLong(Entry::offset).toArray(),
                sorted.stream().mapToLong(Entry::number).toArray(),
                sorted.stream().mapToLong(Entry::timestamp).toArray());
    }

    public Stream<Entry> entries(TopicPartition partition) {
        Records records = partitions.getOrDefault(partition, Records.NONE);
        return IntStream.range(0, records.size())
                .mapToObj(i -> new Entry(partition, records.offset(i), records.value(i), records.timestamp(i)));
    }

    public Stream<Entry> entries() {
        return partitions.keySet().stream().flatMap(this::entries);
    }

    public Map<Long, List<Entry>> byNumber() {
        return entries().collect(Collectors.groupingBy(Entry::number));
    }
}
