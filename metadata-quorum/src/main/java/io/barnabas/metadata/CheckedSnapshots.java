package io.barnabas.metadata;

import java.io.IOException;
import org.apache.ratis.statemachine.SnapshotInfo;

/** A state machine whose snapshots have checksums of their own. Those of a transfer would only cover the bytes as they are now. */
public interface CheckedSnapshots {

    /**
     * Reads a snapshot before it is sent to another node. Blocks.
     *
     * @throws DamagedMetadataException if it must not be sent
     */
    void check(SnapshotInfo snapshot) throws IOException;
}
