package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Places replicas on fenced nodes when fewer nodes are live than a new partition needs, so that topics can be created
 * while a node restarts. As in Kafka, all live nodes come first and one of them leads. A fenced node creates its
 * replica when it is back, and gets the records then.
 *
 * <p>The proposer of a command calls this class, and names the nodes in the command. The quorum's own placement, for
 * commands without nodes, must never change, or nodes of two releases would disagree.
 */
public final class FencedPlacement {

    private FencedPlacement() {}

    /** Returns the command with the nodes named if it needs fenced ones, or else unchanged. */
    public static MetadataCommand complete(MetadataImage image, MetadataCommand command) {
        return switch (command) {
            case MetadataCommand.CreateTopic create
            when create.assignments().isEmpty() ->
                new MetadataCommand.CreateTopic(
                        create.topicId(),
                        create.name(),
                        create.partitions(),
                        create.replicationFactor(),
                        place(image, List.of(), create.partitions(), create.replicationFactor(), create.topicId()),
                        create.configs());
            case MetadataCommand.CreatePartitions create
            when create.assignments().isEmpty() ->
                image.topic(create.topic())
                        .map(topic -> new MetadataCommand.CreatePartitions(
                                create.topic(), create.total(), grow(image, topic, create.total())))
                        .orElse(create);
            case LinkCommand.AddMirrorTopic add ->
                new LinkCommand.AddMirrorTopic(
                        add.link(),
                        (MetadataCommand.CreateTopic) complete(image, add.topic()),
                        add.sourceTopicId(),
                        add.sharedStarts());
            case LinkCommand.UpdateMirrorTopic update
            when update.assignments().isEmpty() ->
                new LinkCommand.UpdateMirrorTopic(
                        update.link(),
                        update.topicId(),
                        update.partitions(),
                        update.set(),
                        update.unset(),
                        image.topic(update.topicId())
                                .map(topic -> grow(image, topic, update.partitions()))
                                .orElse(List.of()));
            default -> command;
        };
    }

    private static List<List<Integer>> grow(MetadataImage image, TopicInfo topic, int total) {
        return place(
                image,
                topic.partitions().stream().map(PartitionInfo::wanted).toList(),
                total - topic.partitions().size(),
                topic.partitions().getFirst().wanted().size(),
                topic.id());
    }

    /** Returns the replica lists; none when enough nodes are live, or when no placement is possible. */
    private static List<List<Integer>> place(
            MetadataImage image, List<List<Integer>> present, int count, int replicationFactor, UUID topic) {
        List<NodeInfo> nodes = NodeOverrides.stayingNodes(image);
        List<NodeInfo> live = nodes.stream().filter(node -> !node.fenced()).toList();
        int missing = replicationFactor - live.size();
        if (live.isEmpty()
                || missing <= 0
                || replicationFactor > nodes.size()
                || count < 1
                || count > MetadataRules.MAX_PARTITIONS) {
            return List.of();
        }
        List<NodeInfo> fenced = nodes.stream().filter(NodeInfo::fenced).toList();
        Set<String> racks = live.stream().flatMap(node -> node.rack().stream()).collect(Collectors.toSet());
        List<NodeInfo> elsewhere = fenced.stream()
                .filter(node -> node.rack().filter(racks::contains).isEmpty())
                .toList();
        long seed = topic.getMostSignificantBits() ^ topic.getLeastSignificantBits();
        List<List<Integer>> first = Placement.place(live, present, count, live.size(), seed);
        List<List<Integer>> others =
                Placement.place(elsewhere.size() < missing ? fenced : elsewhere, present, count, missing, seed);
        List<List<Integer>> lists = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            List<Integer> replicas = new ArrayList<>(first.get(i));
            replicas.addAll(others.get(i));
            lists.add(replicas);
        }
        return lists;
    }
}
