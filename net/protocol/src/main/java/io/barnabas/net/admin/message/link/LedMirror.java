package io.barnabas.net.admin.message.link;

import java.util.List;

/**
 * A partition of a link, as its leader in this cluster reports it.
 *
 * @param start the log start offset; -1 while the leader of a tiered partition has not read its manifest
 * @param end the high watermark
 * @param isOpen whether the replica takes the records of producers
 * @param canCommit whether the leader reaches as many replicas as a commit needs
 */
public record LedMirror(
        String topic, int partition, int leaderEpoch, long start, long end, boolean isOpen, boolean canCommit) {

    /** @param index the metadata that the node must have applied before it answers */
    public record Question(long index) {}

    /** The partitions that one node leads. */
    public record Answer(List<LedMirror> partitions) {}
}
