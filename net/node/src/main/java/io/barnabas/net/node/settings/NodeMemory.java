package io.barnabas.net.node.settings;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.frame.FrameMemory;

/**
 * The shares of the node's heap, so that no number of clients, nodes or batches can fill it. The rest is for the metadata,
 * caches and code.
 *
 * @param clients requests until they are answered and their batches stored, and long answers until they have been sent
 * @param nodes batches from the leaders of other nodes until they are stored
 * @param quorum messages of the metadata quorum
 * @param decompression decompression of batches whose records the node reads
 * @param producers the state of idempotent producers
 * @param records records that the node reads and writes itself
 */
public record NodeMemory(
        long heap,
        FrameMemory clients,
        FrameMemory nodes,
        FrameMemory quorum,
        MemoryShare decompression,
        ProducerMemory producers,
        RecordMemory records) {

    private static final double FOR_CLIENTS = 0.20;
    private static final double FOR_NODES = 0.10;
    private static final double FOR_QUORUM = 0.04;
    private static final double FOR_UNPACKING = 0.10;
    private static final double FOR_PRODUCERS = 0.10;

    /**
     * Divides the memory into shares.
     *
     * @param heap the largest size of the heap
     * @param direct the largest size of direct memory, where requests arrive; as much as the heap unless it is set lower
     */
    public static NodeMemory of(long heap, long direct, NodeConfig config) {
        long forFrames = Math.min(heap, direct);
        long forClients = (long) (forFrames * FOR_CLIENTS);
        int largestBatch = RaftSettings.largestPartitionFrame(config);
        MemoryShare decompression = new MemoryShare("unpacking", (long) (heap * FOR_UNPACKING));
        return new NodeMemory(
                heap,
                new FrameMemory("clients", forClients, largestBatch),
                new FrameMemory("other nodes", (long) (forFrames * FOR_NODES), largestBatch),
                new FrameMemory(
                        "the metadata quorum", (long) (forFrames * FOR_QUORUM), RaftSettings.LARGEST_METADATA_FRAME),
                decompression,
                new ProducerMemory(ProducerMemory.entriesIn((long) (heap * FOR_PRODUCERS))),
                RecordMemory.of(heap, new DecompressionBudget(decompression)));
    }

    /**
     * The size from which the limits on stored entries are taken; they add up to half of it. The entries share the old generation,
     * two thirds of the heap, with the cached metadata log, whose size is fixed. So a small heap counts only in part.
     */
    public long heapForEntries() {
        return Math.clamp(2 * (heap * 2 / 3 - RaftSettings.METADATA_CACHE_BYTES), heap / 4, heap);
    }

    /** The shares in words, for the log. */
    @Override
    public String toString() {
        return "heap " + megabytes(heap) + ": " + megabytes(clients.size()) + " for clients (largest request: "
                + megabytes(clients.largestFrame()) + "), " + megabytes(nodes.size())
                + " for batches from other nodes, " + megabytes(quorum.size()) + " for the metadata quorum, "
                + megabytes(decompression.size()) + " for decompression, " + megabytes(records.size())
                + " for records that the node handles itself, the rest for metadata, caches and code";
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
    }
}
