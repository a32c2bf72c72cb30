package io.barnabas.net.broker;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes, records and requests by which clients write to and read from each topic on this node, since the node
 * started.
 */
public final class TopicTraffic {

    private final Map<String, Counts> topics = new ConcurrentHashMap<>();
    private final PartitionTraffic partitions = new PartitionTraffic();
    private final FailingWrites failing = new FailingWrites(System::nanoTime);

    /** The partitions whose writes keep failing. */
    public FailingWrites failing() {
        return failing;
    }

    /** The traffic of each partition. */
    public PartitionTraffic partitions() {
        return partitions;
    }

    /** The counters of one topic. */
    public static final class Counts {
        public final LongAdder bytesIn = new LongAdder();
        public final LongAdder bytesOut = new LongAdder();
        public final LongAdder recordsIn = new LongAdder();
        public final LongAdder produces = new LongAdder();
        public final LongAdder failedProduces = new LongAdder();
        public final LongAdder fetches = new LongAdder();
        public final LongAdder failedFetches = new LongAdder();

        private Counts() {}

        /** Counts a batch that was written. */
        public void written(long bytes, long records) {
            produces.increment();
            bytesIn.add(bytes);
            recordsIn.add(records);
        }

        /** Counts a batch that was refused. */
        public void refused() {
            produces.increment();
            failedProduces.increment();
        }

        /** Counts a fetch, with or without records. */
        public void read(long bytes, boolean failed) {
            fetches.increment();
            bytesOut.add(bytes);
            if (failed) {
                failedFetches.increment();
            }
        }
    }

    /** Counts what a fetch has read from a replica, for its topic and its partition. */
    public void read(PartitionReplica replica, long bytes, long records) {
        of(replica.topic()).read(bytes, false);
        partitions.read(replica.partitionId(), bytes, records);
    }

    /** Returns the counters of a topic that exists. */
    public Counts of(String topic) {
        Counts known = topics.get(topic);
        return known != null ? known : topics.computeIfAbsent(topic, name -> new Counts());
    }

    /** Removes the counters of deleted topics. */
    public void forgetDeleted(MetadataImage image) {
        topics.keySet().removeIf(topic -> image.topic(topic).isEmpty());
    }

    /** Returns the counters of all topics that clients have used. */
    public Map<String, Counts> topics() {
        return topics;
    }
}
