package io.barnabas.chaos.rules.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The response to a successful call. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "got")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Answer.Done.class, name = "done"),
    @JsonSubTypes.Type(value = Answer.Sent.class, name = "sent"),
    @JsonSubTypes.Type(value = Answer.Polled.class, name = "polled"),
    @JsonSubTypes.Type(value = Answer.CommittedOffset.class, name = "committed"),
    @JsonSubTypes.Type(value = Answer.FoundOffset.class, name = "offset"),
    @JsonSubTypes.Type(value = Answer.Taken.class, name = "taken"),
    @JsonSubTypes.Type(value = Answer.Scheduled.class, name = "scheduled"),
    @JsonSubTypes.Type(value = Answer.Received.class, name = "received"),
    @JsonSubTypes.Type(value = Answer.RegisterValue.class, name = "value"),
    @JsonSubTypes.Type(value = Answer.TopicDescription.class, name = "topic"),
    @JsonSubTypes.Type(value = Answer.Health.class, name = "health"),
    @JsonSubTypes.Type(value = Answer.Leaders.class, name = "leaders")
})
public sealed interface Answer {

    /** A response without content. */
    record Done() implements Answer {}

    /**
     * An acknowledged record.
     *
     * @param offset its offset; {@link #UNKNOWN_OFFSET} when the broker returns none (acks=0, or a duplicate batch
     *     whose offset it no longer knows)
     */
    record Sent(@JsonProperty("o") long offset) implements Answer {

        public static final long UNKNOWN_OFFSET = -1;
    }

    /**
     * The result of one read, which may have no records.
     *
     * @param node the leader or follower that responded
     * @param highWatermark the partition's high watermark in this response; -1 when the client does not expose it
     * @param logStart the partition's log start offset in this response; -1 when the client does not expose it
     * @param nextPosition the client's position after the read
     */
    record Polled(
            @JsonProperty("node") int node,
            @JsonProperty("hw") long highWatermark,
            @JsonProperty("start") long logStart,
            @JsonProperty("next") long nextPosition,
            @JsonProperty("records") Records records)
            implements Answer {}

    /**
     * A group's position.
     *
     * @param offset -1 when the group has none
     */
    record CommittedOffset(@JsonProperty("offset") long offset) implements Answer {}

    /**
     * One offset of a partition.
     *
     * @param offset -1 when all records are older than the requested timestamp
     * @param timestamp the timestamp of the record at this offset in milliseconds; -1 when the response has none
     */
    record FoundOffset(
            @JsonProperty("offset") long offset,
            @JsonProperty("ts") long timestamp) implements Answer {}

    /**
     * The records that were delivered to a member of a share group, which may be none.
     *
     * @param deliveries the delivery count of each record, including this delivery; empty for a member that accepts
     *     all records implicitly
     */
    record Taken(
            @JsonProperty("node") int node,
            @JsonProperty("records") Records records,
            @JsonProperty("deliveries") List<Integer> deliveries)
            implements Answer {

        public Taken {
            deliveries = List.copyOf(deliveries);
        }
    }

    /** The acknowledgement of a schedule or a cancellation, with the time of its arrival in milliseconds since 1970. */
    record Scheduled(@JsonProperty("wall") long wallClockMs) implements Answer {}

    /** Delivered records, with the time of their arrival in milliseconds since 1970. */
    record Received(
            @JsonProperty("wall") long wallClockMs,
            @JsonProperty("records") Records records) implements Answer {}

    /** A register's value, {@link Call.RegisterWrite#ABSENT} when it has none. */
    record RegisterValue(@JsonProperty("v") long value) implements Answer {}

    /**
     * A topic as a client saw it.
     *
     * @param partitions the number of partitions; 0 when the topic does not exist
     * @param configs the topic's own settings, without defaults
     */
    record TopicDescription(
            @JsonProperty("partitions") int partitions,
            @JsonProperty("configs") Map<String, String> configs) implements Answer {

        public TopicDescription {
            configs = Map.copyOf(configs);
        }

        /** Returns the response for a topic that does not exist. */
        public static TopicDescription absent() {
            return new TopicDescription(0, Map.of());
        }
    }

    /** The known leaders. */
    record Leaders(@JsonProperty("leaders") List<Leader> leaders) implements Answer {

        /** The leader of a partition, with its leader epoch. */
        public record Leader(
                @JsonProperty("p") TopicPartition partition,
                @JsonProperty("node") int node,
                @JsonProperty("epoch") long epoch) {}

        public Leaders {
            leaders = List.copyOf(leaders);
        }
    }

    /**
     * A node's verdict on the health of the cluster.
     *
     * @param hasQuorum whether the node knows a leader of the metadata quorum
     * @param unavailable the partitions that it reports as offline or unknown
     */
    record Health(
            @JsonProperty("quorum") boolean hasQuorum,
            @JsonProperty("unavailable") List<TopicPartition> unavailable) implements Answer {

        public Health {
            unavailable = List.copyOf(unavailable);
        }
    }
}
