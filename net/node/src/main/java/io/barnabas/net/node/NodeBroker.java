package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.BrokerSettings;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.Transactions;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.tasks.TaskRunner;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The parts of a node that its Kafka handlers use. */
record NodeBroker(
        int nodeId,
        MetadataQuorum quorum,
        GroupCoordinator groups,
        OffsetsView offsets,
        Transactions transactions,
        Peers peers,
        TopicTraffic traffic,
        ClusterClock clock,
        TaskRunner tasks,
        RecordMemory recordMemory,
        PartitionHost partitions,
        BooleanSupplier cutOff,
        Supplier<NetworkState> networkState,
        StateBudget budget,
        EventLog events,
        BrokerSettings settings)
        implements Broker {

    private static final Leadership UNKNOWN = new Leadership(PartitionInfo.NO_LEADER, -1, false);

    @Override
    public Optional<PartitionReplica> replica(UUID topicId, int partition) {
        return quorum.image()
                .partition(topicId, partition)
                .flatMap(info -> partitions.replica(PartitionIds.of(topicId, partition)));
    }

    @Override
    public Leadership leaderOf(UUID topicId, int partition) {
        return leaderOf(quorum, partitions, topicId, partition);
    }

    /** As {@link Broker#leaderOf}, for callers that run before there is a broker. */
    static Leadership leaderOf(MetadataQuorum quorum, PartitionHost partitions, UUID topicId, int partition) {
        Optional<PartitionInfo> reported = quorum.image().partition(topicId, partition);
        if (reported.isEmpty()) {
            return UNKNOWN;
        }
        PartitionInfo info = reported.get();
        return partitions
                .replica(PartitionIds.of(topicId, partition))
                .map(PartitionReplica::leadership)
                .filter(local -> local.leader() >= 0 && local.epoch() >= info.leaderEpoch())
                .orElseGet(() -> new Leadership(info.leader(), info.leaderEpoch(), false));
    }

    @Override
    public Optional<OffsetsView> offsetsView() {
        return Optional.of(offsets);
    }

    @Override
    public boolean isCutOff() {
        return cutOff.getAsBoolean();
    }

    @Override
    public NetworkState network() {
        return networkState.get();
    }
}
