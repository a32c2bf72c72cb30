package io.barnabas.net.node.recovery;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.Continuation;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SetAsideMessages;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.node.recovery.rules.PartitionChoice;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/** Asks the survivors which replicas they hold, and stores the {@link PartitionChoice}s in the metadata. */
record ReplicaElection(Broker broker) {

    /** A node reads the whole logs of its failed replicas before it answers. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final int AT_ONCE = 2_000;

    /**
     * Returns the replicas of all survivors, by partition id.
     *
     * @throws ExecutionException when a survivor does not answer; it may have the best replicas
     */
    Map<UUID, List<HeldReplica>> survey(Set<Integer> survivors) throws InterruptedException, ExecutionException {
        List<HeldReplica> held = new ArrayList<>();
        for (int id : survivors) {
            NodeInfo node = broker.image().node(id).orElseThrow();
            DescribeLogDirsResponseData answer = (DescribeLogDirsResponseData) broker.peers()
                    .ask(node, ReplicaCondition.FIRST_VERSION, HeldReplica.request(), TIMEOUT)
                    .get();
            if (answer.results().isEmpty()) {
                throw new ExecutionException(new IOException("node " + id + " has not listed its log directories"));
            }
            held.addAll(HeldReplica.in(id, answer));
        }
        return held.stream().collect(Collectors.groupingBy(HeldReplica::partitionId));
    }

    /** Returns the logs that the survivors have set aside because the remote storage has other records. */
    Set<SetAsideMessages.Log> overwritten(Set<Integer> survivors) throws InterruptedException, ExecutionException {
        Set<SetAsideMessages.Log> logs = new HashSet<>();
        for (int id : survivors) {
            NodeInfo node = broker.image().node(id).orElseThrow();
            logs.addAll(broker.peers()
                    .ask(node, AdminApis.SET_ASIDE_LIST, SetAsideMessages.Query.of(List.of()), TIMEOUT)
                    .get()
                    .logs());
        }
        logs.removeIf(log -> !SetAsideLog.Reason.OVERWRITTEN.name().equals(log.code()));
        return logs;
    }

    /** Chooses for some partitions, and returns when the metadata has the result. */
    Map<TopicPartition, PartitionChoice> choose(Collection<UUID> partitionIds, Map<UUID, List<HeldReplica>> held)
            throws InterruptedException, ExecutionException {
        MetadataImage image = broker.image();
        long survivingIndex =
                RecoveryState.of(image).progress().survivingIndex().orElseThrow();
        Map<TopicPartition, PartitionChoice> choices = new LinkedHashMap<>();
        for (UUID id : partitionIds) {
            TopicInfo topic = image.topicOf(id).orElseThrow();
            PartitionInfo partition = image.partitionOf(id).orElseThrow();
            choices.put(
                    new TopicPartition(topic.name(), partition.partition()),
                    PartitionChoice.of(
                            topic, partition, held.getOrDefault(id, List.of()), survivingIndex, broker.nodeId()));
        }
        for (List<Continuation> some : choices.values().stream()
                .map(PartitionChoice::continuation)
                .gather(Gatherers.windowFixed(AT_ONCE))
                .toList()) {
            if (broker.quorum()
                            .propose(new MetadataCommand.ContinuePartitions(some))
                            .get()
                    instanceof CommandResult.Refused refused) {
                throw new ExecutionException(new IOException(refused.message()));
            }
        }
        return choices;
    }
}
