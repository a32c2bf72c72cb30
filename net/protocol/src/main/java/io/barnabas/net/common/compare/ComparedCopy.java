package io.barnabas.net.common.compare;

import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.RecordTally;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The cluster that has a copy, as the final comparison reads it: a command through Kafka's clients, a node directly. */
public interface ComparedCopy {

    /** As {@link ClusterReader#topics}. */
    List<TopicPartition> topics(Description into, Collection<String> names);

    /** As {@link ClusterReader#records}. */
    Set<TopicPartition> records(
            Description into, Map<TopicPartition, RecordTally> tallies, RangeReader.Listener progress);

    /** As {@link ClusterReader#positions}. */
    void positions(Description into, Collection<CopiedItem> groups);

    /** Returns the log start offsets. */
    Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions);

    /** Returns the bytes of a partition on its leader; 0 when they are unknown. */
    long size(TopicPartition partition);

    /** Whether a group has members here, which commit their own positions. */
    boolean isInUse(CopiedItem group);

    /** Whether the cluster has a {@code storage.url}, or does not show it to this user. */
    boolean mayHaveStore();
}
