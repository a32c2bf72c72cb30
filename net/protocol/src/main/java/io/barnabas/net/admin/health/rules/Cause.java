package io.barnabas.net.admin.health.rules;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The reason why a partition is not online. The order is that of the findings. */
public enum Cause {
    NODES_DOWN("too many replicas are on nodes that are down"),
    DISK_FULL("replicas have stopped for lack of disk space"),
    REPLICAS_STOPPED("too many replicas have stopped because their files are damaged, missing or outdated"),
    REPLICAS_LOST("too many replicas were lost with their disks"),
    MIN_INSYNC_REPLICAS("fewer replicas are available than min.insync.replicas requires"),
    STALLED("the leader has not committed any pending record for 10 s"),
    UPLOAD_BACKLOG("writes are rejected until uploads to remote storage catch up"),
    WRITES_FAIL("the leader has kept failing writes for 10 s"),
    NO_LEADER("enough replicas exist, but no leader can reach a majority of them"),
    @JsonEnumDefaultValue
    NO_ANSWER("nodes that host replicas do not respond"),
    NONE("the leader can commit records");

    private final String description;

    Cause(String description) {
        this.description = description;
    }

    /** Returns the cause as a clause for messages. */
    public String description() {
        return description;
    }

    /** Whether too few voters work to elect a leader. An unclean election can help in no other case. */
    public boolean lacksMajority() {
        return this == NODES_DOWN || this == DISK_FULL || this == REPLICAS_STOPPED || this == REPLICAS_LOST;
    }
}
