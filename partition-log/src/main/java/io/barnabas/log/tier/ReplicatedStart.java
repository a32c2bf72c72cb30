package io.barnabas.log.tier;

import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.TieredLogStarts;
import java.io.IOException;
import java.util.OptionalLong;

/** The log start offset of one partition in the cluster's metadata, for the leader of one epoch. */
record ReplicatedStart(TieredStorage node, String directory, int partition, int epoch) {
    private TieredLogStarts starts() {
        return node.config().map(RemoteStorageConfig::starts).orElse(TieredLogStarts.NONE);
    }

    /** The offset as this node knows it, which may be an older one. */
    OptionalLong known() {
        return starts().known(directory, partition);
    }

    /** The offset as the metadata quorum has it. Only this shows that none was ever reported. */
    OptionalLong latest() throws IOException {
        starts().catchUp();
        return known();
    }

    long takenOverMs() {
        return starts().takenOverMs();
    }

    long foreignStartsBeforeMs() {
        return starts().foreignStartsBeforeMs();
    }

    /** Whether an offset has yet to be reported. */
    boolean isBelow(long startOffset) {
        return node.config().isPresent() && known().orElse(-1) < startOffset;
    }

    void raiseTo(long startOffset) throws IOException {
        if (isBelow(startOffset)) {
            starts().report(directory, partition, new TieredLogStarts.Report(epoch, startOffset, false));
        }
    }

    void reportRepaired(long startOffset, long endOffset) throws IOException {
        starts().limitGroups(directory, partition, endOffset);
        starts().report(directory, partition, new TieredLogStarts.Report(epoch, startOffset, true));
    }
}
