package io.barnabas.log.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Collects the replicas whose state has changed, so that the node checks only those. A replica is listed once however often it
 * changes, and a change of a listed replica costs one volatile read.
 */
final class ChangedReplicas {

    private List<Flag> listed = new ArrayList<>();

    /** The mark of one replica. */
    final class Flag {
        private final UUID partitionId;
        private volatile boolean isSet;

        private Flag(UUID partitionId) {
            this.partitionId = partitionId;
        }

        /** Lists the replica. Call it after the change is visible to other threads. */
        void set() {
            if (!isSet) {
                add(this);
            }
        }
    }

    Flag flag(UUID partitionId) {
        return new Flag(partitionId);
    }

    private synchronized void add(Flag flag) {
        if (!flag.isSet) {
            flag.isSet = true;
            listed.add(flag);
        }
    }

    /** Returns the listed partitions. A change that the caller does not see afterwards lists its replica again. */
    List<UUID> take() {
        List<Flag> taken;
        synchronized (this) {
            taken = listed;
            listed = new ArrayList<>();
        }
        List<UUID> ids = new ArrayList<>(taken.size());
        for (Flag flag : taken) {
            flag.isSet = false;
            ids.add(flag.partitionId);
        }
        return ids;
    }
}
