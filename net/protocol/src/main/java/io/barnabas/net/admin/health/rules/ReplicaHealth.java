package io.barnabas.net.admin.health.rules;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import org.jspecify.annotations.Nullable;

/**
 * The state of one replica.
 *
 * @param voter whether it counts for the majority; a replica that is new, far behind or on a replaced disk does not
 * @param failure why it has stopped, or why its writes keep failing; null otherwise
 * @param outOfSpace whether it has stopped for lack of disk space, so that its records are intact
 */
public record ReplicaHealth(
        int node, State state, boolean voter, @Nullable String failure, boolean outOfSpace) {

    /** The activity of a replica. */
    public enum State {
        /** It runs. */
        WORKING,
        /** It has failed, on a node that runs. */
        STOPPED,
        /** Its node answers and does not run it, usually because it is being created. */
        NOT_OPEN,
        /** Its node counts as live and does not answer. */
        @JsonEnumDefaultValue
        SILENT,
        /** Its node is fenced. */
        DOWN
    }
}
