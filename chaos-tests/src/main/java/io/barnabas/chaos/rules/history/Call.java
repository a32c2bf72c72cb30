package io.barnabas.chaos.rules.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to the cluster. A topic whose records are sent and polled must not be created again during the
 * run: its offsets would restart, and its records would appear to be lost.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "do")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Call.Send.class, name = "send"),
    @JsonSubTypes.Type(value = Call.Poll.class, name = "poll"),
    @JsonSubTypes.Type(value = Call.Commit.class, name = "commit"),
    @JsonSubTypes.Type(value = Call.Committed.class, name = "committed"),
    @JsonSubTypes.Type(value = Call.ListOffsets.class, name = "offsets"),
    @JsonSubTypes.Type(value = Call.EndTransaction.class, name = "end"),
    @JsonSubTypes.Type(value = Call.PollCommitted.class, name = "poll-committed"),
    @JsonSubTypes.Type(value = Call.Take.class, name = "take"),
    @JsonSubTypes.Type(value = Call.Finish.class, name = "finish"),
    @JsonSubTypes.Type(value = Call.Schedule.class, name = "schedule"),
    @JsonSubTypes.Type(value = Call.Cancel.class, name = "cancel"),
    @JsonSubTypes.Type(value = Call.Receive.class, name = "receive"),
    @JsonSubTypes.Type(value = Call.RegisterWrite.class, name = "write"),
    @JsonSubTypes.Type(value = Call.RegisterRead.class, name = "read"),
    @JsonSubTypes.Type(value = Call.CreateTopic.class, name = "create"),
    @JsonSubTypes.Type(value = Call.DeleteTopic.class, name = "delete"),
    @JsonSubTypes.Type(value = Call.SetConfig.class, name = "config"),
    @JsonSubTypes.Type(value = Call.Describe.class, name = "describe"),
    @JsonSubTypes.Type(value = Call.Health.class, name = "health"),
    @JsonSubTypes.Type(value = Call.Probe.class, name = "probe"),
    @JsonSubTypes.Type(value = Call.Leaders.class, name = "leaders")
})
public sealed interface Call {

    /** Returns the type of the response when this call succeeds. */
    Class<? extends Answer> answer();

    /** The acknowledgement that a producer waits for. */
    enum Acks {
        NONE,
        LEADER,
        ALL
    }

    /** The origin of a poll's position. */
    enum Reading {
        /** The end of this client's previous poll of the partition. */
        FOLLOWING,
        /** A position that the harness chose: for the first poll, a seek, or a new assignment. */
        SOUGHT,
        /**
         * A part of the final reading of the whole partition, after all faults are healed and all sends have ended.
         * Each final reader is a separate client. Its first poll may begin anywhere, and each later one continues the
         * previous one.
         */
        FINAL
    }

    /**
     * Sends one record.
     *
     * @param session the producer instance; a new session begins when the producer is created again
     * @param sequence grows with each send of the session to the partition, in the order of the calls
     * @param value a 64-bit fingerprint of the record's key and value, unique within a run
     * @param key the record's key, or {@link #NO_KEY}; it matters only for compaction. Compaction may also remove
     *     a tombstone, so only a {@link Write} can be one.
     * @param idempotent whether the producer guarantees no duplicates and no reordering
     */
    record Send(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("session") long session,
            @JsonProperty("seq") long sequence,
            @JsonProperty("v") long value,
            @JsonProperty("key") long key,
            @JsonProperty("acks") Acks acks,
            @JsonProperty("idem") boolean idempotent)
            implements Call {

        /** The key of a record that has none. */
        public static final long NO_KEY = -1;

        @Override
        public Class<Answer.Sent> answer() {
            return Answer.Sent.class;
        }
    }

    /**
     * Reads from one partition.
     *
     * @param position the offset that the client asks for
     */
    record Poll(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("at") long position,
            @JsonProperty("reading") Reading reading)
            implements Call {

        @Override
        public Class<Answer.Polled> answer() {
            return Answer.Polled.class;
        }
    }

