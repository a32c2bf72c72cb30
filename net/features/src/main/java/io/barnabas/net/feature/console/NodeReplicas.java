package io.barnabas.net.feature.console;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The replicas that the metadata assign to a node: counts of all of them, and one page of rows.
 *
 * @param leaders the partitions that the node leads
 * @param leadersWithoutSuccessor those of them that have no other in-sync replica
 * @param matching the replicas of the selected topics
 * @param skip the number of those that come before the first row
 */
record NodeReplicas(
        int count,
        int leaders,
        int leadersWithoutSuccessor,
        int underReplicated,
        int matching,
        int skip,
        List<Row> rows) {

    static final int PAGE_SIZE = 50;

    /** @param leader -1 if the partition has no live leader */
    record Row(String topic, int partition, int leader, List<Integer> replicas, List<Integer> inSync) {}

    /**
     * Lists the replicas in the order of topics and partitions.
     *
     * @param selected the topics that may have rows
     * @param skip the number of rows to leave out; beyond the end it gives the last page
     */
    static NodeReplicas of(MetadataImage image, int node, Predicate<String> selected, int skip) {
        int count = 0;
        int leaders = 0;
        int withoutSuccessor = 0;
        int underReplicated = 0;
        List<Row> matching = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            boolean isSelected = selected.test(topic.name());
            for (PartitionInfo partition : topic.partitions()) {
                if (!partition.replicas().contains(node)) {
                    continue;
                }
                int leader = image.isLive(partition.leader()) ? partition.leader() : PartitionInfo.NO_LEADER;
                List<Integer> inSync = image.inSync(partition, leader);
                count++;
                leaders += leader == node ? 1 : 0;
                withoutSuccessor += leader == node && inSync.size() < 2 ? 1 : 0;
                underReplicated += inSync.size() < partition.wanted().size() ? 1 : 0;
                if (isSelected) {
                    matching.add(new Row(topic.name(), partition.partition(), leader, partition.replicas(), inSync));
                }
            }
        }
        matching.sort(Comparator.comparing(Row::topic).thenComparingInt(Row::partition));
        int first = skip < matching.size() ? skip : Math.max(0, matching.size() - 1) / PAGE_SIZE * PAGE_SIZE;
        List<Row> rows = List.copyOf(matching.subList(first, Math.min(matching.size(), first + PAGE_SIZE)));
        return new NodeReplicas(count, leaders, withoutSuccessor, underReplicated, matching.size(), first, rows);
    }
}
