package io.barnabas.net.node.recovery;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.offsets.OffsetLimits;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.SkippedInput;
import io.barnabas.net.node.recovery.rules.Loss;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
 * Moves the offsets of groups into the recovered logs, and warns of the losses for which the groups were not rewound. No client
 * may be served meanwhile.
 */
public record RecoveredOffsets(Broker broker) {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredOffsets.class);
    private static final int ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * Limits the groups of partitions that have waited for this node since their recovery, as for a disk that was offline. A
     * starting node calls this before its replicas may be elected, so an interrupted call is repeated at the next start.
     */
    public void limitToReturnedLogs() throws IOException, InterruptedException {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (PartitionReplica replica : returnedReplicas()) {
            TopicPartition partition = new TopicPartition(replica.topic(), replica.partition());
            starts.put(partition, replica.offsets().logStartOffset());
            ends.put(partition, replica.offsets().logEndOffset());
        }
        for (int attempt = 1; !ends.isEmpty(); attempt++) {
            try {
                limit(starts, ends).forEach(LOG::warn);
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

    private List<PartitionReplica> returnedReplicas() {
        MetadataImage image = broker.image();
        List<PartitionReplica> replicas = new ArrayList<>();
        broker.partitions()
                .incarnations()
                .forEach((id, incarnation) -> image.partitionOf(id)
                        .filter(partition -> waitsFor(partition, new ReplicaName(broker.nodeId(), incarnation)))
                        .flatMap(_ -> broker.partitions().replica(id))
                        .filter(replica -> replica.status().failure().isEmpty())
                        .ifPresent(replicas::add));
        return replicas;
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
        Map<TopicPartition, Long> starts = new HashMap<>();
        Set<TopicPartition> open = new HashSet<>(ends.keySet());
        for (int attempt = 1; attempt <= ATTEMPTS && !open.isEmpty(); attempt++) {
            Thread.sleep(attempt == 1 ? Duration.ZERO : PAUSE);
            starts.putAll(new PartitionEnds(broker).starts(open).get());
            open.removeAll(starts.keySet());
        }
        List<String> sentences = new ArrayList<>(limit(starts, ends));
        open.forEach(partition -> sentences.add(partition.topic() + ":" + partition.partition()
                + " has not reported its start offset. Reset the offsets of its groups if they are below it"));
        return sentences;
    }

    private List<String> limit(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends)
            throws InterruptedException, ExecutionException {
        return new OffsetLimits(broker.quorum())
                .limit(starts, ends).stream().map(RecoveredOffsets::sentence).toList();
    }

    /** Names the groups whose offsets may still be newer than their output, which only the operator can rewind. */
    Optional<String> warning(List<Loss> all, UnfinishedRecovery state) {
        // An earlier release did not store the losses.
        boolean areComplete = state.survivingIndex().isPresent();
        Set<String> covered = PartitionRecovery.names(broker.image(), state.covered());
        List<Loss> losses = all.stream()
                .filter(loss -> loss.extent() != Loss.Extent.NEWEST || !covered.contains(loss.partition()))
                .filter(loss -> !loss.partition().startsWith(TopicNames.SCHEMAS + ":"))
                .toList();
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
                + Controls.line(String.join(", ", groups)));
    }

    /** Returns the warning about a list of groups whose earlier positions are unknown. */
    public static String notRewound(String groups) {
        return "The earlier positions of these groups and queues are unknown, so they are not rewound: "
                + Controls.line(groups) + ". "
                + SkippedInput.warning("a partition that may have lost records");
    }

    private static String sentence(OffsetLimits.Moved change) {
        return "group " + change.group() + " had read " + change.topic() + ":" + change.partition() + " up to offset "
                + change.from() + "; its offset is reset to the " + (change.to() < change.from() ? "end" : "start")
                + " of the recovered log, " + change.to();
    }
}
