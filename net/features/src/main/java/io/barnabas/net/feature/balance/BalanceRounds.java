package io.barnabas.net.feature.balance;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.MetadataUnavailableException;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.BalanceInput;
import io.barnabas.net.feature.balance.rules.BalancePlan;
import io.barnabas.net.feature.balance.rules.BalancePlanner;
import io.barnabas.net.feature.balance.rules.Conclusions;
import io.barnabas.net.feature.balance.rules.IncomingDisks;
import io.barnabas.net.feature.balance.rules.MoveBudget;
import io.barnabas.net.feature.balance.rules.MoveWatch;
import io.barnabas.net.feature.balance.rules.Orders;
import io.barnabas.net.feature.balance.rules.Orders.RefusedOrderException;
import io.barnabas.net.feature.balance.rules.Reporter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of the balancer on the quorum's leader. A round keeps nothing for the next: it plans anew from the metadata and
 * the loads, which is why another leader can take over at any time. All methods block, and are for one thread.
 */
final class BalanceRounds {

    private static final Logger LOG = LoggerFactory.getLogger(BalanceRounds.class);
    private static final int LISTED_IN_STATUS = 100;
    private static final int LISTED_IN_PLAN = 20_000;
    private static final short ALTER_LOG_DIRS_VERSION = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final PeerAccess broker;
    private final MetadataQuorum quorum;
    private final Function<Map<Integer, NodeLoad>, BalanceInput> inputs;
    private final MoveWatch moveWatch = new MoveWatch();
    /** The goals that were blocked in the last round, which is logged only when it begins. */
    private Set<Move.Reason> blocked = Set.of();

    /** @param inputs makes the input of this moment with given loads */
    BalanceRounds(PeerAccess broker, MetadataQuorum quorum, Function<Map<Integer, NodeLoad>, BalanceInput> inputs) {
        this.broker = broker;
        this.quorum = quorum;
        this.inputs = inputs;
    }

    static Set<Integer> votersOf(QuorumStatus status) {
        return status.voters().stream().map(QuorumStatus.Member::nodeId).collect(Collectors.toSet());
    }

    /** Fails if the voters are unknown, since a node that is reported without a vote may be switched off. */
    private Set<Integer> voters() throws ExecutionException {
        Set<Integer> voters = votersOf(quorum.status());
        if (voters.isEmpty()) {
            throw new ExecutionException(
                    new MetadataUnavailableException("the voters of the metadata quorum are unknown", null));
        }
        return voters;
    }

    private BalanceInput survey() {
        return inputs.apply(Loads.collect(broker, broker.image()));
    }

    /** Notes the moves that have ended, begins those that the budget allows, and returns the state after that. */
    BalanceReport run() throws ExecutionException, InterruptedException {
        BalanceInput input = survey();

        Optional<MetadataCommand.EndMoves> ends = moveWatch.look(input);
        if (ends.isPresent()) {
            propose(ends.get());
            // The figures of the disks have to be newer than the end of each move that no longer counts as incoming.
            input = survey();
        }
        BalancePlan plan = BalancePlanner.plan(input);
        logBlocks(plan);
        List<BalancePlan.Step> begun = MoveBudget.select(input, plan);
        if (!begun.isEmpty()) {
            begin(input, begun, plan);
        }
        for (MetadataCommand conclusion : Conclusions.of(input, plan, voters())) {
            LOG.info("{}", conclusion);
            propose(conclusion);
        }
        BalanceInput after = inputs.apply(input.loads());
        boolean hasOtherNodes =
                !after.image().nodes().keySet().equals(input.image().nodes().keySet());
        BalancePlan rest = hasOtherNodes ? BalancePlanner.plan(after) : plan.withoutBegun(after);
        return Reporter.report(after, rest, voters(), LISTED_IN_STATUS);
    }