    /** Stores a group's position. */
    record Commit(
            @JsonProperty("group") String group,
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("offset") long offset)
            implements Call {

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /** Reads a group's position. */
    record Committed(
            @JsonProperty("group") String group,
            @JsonProperty("p") TopicPartition partition) implements Call {

        @Override
        public Class<Answer.CommittedOffset> answer() {
            return Answer.CommittedOffset.class;
        }
    }

    /**
     * Requests one offset of a partition, as Kafka's ListOffsets does.
     *
     * @param timestamp a record's timestamp in milliseconds, {@link #EARLIEST} or {@link #LATEST}
     */
    record ListOffsets(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("ts") long timestamp) implements Call {

        public static final long LATEST = -1;
        public static final long EARLIEST = -2;

        @Override
        public Class<Answer.FoundOffset> answer() {
            return Answer.FoundOffset.class;
        }
    }

    /**
     * Ends a transaction whose records were sent before.
     *
     * @param id the transactional id, which other producers may use before and after this one
     * @param commits whether a commit is requested. Otherwise the transaction is aborted, abandoned by its client, or
     *     fenced by another producer, and none of its records may ever be read as committed.
     * @param values the values of its records; none if only its input is known
     * @param consumed the offsets that it commits as consumed
     */
    record EndTransaction(
            @JsonProperty("id") String id,
            @JsonProperty("commits") boolean commits,
            @JsonProperty("v") List<Long> values,
            @JsonProperty("consumed") List<Consumed> consumed)
            implements Call {

        /** The offsets [from, to) of one partition that a group has consumed. */
        public record Consumed(
                @JsonProperty("group") String group,
                @JsonProperty("p") TopicPartition partition,
                @JsonProperty("from") long from,
                @JsonProperty("to") long to) {}

        public EndTransaction {
            values = List.copyOf(values);
            consumed = List.copyOf(consumed);
        }

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /**
     * Reads committed records from a partition whose records are all sent in transactions.
     *
     * @param position the offset that the client asks for
     * @param isLast whether it is a part of the final reading; see {@link Reading#FINAL}
     */
    record PollCommitted(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("at") long position,
            @JsonProperty("last") boolean isLast)
            implements Call {

        @Override
        public Class<Answer.Polled> answer() {
            return Answer.Polled.class;
        }
    }

    /** Fetches records from a partition as a member of a share group. */
    record Take(
            @JsonProperty("group") String group,
            @JsonProperty("p") TopicPartition partition) implements Call {

        @Override
        public Class<Answer.Taken> answer() {
            return Answer.Taken.class;
        }
    }

    /**
     * Acknowledges records that the same client fetched last.
     *
     * @param accepts whether they are accepted; otherwise they are released, to be delivered again
     */
    record Finish(
            @JsonProperty("group") String group,
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("o") List<Long> offsets,
            @JsonProperty("accepts") boolean accepts)
            implements Call {

        public Finish {
            offsets = List.copyOf(offsets);
        }

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /**
     * Schedules a record for delayed delivery. In a transaction the call ends with the transaction, and fails if that is aborted.
     * All calls for one key come from one producer.
     *
     * @param partition the partition of the key, to which the record must be delivered
     * @param value unique within the topic
     * @param dueMs the earliest time of delivery, in milliseconds since 1970
     * @param replaces whether it also cancels the waiting records of the key
     */
    record Schedule(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("key") long key,
            @JsonProperty("v") long value,
            @JsonProperty("due") long dueMs,
            @JsonProperty("replaces") boolean replaces)
            implements Call {
        @Override
        public Class<Answer.Scheduled> answer() {
            return Answer.Scheduled.class;
        }
    }

    /** Cancels the waiting records of a key. In a transaction it ends as {@link Schedule} does. */
    record Cancel(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("key") long key) implements Call {
        @Override
        public Class<Answer.Scheduled> answer() {
            return Answer.Scheduled.class;
        }
    }

    /**
     * Reads delivered records, with {@code read_uncommitted}.
     *
     * @param isLast whether it is the final reading of the whole partition, after all records were due
     */
    record Receive(
            @JsonProperty("p") TopicPartition partition,
            @JsonProperty("last") boolean isLast) implements Call {
        @Override
        public Class<Answer.Received> answer() {
            return Answer.Received.class;
        }
    }

    /**
     * Writes a register, which is a key on a compacted topic.
     *
     * @param value a value that is unique within the run, or {@link #ABSENT} to delete the key
     */
    record RegisterWrite(
            @JsonProperty("register") String register,
            @JsonProperty("v") long value) implements Call {

        /** No value. */
        public static final long ABSENT = -1;

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /** Reads a register: the newest value of its key. */
    record RegisterRead(@JsonProperty("register") String register) implements Call {

        @Override
        public Class<Answer.RegisterValue> answer() {
            return Answer.RegisterValue.class;
        }
    }

    /** Creates a topic. */
    record CreateTopic(
            @JsonProperty("topic") String topic,
            @JsonProperty("partitions") int partitions) implements Call {

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /** Deletes a topic. */
    record DeleteTopic(@JsonProperty("topic") String topic) implements Call {

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /**
     * Sets one config of a topic.
     *
     * @param value the value, or null to remove the setting
     */
    record SetConfig(
            @JsonProperty("topic") String topic,
            @JsonProperty("name") String name,
            @JsonProperty("value") @Nullable String value)
            implements Call {

        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /** Describes a topic. */
    record Describe(@JsonProperty("topic") String topic) implements Call {

        @Override
        public Class<Answer.TopicDescription> answer() {
            return Answer.TopicDescription.class;
        }
    }

    /** The work of a {@link Probe}. */
    enum Task {
        RECORDS("write and read"),
        UNREPLICATED("write and read with one replica"),
        GROUP("commit in a group"),
        TRANSACTION("commit a transaction");

        private final String words;

        Task(String words) {
            this.words = words;
        }

        /** Returns a description for the user. */
        public String words() {
            return words;
        }
    }

    /**
     * Does a task with clients that have default settings, to measure how long they wait.
     *
     * @param id the topic, group or transactional id
     * @param isNew whether the clients are created for this call
     */
    record Probe(
            @JsonProperty("task") Task task,
            @JsonProperty("id") String id,
            @JsonProperty("new") boolean isNew) implements Call {
        @Override
        public Class<Answer.Done> answer() {
            return Answer.Done.class;
        }
    }

    /** Asks for the leaders of a topic's partitions, or of the metadata quorum. */
    record Leaders(@JsonProperty("topic") String topic) implements Call {
        @Override
        public Class<Answer.Leaders> answer() {
            return Answer.Leaders.class;
        }
    }

    /** Asks the node at an address for its verdict on the health of the cluster. */
    record Health(@JsonProperty("node") String node) implements Call {
        @Override
        public Class<Answer.Health> answer() {
            return Answer.Health.class;
        }
    }
}
