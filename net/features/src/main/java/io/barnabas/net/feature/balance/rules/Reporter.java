package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.health.rules.FewReplicas;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Item;
import io.barnabas.net.admin.message.balance.BalanceReport.Moves;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceReport.Progress;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes the {@link BalanceReport} of an input and its plan. */
public final class Reporter {

    /** The speed that is assumed for a node without {@code replica.catchup.bytes.per.second}. */
    private static final long ASSUMED_BYTES_PER_SECOND = 100 << 20;

    /** The time from which on the speed of a run says more than the limit of the speed. */
    private static final long MEASURED_AFTER_MS = 5_000;

    private final BalanceInput input;
    private final MetadataImage image;
    private final MovingReplicas replicas;
    private final int mostListed;

    private Reporter(BalanceInput input, int mostListed) {
        this.input = input;
        this.image = input.image();
        this.replicas = new MovingReplicas(input);
        this.mostListed = mostListed;
    }

    /** @param mostListed the most moves in each list of the report */
    public static BalanceReport report(BalanceInput input, BalancePlan plan, Set<Integer> voters, int mostListed) {
        return new Reporter(input, mostListed).report(plan, voters);
    }

    private BalanceReport report(BalancePlan plan, Set<Integer> voters) {
        BalanceState state = image.balance();
        List<Sized> moving = state.moves().values().stream()
                .filter(plan::advances)
                .sorted(Comparator.comparingLong(Move::startedMs).thenComparing(Move::partitionId))
                .map(move -> new Sized(move, replicas.totalBytes(move), replicas.copiedBytes(move), true))
                .toList();
        List<Sized> planned = plan.steps().stream()
                .map(step -> new Sized(step.move(), step.move().bytes(), 0, false))
                .toList();
        Map<String, Integer> factors = new TreeMap<>();
        state.replicationFactors()
                .forEach((id, factor) -> image.topic(id).ifPresent(topic -> factors.put(topic.name(), factor)));
        Moves plannedMoves = moves(planned);
        return new BalanceReport(
                input.settings().mode(),
                input.nowMs(),
                nodes(plan, voters),
                state.run().map(run -> progress(run, moving, plannedMoves)).orElse(null),
                moves(moving),
                plannedMoves,
                obstacles(plan, voters),
                factors,
                state.history().reversed().stream()
                        .map(move -> new Sized(
                                        move, move.bytes(), move.state() == Move.State.DONE ? move.bytes() : 0, true)
                                .item())
                        .toList(),
                advice(image));
    }

    /** A replication factor that was asked for counts as reached. */
    private static List<String> advice(MetadataImage image) {
        Map<String, IntSummaryStatistics> factors = new HashMap<>();
        image.topics()
                .forEach((name, topic) -> factors.put(
                        name,
                        topic.partitions().stream()
                                .mapToInt(partition -> image.balance()
                                        .replicationFactors()
                                        .getOrDefault(
                                                topic.id(), partition.wanted().size()))
                                .summaryStatistics()));
        FewReplicas few = new FewReplicas(NodeOverrides.stayingNodes(image).size(), factors);
        List<String> topics = few.topics();
        return topics.isEmpty() ? List.of() : List.of(few.text(topics) + " " + few.advice(topics));
    }

    private List<BalanceReport.Obstacle> obstacles(BalancePlan plan, Set<Integer> voters) {
        Optional<BalancePlan.Obstacle> ofVotes = VoterRule.obstacle(input, voters)
                .map(reason -> new BalancePlan.Obstacle(
                        Move.Reason.DECOMMISSION, Kind.WAITING, "A decommissioned node is still a voter: " + reason));
        return Stream.concat(plan.obstacles().stream(), ofVotes.stream())
                .map(one -> new BalanceReport.Obstacle(goalOf(one.goal()), one.kind(), one.text()))
                .toList();
    }

    static BalanceReport.Goal goalOf(Move.Reason reason) {
        return BalanceReport.Goal.valueOf(reason.name());
    }

    private record Sized(Move move, long bytes, long copiedBytes, boolean hasBegun) {

