package io.barnabas.metadata.rules.image;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The topic {@code __consumer_offsets}, a read-only view of the group store. It has no replicas on disk, so it is not among
 * {@link MetadataImage#topics}: the image has only its id and its number of partitions, which never change.
 */
public record OffsetsTopic(UUID id, int partitions) {

    public static final String NAME = "__consumer_offsets";

    /** The reason for refusing every change of the topic. */
    public static final String READ_ONLY =
            "topic '" + NAME + "' is a read-only view of the groups in the metadata quorum, and cannot be changed";

    /** The only leader epoch. All nodes have the same records at the same offsets, so no change of leader truncates any. */
    public static final int LEADER_EPOCH = 0;

    /** Neighbouring shards often have the same coordinator. An odd step reaches every shard. */
    private static final int SHARD_STEP = 23;

    private static final int LISTED_REPLICAS = 3;
    private static final ConfigResource RESOURCE = new ConfigResource.Topic(NAME);
    private static final String ID = "id";
    private static final String PARTITIONS = "partitions";
    private static final Map<String, String> SETTINGS = Map.of("cleanup.policy", "compact");

    /** Returns the topic; empty until it has been created. */
    public static Optional<OffsetsTopic> of(MetadataImage image) {
        return Optional.ofNullable(image.configs().get(RESOURCE))
                .map(values ->
                        new OffsetsTopic(UUID.fromString(values.get(ID)), Integer.parseInt(values.get(PARTITIONS))));
    }

    /** Returns the image with this topic. */
    public MetadataImage addTo(MetadataImage image) {
        return image.withConfigs(RESOURCE, Map.of(ID, id.toString(), PARTITIONS, Integer.toString(partitions)));
    }

    /** Returns the partition of a group's records, as Kafka computes it. */
    public static int partitionOf(String group, int partitions) {
        int hash = group.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
    }

    /** Returns the node that serves a partition, or -1. Coordinators are live, so their placement is reused. */
    public static int leader(MetadataImage image, int partition) {
        return image.coordinators()
                .get(partition * SHARD_STEP % GroupShards.COUNT)
                .nodeId();
    }

    /** Returns the topic as clients see it. Every node has all records; the leader and the next live nodes are listed as replicas. */
    public TopicInfo info(MetadataImage image) {
        List<Integer> live =
                image.nodes().keySet().stream().filter(image::isLive).toList();
        List<PartitionInfo> infos = IntStream.range(0, partitions)
                .mapToObj(partition -> partition(partition, leader(image, partition), live))
                .toList();
        return new TopicInfo(id, NAME, infos, SETTINGS);
    }

    private static PartitionInfo partition(int number, int leader, List<Integer> live) {
        List<Integer> replicas = new ArrayList<>(live);
        replicas.sort(Comparator.comparing(node -> node < leader));
        replicas = replicas.subList(0, Math.min(LISTED_REPLICAS, replicas.size()));
        return new PartitionInfo(
                number,
                replicas,
                leader,
                LEADER_EPOCH,
                PartitionMembers.first(0, leader, replicas),
                Optional.empty(),
                Optional.empty());
    }
}
