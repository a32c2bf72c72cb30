package io.barnabas.log.directory;

import io.barnabas.log.PartitionReplica.EpochEnd;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The files of a replica that no longer runs, kept because they may hold the last copy of records.
 *
 * @param path a directory with the layout of a replica's, and perhaps with the file {@link #JOURNALED}
 * @param topic the topic's name, or the partition id if the name was lost
 * @param generation the last generation of members that the replica is known to have stored; 0 if none is known
 * @param committed the end of the records that the replica knew to be committed, and the leader epoch of the last one,
 *     or -1 if the replica has forgotten it
 * @param timeMs when the files were set aside; unique on a node
 */
public record SetAsideLog(
        Path path,
        UUID partitionId,
        String topic,
        int partition,
        long generation,
        Optional<EpochEnd> committed,
        long timeMs,
        Reason reason,
        long sizeInBytes) {

    /** The file with the replica's batches from the journal, oldest first. They may overlap or continue the segments. */
    public static final String JOURNALED = "journaled.log";

    /** After an ordinary move or repair, the files are erased within this time. */
    private static final long UNREPORTED_MS = 30_000;

    /** The reason why the files are kept. The names are stored. */
    public enum Reason {
        UNCONFIRMED("the replica was moved or replaced, and too few other replicas are known to hold its records"),
        RECOVERED("the partition was recovered without this replica"),
        DIVERGED("the replicas differed, or a later leader lacked these committed records"),
        OVERWRITTEN("the partition was recovered, and the remote storage had other records at these offsets"),
        DELETED("the topic was deleted after the files had been set aside"),
        UNLISTED("the metadata knows neither this replica nor a deletion of its topic"),
        REPLACED("the reversal of a link replaced the topic, and its records have not been mirrored back"),
        REVERSED("the reversal of a link removed these records, and they have not been mirrored back");

        private final String description;

        Reason(String description) {
            this.description = description;
        }

        /** Returns the reason as a clause for messages. */
        public String description() {
            return description;
        }
    }

    /** A short name that is unique on the node, and does not change with the reason. */
    public String id() {
        return Long.toString(timeMs, Character.MAX_RADIX);
    }

    /** Whether operators are told about the files. A clock that was set back does not hide them. */
    public boolean isReported(long nowMs) {
        return reason != Reason.UNCONFIRMED || Math.abs(nowMs - timeMs) >= UNREPORTED_MS;
    }
}
