package io.barnabas.net.node.recovery;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.Causes;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.node.recovery.rules.Loss;
import io.barnabas.net.text.SkippedInput;
import io.barnabas.net.topic.OffsetLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets groups back that have read further than a recovered log goes. New records get the offsets of the lost ones, and those
 * groups would skip them. No client may be served meanwhile.
 */
public record GroupRewind(Broker broker) {
    private static final Logger LOG = LoggerFactory.getLogger(GroupRewind.class);
    private static final int ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * Limits the groups of partitions that have waited for this node since their recovery, as for a disk that was offline. A
     * starting node calls this before its replicas may be elected, so an interrupted call is repeated at the next start.
     */
    public void limitToReturnedLogs() throws IOException, InterruptedException {
        Map<TopicPartition, Long> ends = returnedEnds();
        for (int attempt = 1; !ends.isEmpty(); attempt++) {
            try {
                limitToLogs(ends).forEach(LOG::warn);
                return;
            } catch (ExecutionException e) {
                if (attempt == ATTEMPTS) {
                    throw new IOException(
                            "cannot reset the group offsets of recovered partitions: " + Causes.message(e)
                                    + "; start the node again",
                            e);
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    private Map<TopicPartition, Long> returnedEnds() {
        MetadataImage image = broker.quorum().image();
        Map<TopicPartition, Long> ends = new HashMap<>();
        broker.partitions()
                .incarnations()
                .forEach((id, incarnation) -> image.partitionOf(id)
                        .filter(partition -> waitsFor(partition, new ReplicaName(broker.nodeId(), incarnation)))
                        .flatMap(_ -> broker.partitions().replica(id))
                        .filter(replica -> replica.status().failure().isEmpty())
                        .ifPresent(replica -> ends.put(
                                new TopicPartition(replica.topic(), replica.partition()),
                                replica.offsets().logEndOffset())));
        return ends;
    }

    /** Whether a partition has had no election since its recovery, and will end where this replica ends. */
    private static boolean waitsFor(PartitionInfo partition, ReplicaName replica) {
        return partition
                        .recovery()
                        .filter(recovery -> partition.leaderEpoch() <= recovery.epoch())
                        .isPresent()
                && partition.members().current().equals(List.of(replica))
                && !partition.needsRepairFromBucket();
    }

    /**
     * Returns a sentence for each position that was changed.
     *
     * @param ends the ends of the partitions that serve
     * @throws ExecutionException when the positions were not written
     */
    List<String> limitToLogs(Map<TopicPartition, Long> ends) throws InterruptedException, ExecutionException {
        return new OffsetLimits(broker.quorum())
                .lowerTo(ends).stream().map(GroupRewind::sentence).toList();
    }

    /**
     * Names the groups whose offsets may be newer than their output. The metadata has neither a group's earlier offsets nor the
     * topics that its application writes to, so only the operator can rewind them.
     *
     * @param areComplete whether there are no other losses; an earlier release did not store them
     */
    Optional<String> warning(List<Loss> losses, boolean areComplete) {
        GroupRecords store = broker.quorum().groupRecords();
        Set<String> groups = new TreeSet<>();
        for (int shard = 0; shard < GroupShards.COUNT; shard++) {
            store.groupsWithPositions(shard).forEach(groups::add);
        }
        if (groups.isEmpty() || (losses.isEmpty() && areComplete)) {
            return Optional.empty();
        }
        String output = areComplete
                ? losses.stream().map(Loss::partition).distinct().collect(Collectors.joining(", "))
                : "a partition that lost its majority";
        // Clients choose the names of groups, and this text goes to terminals and logs.
        return Optional.of(SkippedInput.warning(output) + " These groups may be affected: "
                + String.join(", ", groups).replaceAll("\\p{Cc}", "?"));
    }

    private static String sentence(OffsetLimits.Lowered change) {
        return "group " + change.group() + " had read " + change.topic() + ":" + change.partition() + " up to offset "
                + change.from() + "; its offset is reset to the end of the recovered log, " + change.to();
    }
}
