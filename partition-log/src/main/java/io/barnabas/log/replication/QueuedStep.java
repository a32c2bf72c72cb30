package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.replication.rules.Effect;

/** A step in a replica's queue. While a write that other replicas depend on is not durable, later steps wait. */
sealed interface QueuedStep {

    /** An effect of the rules, with the records that it refers to. */
    record Apply(Effect effect, Payload payload) implements QueuedStep {}

    /** A batch to append to the leader's log. */
    record Append(PendingAppend append) implements QueuedStep {}

    /** A transaction coordinator's answer that held batches wait for. */
    record Run(Runnable task) implements QueuedStep {}

    /** Drops the step of a replica that stops; a client's batch gets this answer. */
    default void drop(AppendOutcome.Refused answer) {
        switch (this) {
            case Apply apply -> apply.payload().release();
            case Append waiting -> waiting.append().reject(answer);
            case Run run -> {}
        }
    }
}