    private void logBlocks(BalancePlan plan) {
        Set<Move.Reason> now = new HashSet<>();
        for (BalancePlan.Obstacle obstacle : plan.obstacles()) {
            if (obstacle.kind() == Kind.BLOCKED) {
                now.add(obstacle.goal());
                if (!blocked.contains(obstacle.goal())) {
                    LOG.warn("{}", obstacle.text());
                }
            }
        }
        blocked = now;
    }

    private void begin(BalanceInput input, List<BalancePlan.Step> steps, BalancePlan plan)
            throws ExecutionException, InterruptedException {
        LOG.info(
                "starting {} of {} ({} to copy in total): {}",
                steps.size(),
                Words.count(plan.steps().size(), "planned move"),
                Words.size(plan.bytes()),
                Words.some(steps.stream().map(step -> describe(step.move())).toList()));
        List<Move> moves = steps.stream().map(BalancePlan.Step::move).toList();
        for (Map.Entry<Move.Directory, List<Move>> disk :
                IncomingDisks.choose(input, moves).entrySet()) {
            place(input.image(), disk.getValue(), disk.getKey());
        }
        propose(new MetadataCommand.StartMoves(
                steps.stream().map(BalancePlan.Step::planned).toList()));
        MetadataImage image = broker.image();
        for (Move move : moves) {
            if (move.disk().isPresent() && move.equals(image.balance().moves().get(move.partitionId()))) {
                place(image, List.of(move), move.disk().get());
            }
        }
    }

    private static String describe(Move move) {
        return move.topic() + ":" + PartitionIds.partition(move.partitionId()) + " "
                + move.disk()
                        .map(disk -> "to " + disk.path() + " on node " + disk.node())
                        .orElse(move.from() + " to " + move.to())
                + " (" + move.reason() + ")";
    }

    /**
     * Has a node put the replicas of moves into a directory: it copies those that it has, and creates the others there when they
     * come. If it does not, a later round finds no copy or no room, and gives the move up.
     */
    private void place(MetadataImage image, List<Move> moves, Move.Directory target) throws InterruptedException {
        AlterReplicaLogDir directory = new AlterReplicaLogDir().setPath(target.path());
        moves.stream()
                .collect(Collectors.groupingBy(
                        Move::topic,
                        Collectors.mapping(move -> PartitionIds.partition(move.partitionId()), Collectors.toList())))
                .forEach((topic, partitions) -> directory
                        .topics()
                        .add(new AlterReplicaLogDirTopic().setName(topic).setPartitions(partitions)));
        AlterReplicaLogDirsRequestData request = new AlterReplicaLogDirsRequestData();
        request.dirs().add(directory);
        try {
            broker.peers()
                    .ask(image.node(target.node()).orElseThrow(), ALTER_LOG_DIRS_VERSION, request, TIMEOUT)
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            LOG.info("cannot place replicas in {} on node {}: {}", target.path(), target.node(), Causes.message(e));
        }
    }

    /** Returns what would move if an operator asked for all goals now. */
    BalanceReport plan() throws ExecutionException {
        BalanceInput present = survey();
        BalanceInput asked = present.with(present.image(), true);
        return Reporter.report(asked, BalancePlanner.plan(asked), voters(), LISTED_IN_PLAN);
    }

    /** Checks an order, records it unless it is a dry run, and returns the plan for it. */
    BalanceReport order(BalanceRequest request) throws RefusedOrderException, ExecutionException, InterruptedException {
        Set<Integer> voters = voters();
        Orders.Accepted accepted = new Orders(survey(), voters).check(request);
        if (!request.dryRun()) {
            LOG.info("{}", request);
            for (MetadataCommand command : accepted.commands()) {
                if (propose(command) instanceof CommandResult.Refused refused) {
                    throw new RefusedOrderException(refused.message());
                }
            }
        }
        return Reporter.report(accepted.input(), accepted.plan(), voters, LISTED_IN_PLAN);
    }

    CommandResult propose(MetadataCommand command) throws ExecutionException, InterruptedException {
        return quorum.propose(command).get();
    }
}
