package io.barnabas.net.node;

import io.barnabas.log.NetworkCondition;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumNetwork;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.net.broker.network.NetworkMonitor;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteTable;
import io.barnabas.tasks.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acts on the state of the network: adapts timeouts to round-trip times, withdraws this node while it is isolated or its metadata
 * stalls, and moves the leadership of the metadata quorum to a voter that reaches more nodes.
 * All state belongs to the control thread.
 */
final class NetworkReaction {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkReaction.class);

    /** A decision must hold for this many ticks, since the reports of other nodes arrive later than this node's own results. */
    private static final int CONFIRMING_TICKS = 3;

    private static final int TICKS_BETWEEN_TRANSFERS = 20;

    private final int nodeId;
    private final NetworkMonitor monitor;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final Membership membership;
    private int isolatedTicks;
    private int outdoneTicks;
    private CompletableFuture<?> transfer = CompletableFuture.completedFuture(null);
    private List<RouteTable.Fault> logged = List.of();

    NetworkReaction(
            int nodeId, NetworkMonitor monitor, MetadataQuorum quorum, PartitionHost host, Membership membership) {
        this.nodeId = nodeId;
        this.monitor = monitor;
        this.quorum = quorum;
        this.host = host;
        this.membership = membership;
    }

    Task task() {
        return new Task("checking the network", NetworkMonitor.TICK, this::check);
    }

    private void check() {
        monitor.tick();
        NetworkState network = monitor.state();
        QuorumStatus status = quorum.status();
        List<Integer> voters =
                status.voters().stream().map(QuorumStatus.Member::nodeId).toList();
        if (network.isSettled()) {
            logFaults(network.routes());
            countIsolation(network.routes(), voters);
        }
        membership.setWithdrawn(isolatedTicks == CONFIRMING_TICKS || quorum.disk() == MetadataDisk.LEFT_BEHIND);
        if (network.isSettled()) {
            transferIfOutdone(
                    status.leader() == nodeId && !membership.isWithdrawn()
                            ? network.routes()
                                    .betterQuorumLeader(voters.stream()
                                            .filter(this::isNotWithdrawn)
                                            .toList())
                            : Optional.empty());
        }
        Map<Integer, Long> roundTripsMs = new HashMap<>();
        network.timings().forEach((node, timing) -> roundTripsMs.put(node, timing.allowedRoundTripMs()));
        host.setNetwork(new NetworkCondition(
                roundTripsMs,
                network.routes().severed(),
                network.isFenced() || membership.isWithdrawn(),
                membership.isHeard()));
        long toVoters = voters.stream()
                .mapToLong(voter -> roundTripsMs.getOrDefault(voter, 0L))
                .max()
                .orElse(0);
        RouteTable routes = network.routes();
        boolean isSettled = network.isSettled();
        membership.setLeaderUnreachable(isSettled && status.leader() >= 0 && !routes.mayReach(status.leader()));
        quorum.setNetwork(new QuorumNetwork(
                toVoters,
                !membership.isWithdrawn(),
                !isSettled || routes.mayReachMajority(voters),
                routes.reachedOnlyByOthers(voters)));
    }

    /** A voter that has fenced itself would step down at once. */
    private boolean isNotWithdrawn(int voter) {
        return quorum.image().isLive(voter);
    }

    private void logFaults(RouteTable routes) {
        List<RouteTable.Fault> own =
                routes.faults().stream().filter(fault -> fault.from() == nodeId).toList();
        for (RouteTable.Fault fault : own) {
            if (logged.stream().noneMatch(before -> before.describe().equals(fault.describe()))) {
                LOG.warn("{}", fault.describe());
            }
        }
        if (own.isEmpty() && !logged.isEmpty()) {
            LOG.info("this node reaches all running nodes again");
        }
        logged = own;
    }

    private void countIsolation(RouteTable routes, List<Integer> voters) {
        isolatedTicks = routes.isIsolated(voters, isolatedTicks == CONFIRMING_TICKS)
                ? Math.min(isolatedTicks + 1, CONFIRMING_TICKS)
                : 0;
    }

    private void transferIfOutdone(Optional<Integer> better) {
        outdoneTicks = better.isPresent() ? outdoneTicks + 1 : 0;
        if (better.isPresent() && transfer.isDone() && outdoneTicks % TICKS_BETWEEN_TRANSFERS == CONFIRMING_TICKS) {
            LOG.warn(
                    "transferring the leadership of the metadata quorum to node {}, which reaches more nodes",
                    better.get());
            transfer = quorum.transferLeadership(better.get());
        }
    }
}
