package io.barnabas.chaos.rules.everything;

import org.apache.kafka.common.TopicPartition;

/** An answer to a request for the end offset. */
public record EndOffset(TopicPartition partition, int leaderEpoch, long offset, long askedMs) {

    /** The time within which an answer arrives. */
    public static final int TIMEOUT_MS = 1_500;
}
