package io.barnabas.chaos.rules.history;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * An observation of the harness that is not a single operation. Times are milliseconds since the clients were set up. The
 * names of the records and their components are the format of the journal.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface Fact
        permits Write,
                LogContent,
                TableContent,
                Excuse,
                Round,
                Fact.Checkpoint,
                Fact.Checked,
                Fact.Received,
                Fact.Held,
                Fact.EndOffset,
                Fact.Registration,
                Fact.Lookup,
                Fact.Position,
                Fact.LossExpected,
                Fact.MetadataAtRisk,
                Fact.Revocation,
                Fact.Delivery,
                Fact.FinalState,
                Fact.Stored {

    /** The end of a plan or a round, at which the facts since the previous checkpoint are judged. */
    record Checkpoint() implements Fact {}

    /** The result of a check that needs the running cluster or its files. */
    record Checked(
            String promise,
            long checked,
            long broken,
            List<String> violations,
            List<String> undecided,
            List<String> figures)
            implements Fact {}

    /** The numbers of records that a member of a consumer group or a share group has received. */
    record Received(String group, List<Long> numbers) implements Fact {}

    /** A worker of an ordered queue has held a record until it sent its acknowledgement, which the cluster may have confirmed. */
    record Held(
            TopicPartition partition,
            String key,
            long offset,
            long receivedMs,
            long acknowledgedMs,
            boolean isConfirmed)
            implements Fact {}

    /** An answer to a request for the end offset, which may come from a former leader. */
    record EndOffset(TopicPartition partition, int leaderEpoch, long offset, long askedMs) implements Fact {

        /** The time within which an answer arrives. */
        public static final int TIMEOUT_MS = 1_500;
    }

    /** The committed offset of an application that has stopped. */
    record Position(String group, TopicPartition partition, long offset) implements Fact {}

    /** The id that the registry gave to a new schema. */
    record Registration(String schema, int id, long sentMs) implements Fact {}

    /** A complete search for the key of a record, with its result as {@code PARTITION:OFFSET}, or empty. */
    record Lookup(Write write, String found) implements Fact {}

    /** The operator is about to do something that may lose records. */
    record LossExpected(long atMs) implements Fact {}

    /** The operator is about to recover the quorum, put back an old disk, or fail over. */
    record MetadataAtRisk(long atMs) implements Fact {}

    /** The cluster has confirmed that the reader of a topic may no longer read it. */
    record Revocation(String topic, long confirmedMs) implements Fact {}

    /** That reader has received a record, before or after its revocation. */
    record Delivery(String topic, Route route, long sentMs, long receivedMs) implements Fact {

        public enum Route {
            KAFKA,
            HTTP
        }
    }

    /**
     * The state of a healthy cluster whose clients have stopped.
     *
     * @param queues the share group of each topic that has one
     * @param inSync the size of each partition's ISR
     * @param schemas the schemas that the registry has for the ids that it has given
     */
    record FinalState(Map<String, String> queues, Map<TopicPartition, Integer> inSync, Map<Integer, String> schemas)
            implements Fact {}

    /**
     * The keys of the records on the disks, including the files that are set aside.
     *
     * @param counts the number of the primary cluster's disks that have a record at the end
     * @param uploaded the records in the primary cluster's bucket
     * @param elsewhere the records that the other cluster has
     * @param reduced the records of which the operator has removed a copy
     * @param destroyed the records of which the operator has removed every copy that the settings require
     * @param producerIds the producer ids with which each key was stored
     * @param crashesMs the times at which a node was killed
     */
    record Stored(
            Map<String, Integer> counts,
            Set<String> uploaded,
            Set<String> elsewhere,
            Set<String> reduced,
            Set<String> destroyed,
            Map<String, Set<Long>> producerIds,
            List<Long> crashesMs)
            implements Fact {}
}
