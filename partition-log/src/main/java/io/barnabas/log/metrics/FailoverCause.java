package io.barnabas.log.metrics;

/** The reason why a partition has lost its leader, as a follower sees it. A transfer of leadership is no failover. */
public enum FailoverCause {
    PROCESS_ENDED("its process ended"),
    NO_HEARTBEATS("its heartbeats stopped"),
    CONNECTION_LOST("it did not announce itself again after a connection broke or the members changed"),
    STEPPED_DOWN("it stepped down");

    private final String description;

    FailoverCause(String description) {
        this.description = description;
    }

    /** Returns the cause as a clause about the former leader. */
    public String description() {
        return description;
    }
}