        Item item() {
            return new Item(
                    move.topic() + ":" + PartitionIds.partition(move.partitionId()),
                    move.from(),
                    move.to(),
                    move.disk()
                            .map(disk -> new BalanceReport.Disk(disk.node(), disk.path()))
                            .orElse(null),
                    goalOf(move.reason()),
                    bytes,
                    copiedBytes,
                    hasBegun ? move.startedMs() : 0,
                    move.endedMs(),
                    move.state() == Move.State.CANCELLED);
        }
    }

    private List<BalanceReport.Node> nodes(BalancePlan plan, Set<Integer> voters) {
        Map<Integer, Integer> present = new HashMap<>();
        Map<Integer, Integer> leaders = new HashMap<>();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                partition.replicas().forEach(node -> present.merge(node, 1, Integer::sum));
                if (image.isLive(partition.leader())) {
                    leaders.merge(partition.leader(), 1, Integer::sum);
                }
            }
        }
        return image.nodes().values().stream()
                .map(node -> new BalanceReport.Node(
                        node.id(),
                        node.rack().orElse(null),
                        input.stateOf(node.id()),
                        voters.contains(node.id()),
                        diskPercent(node),
                        present.getOrDefault(node.id(), 0),
                        Objects.requireNonNull(plan.before().get(node.id()))
                                .withLeaders(leaders.getOrDefault(node.id(), 0)),
                        Objects.requireNonNull(plan.after().get(node.id()))))
                .toList();
    }

    private int diskPercent(NodeInfo node) {
        NodeLoad load = input.loads().get(node.id());
        if (load == null || load.volumes().isEmpty()) {
            return -1;
        }
        long used =
                load.volumes().stream().mapToLong(NodeLoad.Volume::usedBytes).sum();
        long total =
                load.volumes().stream().mapToLong(NodeLoad.Volume::totalBytes).sum();
        return (int) Math.round(100.0 * used / total);
    }

    private Moves moves(List<Sized> moves) {
        Map<String, Integer> byReason = new TreeMap<>();
        Map<Integer, Long> sent = new HashMap<>();
        for (Sized one : moves) {
            byReason.merge(one.move().reason().name().toLowerCase(Locale.ROOT), 1, Integer::sum);
            int sender = one.move()
                    .disk()
                    .map(Move.Directory::node)
                    .or(() -> image.partitionOf(one.move().partitionId()).map(PartitionInfo::leader))
                    .orElse(PartitionInfo.NO_LEADER);
            sent.merge(sender, one.bytes() - one.copiedBytes(), Long::sum);
        }
        long seconds = sent.entrySet().stream()
                .mapToLong(node -> Math.ceilDiv(node.getValue(), speedOf(node.getKey())))
                .max()
                .orElse(0);
        return new Moves(
                moves.size(),
                moves.stream().mapToLong(Sized::bytes).sum(),
                seconds,
                byReason,
                moves.stream().limit(mostListed).map(Sized::item).toList());
    }

    private long speedOf(int node) {
        NodeLoad load = input.loads().get(node);
        return load == null || load.catchUpBytesPerSecond() == 0
                ? ASSUMED_BYTES_PER_SECOND
                : load.catchUpBytesPerSecond();
    }

    private Progress progress(BalanceState.Run run, List<Sized> moving, Moves planned) {
        List<Sized> own = moving.stream()
                .filter(one -> one.move().reason() != Move.Reason.MANUAL)
                .toList();
        Moves underWay = moves(own);
        long doneBytes =
                run.doneBytes() + own.stream().mapToLong(Sized::copiedBytes).sum();
        long totalBytes = run.doneBytes() + underWay.bytes() + planned.bytes();
        int totalMoves = run.doneMoves() + underWay.count() + planned.count();
        double share =
                totalBytes > 0 ? (double) doneBytes / totalBytes : (double) run.doneMoves() / Math.max(1, totalMoves);
        long elapsedMs = input.nowMs() - run.startedMs();
        long secondsLeft = share > 0 && elapsedMs >= MEASURED_AFTER_MS
                ? Math.round(elapsedMs / 1_000.0 * (1 - share) / share)
                : underWay.seconds() + planned.seconds();
        // 100 % is said only of a run that has nothing left to do.
        int percent = (int) Math.min(100 * share, run.doneMoves() < totalMoves ? 99 : 100);
        return new Progress(
                run.requests() > 0,
                run.startedMs(),
                run.doneMoves(),
                totalMoves,
                doneBytes,
                totalBytes,
                percent,
                secondsLeft);
    }
}
