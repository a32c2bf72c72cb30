package io.barnabas.log.inspect;

import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.proto.DurableLog;
import java.util.List;

/**
 * The facts about a log that are stored outside of its directory.
 *
 * @param point the recovery point
 * @param journaled the log's writes in the journal, oldest first
 * @param mayLackDirectory whether the node would run the replica without its directory
 */
record DurableState(DurableLog point, List<JournaledWrite> journaled, boolean mayLackDirectory) {

    /** The state of a log of which only its own directory is read. */
    static final DurableState UNKNOWN = new DurableState(DurableLog.getDefaultInstance(), List.of(), true);

    /** Whether the journal has the batch that follows when the log ends at an offset. */
    boolean continuesAt(long offset) {
        return journaled.stream().anyMatch(write -> write.from() <= offset && offset < write.to());
    }
}
