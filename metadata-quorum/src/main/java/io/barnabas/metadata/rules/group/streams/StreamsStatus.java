package io.barnabas.metadata.rules.group.streams;

/** A condition that members of a Streams group are told with each heartbeat while it lasts. */
public record StreamsStatus(Code code, String detail) {

    /** The kinds of conditions, by Kafka's names. */
    public enum Code {
        MISSING_SOURCE_TOPICS,
        INCORRECTLY_PARTITIONED_TOPICS,
        MISSING_INTERNAL_TOPICS,
        SHUTDOWN_APPLICATION,
        ASSIGNMENT_DELAYED,
        MISSING_CLIENT_TAGS
    }
}
