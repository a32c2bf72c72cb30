package io.barnabas.net.feature.console;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.Traffic;
import io.barnabas.net.feature.console.NodeTopicUsage.Share;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** Measures this node's {@link NodeTopicUsage}, from memory. */
record UsageMeter(ReplicaAccess broker, PartitionHost host, ChartHistory history) {

    /**
     * The part of the cluster that a request asks for.
     *
     * @param first the first partition that is listed, of a single topic
     * @param count the number of partitions that are listed
     * @param charted the partition whose history is wanted; empty for that of all the topics
     */
    record Selection(List<TopicInfo> topics, int first, int count, OptionalInt charted) {}

    NodeTopicUsage measure(Selection wanted) {
        ChartHistory.Recorded recorded = history.traffic();
        Map<UUID, String> names = new HashMap<>();
        wanted.topics().forEach(topic -> names.put(PartitionIds.of(topic.id(), 0), topic.name()));
        Map<String, Share> topics = new HashMap<>();
        for (PartitionReplica replica : host.replicas()) {
            String name = names.get(PartitionIds.of(replica.partitionId(), 0));
            if (name != null) {
                topics.merge(name, sizeOf(replica), Share::plus);
            }
        }
        recorded.topics().currentRates().forEach((id, rates) -> {
            String name = names.get(id);
            if (name != null) {
                topics.merge(name, Share.of(rates), Share::plus);
            }
        });
        topics.values().removeIf(Share.NONE::equals);
        List<Traffic> rates = wanted.charted().isPresent()
                ? recorded.partitions()
                        .rates(PartitionIds.of(
                                wanted.topics().getFirst().id(),
                                wanted.charted().getAsInt())::equals)
                : recorded.topics().rates(names::containsKey);
        return new NodeTopicUsage(recorded.ageMs(), topics, partitions(wanted, recorded.partitions()), rates);
    }

    private Map<Integer, Share> partitions(Selection wanted, TrafficHistory traffic) {
        if (wanted.count() == 0) {
            return Map.of();
        }
        UUID topic = wanted.topics().getFirst().id();
        Map<UUID, Traffic> rates = traffic.currentRates();
        Map<Integer, Share> partitions = new HashMap<>();
        for (int partition = wanted.first(); partition < wanted.first() + wanted.count(); partition++) {
            Share size =
                    broker.replica(topic, partition).map(UsageMeter::sizeOf).orElse(Share.NONE);
            Traffic rate = rates.get(PartitionIds.of(topic, partition));
            partitions.put(partition, rate == null ? size : size.plus(Share.of(rate)));
        }
        partitions.values().removeIf(Share.NONE::equals);
        return partitions;
    }

    private static Share sizeOf(PartitionReplica replica) {
        long bytes = replica.status().sizeInBytes();
        Optional<RemoteStatus> remote = replica.remoteStatus();
        boolean knowsEnd = replica.knowsHighWatermark();
        PartitionReplica.Offsets offsets = replica.offsets();
        // Until the leader of a tiered partition has read its manifest, it does not know what the remote storage holds.
        boolean lacksManifest = remote.filter(status -> status.endOffset() < 0).isPresent();
        if (!replica.leadership().local() || !knowsEnd || (lacksManifest && offsets.localStartOffset() > 0)) {
            return new Share(0, 0, 0, 0, bytes, null);
        }
        long records = offsets.highWatermark() - offsets.logStartOffset();
        return new Share(1, records, bytes, remote.map(RemoteStatus::bytes).orElse(0L), bytes, null);
    }
}
