package io.barnabas.net.feature.copy.link.reverse.rules;

import io.barnabas.log.TruncationPoint;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The steps that a {@link ReverseMachine} can take. Any step may fail, with or without an effect, and its effect may come after
 * another node has taken over.
 */
public interface ReverseSteps {

    /** Asks the leader where the log ends, and where it can be truncated at or below an offset. */
    TruncationPoint truncationPoint(TopicPartition partition, long offset) throws IOException;

    /** Has the coordinators abort the open transactions that have written to the closed topics. */
    void abortTransactions() throws IOException;

    /** Returns the partition on this cluster. */
    Log old(TopicPartition partition);

    /** Returns the partition on the new primary. */
    Log primary(TopicPartition partition);

    /** Returns the partition of the lost topic, if it exists. */
    Optional<Log> lost(TopicPartition partition);

    /** Asks the metadata quorum for the generation of a partition. Fails if the link has changed. */
    long generation(TopicPartition partition) throws IOException;

    /**
     * Appends records to the lost topic, which is created if necessary. They are stored at their offsets or not at all. A return
     * does not prove that they were stored, since other records at those offsets look like a duplicate.
     */
    void appendLost(TopicPartition partition, List<LogRecord> records) throws IOException;

    /** Lowers the offsets of groups and queues that are above these. */
    void lowerOffsets(Map<TopicPartition, Long> ends) throws IOException;

    /**
     * Proposes the truncation. It has no effect on a partition whose generation has changed, nor after the link has.
     *
     * @param points of all partitions of the link
     */
    void truncate(Map<TopicPartition, TruncationPoint.Found> points) throws IOException;

    /** Makes the link active, unless it has changed. */
    void follow() throws IOException;

    /** Does the same work for each partition, in any order or at the same time. */
    <T> Map<TopicPartition, T> forEach(Collection<TopicPartition> partitions, Work<T> work) throws IOException;

    /** The work for one partition. */
    @FunctionalInterface
    interface Work<T> {
        T on(TopicPartition partition) throws IOException;
    }
}
