package io.barnabas.log;

import java.io.IOException;
import java.util.OptionalLong;

/**
 * The log start offsets of tiered partitions, replicated outside of the object store. They say which records the store must
 * have, also when it has lost the manifest. A partition is named by its topic's directory and its number.
 */
public interface TieredLogStarts {
    /** For a node without a remote storage. */
    TieredLogStarts NONE = new TieredLogStarts() {

        @Override
        public OptionalLong known(String directory, int partition) {
            return OptionalLong.empty();
        }

        @Override
        public void catchUp() {}

        @Override
        public void report(String directory, int partition, Report report) {}
    };

    /** Whether the cluster's feature level lets a replica keep the records that its node has not seen in the store. */
    default boolean allowsWithheldTrims() {
        return false;
    }

    /** Returns the offset as this node knows it, without waiting; empty when none was reported. */
    OptionalLong known(String directory, int partition);

    /** When the operator last gave up another history of the cluster, in milliseconds since 1970; 0 for never. */
    default long rivalGivenUpMs() {
        return 0;
    }

    /** When this cluster last took the store's manifests over from another copy of it; 0 for never. */
    default long takenOverMs() {
        return rivalGivenUpMs();
    }

    /** Manifests from before this time may have the log start of a copy whose deletions do not count; 0 for none. */
    default long foreignStartsBeforeMs() {
        return 0;
    }

    /** Waits until {@link #known} has all reports that were accepted before this call. */
    void catchUp() throws IOException;

    /** Moves the groups that have read beyond the end of a repaired log back to it, before new records take those offsets. */
    default void limitGroups(String directory, int partition, long endOffset) throws IOException {}

    /** Raises an offset, and waits until {@link #known} has it. Fails for a leader that was replaced. */
    void report(String directory, int partition, Report report) throws IOException;

    /** @param isRepaired whether the leader has taken from the store what its recovered log lacked */
    record Report(int leaderEpoch, long startOffset, boolean isRepaired) {}
}
