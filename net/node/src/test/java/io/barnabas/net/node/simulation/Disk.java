package io.barnabas.net.node.simulation;

import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.net.node.rules.OldDiskRule;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The durable contents of a machine's disk, which has at most one replica. A record is its number. */
final class Disk {

    OldDiskRule.Mark mark;

    ReplicaId replica;
    StoredState stored;
    final List<Integer> records = new ArrayList<>();
    long highWatermark;
    boolean needsRepair;

    Disk(UUID id) {
        this.mark = new OldDiskRule.Mark(id, 0);
    }

    /** Removes the replica. */
    void clear() {
        replica = null;
        stored = null;
        records.clear();
        highWatermark = 0;
        needsRepair = false;
    }

    Disk snapshot() {
        Disk copy = new Disk(mark.directory());
        copy.mark = mark;
        copy.replica = replica;
        copy.stored = stored;
        copy.records.addAll(records);
        copy.highWatermark = highWatermark;
        copy.needsRepair = needsRepair;
        return copy;
    }
}
