package io.barnabas.net.feature.balance;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.balance.rules.BalanceInput;
import io.barnabas.net.feature.balance.rules.NodeWatch;
import io.barnabas.net.feature.balance.rules.Orders.RefusedOrderException;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on every node, where it measures traffic and watches the nodes. On the leader of the metadata quorum it also changes
 * the voters, runs {@link BalanceRounds}, and answers requests. All state belongs to its one thread, which may block.
 */
public final class Balancer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);
    private static final long TICK_MS = 250;

    /** The pause between rounds while there is work, and the age up to which a report answers a question. */
    private static final long BUSY_PAUSE_MS = 500;

    /** The pause is at least this many times as long as a round takes, which is long with many partitions. */
    private static final int PAUSE_FACTOR = 5;

    private static final long LONGEST_BUSY_PAUSE_MS = 5_000;
    private static final int SAMPLES_IN_WINDOW = 720;
    private static final int MOST_WAITING_REQUESTS = 32;
    private static final Duration ORDER_TIMEOUT = Duration.ofSeconds(25);

    private final PeerAccess broker;
    private final MetadataQuorum quorum;
    private final TopicTraffic traffic;
    private final ScheduledExecutorService thread = TaskRunner.newThreads("balancer", 1);
    private final Semaphore waitingRequests = new Semaphore(MOST_WAITING_REQUESTS);
    private final NodeWatch nodeWatch = new NodeWatch(0);
    private final Voters voters;
    private final BalanceRounds rounds;

    /** The time during which this node has known a leader of the quorum. Without one, no node could have come back. */
    private long quorumClockMs;

    private long tickedMs = clockMs();
    private long sampledMs = tickedMs;
    private long roundEndedMs = tickedMs;
    private long busyPauseMs = BUSY_PAUSE_MS;

    /** The term in which this node has caught up as the leader. */
    private long ledTerm = -1;

    private BalanceState stateAfterRound = BalanceState.NONE;
    private volatile @Nullable BalanceReport report;

    /** Creates a balancer that does nothing by itself until it is started. */
    public Balancer(PeerAccess broker, MetadataQuorum quorum, TopicTraffic traffic) {
        this.broker = broker;
        this.quorum = quorum;
        this.traffic = traffic;
        this.voters = new Voters(quorum);
        this.rounds = new BalanceRounds(broker, quorum, this::input);
    }

    public void start(TaskRunner tasks) {
        tasks.start(
                new Task("balancing", Duration.ofMillis(TICK_MS), this::tickOrWait).hangsAfter(Duration.ofMinutes(10)),
                thread);
    }

    /** Checks and begins the removal of a node. Fails with an {@link AdminException} if it cannot be removed. */
    CompletableFuture<?> decommission(int node, boolean dryRun) {
        BalanceRequest request = BalanceRequest.forNodes(BalanceRequest.Action.DECOMMISSION, List.of(node), dryRun);
        return broker.quorumLeader()
                .map(leader -> broker.peers().ask(leader, AdminApis.BALANCE_ORDER, request, ORDER_TIMEOUT))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        AdminException.unavailable("the metadata quorum currently has no leader")));
    }

    private static long clockMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** The report of the last round; empty on a node that does not lead the quorum, and when no round was needed yet. */
    public Optional<BalanceReport> lastReport() {
        return Optional.ofNullable(report);
    }

    private BalanceInput input(Map<Integer, NodeLoad> loads) {
        MetadataImage image = broker.image();
        nodeWatch.look(image, quorumClockMs);
        return new BalanceInput(
                image,
                BalanceSettingsReader.of(broker),
                image.balance().isRequested(),
                broker.nowMs(),
                loads,
                nodeWatch.awayMs(quorumClockMs),
                nodeWatch.stableMs(quorumClockMs));
    }

    /** A missing quorum is reported elsewhere, and is no failure of the balancer. */
    private void tickOrWait() throws InterruptedException {
        try {
            tick();
        } catch (ExecutionException e) {
            LOG.info("the balancer is waiting for the metadata quorum: {}", Causes.message(e));
        }
    }

    private void tick() throws ExecutionException, InterruptedException {
        long now = clockMs();
        boolean mayChangeVoters = voters.isIdle();
        QuorumStatus status = quorum.status();
        quorumClockMs += status.leader() >= 0 ? now - tickedMs : 0;
        tickedMs = now;
        BalanceInput input = input(Map.of());
        long windowMs = input.settings().trafficWindowMs();
        if (now - sampledMs > windowMs / SAMPLES_IN_WINDOW) {
            traffic.partitions().sample(now - sampledMs, windowMs);
            sampledMs = now;
        }
        if (status.leader() != broker.nodeId()) {
            report = null;
        } else if (!isRecovering()) {
            if (ledTerm != status.term()) {
                catchUp(status);
                return;
            }
            if (mayChangeVoters) {
                voters.look(input, BalanceRounds.votersOf(status));
            }
            if (isRoundDue(input, now)) {
                round();
            }
        }
    }

    /** Until a recovery of the quorum has finished, the metadata may be older than the replicas on the disks. */
    private boolean isRecovering() {
        return RecoveryState.of(broker.image()).isUnfinished();
    }

    /** Applies all that earlier leaders have decided, so that no decision is made on an old image. */
    private void catchUp(QuorumStatus status) throws ExecutionException, InterruptedException {
        rounds.propose(MetadataCommand.NOTHING);
        ledTerm = status.term();
    }

    private boolean isRoundDue(BalanceInput input, long now) {
        MetadataImage image = input.image();
        BalanceState state = image.balance();
        BalanceReport last = report;
        boolean hasWork = state.run().isPresent()
                || !state.replicationFactors().isEmpty()
                || !state.moves().equals(stateAfterRound.moves())
                || last != null && last.moving().count() > 0
                || image.nodes().keySet().stream().anyMatch(node -> NodeOverrides.isDecommissioned(image, node));
        if (hasWork) {
            return now - roundEndedMs >= busyPauseMs;
        }
        boolean isIdle = input.settings().mode() == BalanceSettings.Mode.OFF
                && state.moves().isEmpty()
                && state.assignedTopics().isEmpty();
        if (isIdle) {
            report = null;
            return false;
        }
        // A round that came just before the nodes counted as settled is repeated as soon as they do.
        long settledForMs = input.stableMs() - input.settings().intervalMs();
        long sinceMs = now - roundEndedMs;
        return sinceMs >= Math.max(busyPauseMs, input.settings().intervalMs())
                || sinceMs >= busyPauseMs && settledForMs >= 0 && settledForMs < sinceMs;
    }

    private BalanceReport round() throws ExecutionException, InterruptedException {
        long begun = clockMs();
        try {
            BalanceReport made = rounds.run();
            stateAfterRound = broker.image().balance();
            report = made;
            return made;
        } finally {
            roundEndedMs = clockMs();
            busyPauseMs = Math.clamp(PAUSE_FACTOR * (roundEndedMs - begun), BUSY_PAUSE_MS, LONGEST_BUSY_PAUSE_MS);
        }
    }

    /** Answers a request on the quorum's leader, or fails with an {@link AdminException}. */
    CompletableFuture<BalanceReport> answer(BalanceRequest request) {
        if (!waitingRequests.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    AdminException.unavailable("too many requests are waiting for the balancer"));
        }
        try {
            return CompletableFuture.supplyAsync(() -> answerNow(request), thread)
                    .whenComplete((_, _) -> waitingRequests.release());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(AdminException.unavailable("the node is stopping"));
        }
    }

    private BalanceReport answerNow(BalanceRequest request) {
        try {
            QuorumStatus status = quorum.status();
            if (status.leader() != broker.nodeId()) {
                throw AdminException.unavailable("node " + broker.nodeId() + " no longer leads the metadata quorum");
            }
            if (ledTerm != status.term()) {
                catchUp(status);
            }
            if (isRecovering()) {
                throw AdminException.refused("'barnabas quorum recover' has not finished");
            }
            return carryOut(request);
        } catch (RefusedOrderException e) {
            throw AdminException.refused(Causes.message(e));
        } catch (ExecutionException e) {
            throw AdminException.unavailable(Causes.message(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw AdminException.unavailable("the node is stopping");
        }
    }

    private BalanceReport carryOut(BalanceRequest request)
            throws RefusedOrderException, ExecutionException, InterruptedException {
        if (request.action() == BalanceRequest.Action.PLAN) {
            return rounds.plan();
        }
        if (request.action().isOrder()) {
            // No later question may be answered from the time before the order.
            report = null;
            return rounds.order(request);
        }
        BalanceReport last = report;
        return last != null && clockMs() - roundEndedMs < busyPauseMs ? last : round();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
