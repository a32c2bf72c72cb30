package io.barnabas.net.broker.metrics;

import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.rules.MarkerLag;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the committed offsets and the lag of the groups that this node coordinates. One pass reads a limited number of groups and
 * offsets: first the groups with members, then the others, each by name.
 */
public final class GroupLagReader {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLagReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_OFFSETS = 8 * Family.MAX_SERIES;

    /** The number of groups about which the coordinator is asked together. Requests of clients wait behind them. */
    private static final int GROUPS_AT_ONCE = 64;

    private final ReplicaAccess broker;
    private final GroupCoordinator coordinator;
    private final PartitionEnds ends;
    private final MarkerSearch markers;
    private final int maxGroups;
    private final int maxOffsets;

    public GroupLagReader(ReplicaAccess broker, GroupCoordinator coordinator) {
        this(broker, coordinator, Family.MAX_SERIES, MAX_OFFSETS);
    }

    GroupLagReader(ReplicaAccess broker, GroupCoordinator coordinator, int maxGroups, int maxOffsets) {
        this.broker = broker;
        this.coordinator = coordinator;
        this.ends = new PartitionEnds(broker);
        this.markers = new MarkerSearch(broker);
        this.maxGroups = maxGroups;
        this.maxOffsets = maxOffsets;
    }

    /**
     * The result of a pass.
     *
     * @param ends the end offsets of the partitions whose leader has answered
     * @param markersFrom the offsets from which partitions have only transaction markers
     * @param isComplete whether the pass has read all groups
     */
    public record Lags(
            List<Group> groups,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, Long> markersFrom,
            boolean isComplete) {

        /** The number of records that a group has yet to read, in all partitions whose end is known. */
        public long lag(Group group) {
            return group.positions().stream()
                    .mapToLong(position -> lag(position).orElse(0))
                    .sum();
        }

        OptionalLong lag(Position position) {
            Long end = ends.get(position.partition());
            if (end == null) {
                return OptionalLong.empty();
            }
            long recordsEnd = position.isOffset() ? markersFrom.getOrDefault(position.partition(), end) : end;
            return OptionalLong.of(position.committed() >= recordsEnd ? 0 : end - position.committed());
        }
    }

    /** @param members the number of members */
    public record Group(String name, int members, List<Position> positions) {}

    /**
     * The position of a group in one partition.
     *
     * @param isOffset false for a share group, whose unfinished records may be anywhere
     */
    public record Position(TopicPartition partition, long committed, boolean isOffset) {}

    /** Reads the groups, and blocks for some seconds at most. Groups that cannot be read in that time are left out. */
    public Lags read() throws InterruptedException {
        Pass pass = new Pass();
        boolean isComplete = false;
        try {
            isComplete = pass.readAll();
        } catch (ExecutionException | TimeoutException | UncheckedIOException e) {
            LOG.warn("the lag of some groups could not be read: {}", e.toString());
        }
        coordinator.reportLagLoad(
                Math.max(pass.groups.size() / (double) maxGroups, pass.offsets / (double) maxOffsets));
        Map<TopicPartition, Long> known = ends.of(pass.partitions.keySet()).join();
        Map<TopicPartition, Long> lowest = pass.groups.stream()
                .flatMap(group -> group.positions().stream())
                .filter(one -> one.isOffset()
                        && MarkerLag.isPossible(one.committed(), known.getOrDefault(one.partition(), 0L)))
                .collect(Collectors.toMap(Position::partition, Position::committed, Math::min));
        return new Lags(pass.groups, known, markers.find(lowest, known), isComplete);
    }

    /** The pending answers of the coordinator about a group. */
    private record Asked(
            GroupSummary group, CompletableFuture<Integer> members, CompletableFuture<GroupResponse> shares) {}

    private final class Pass {

        private final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        private final List<Group> groups = new ArrayList<>();
        /** One instance of each partition, which all positions share. */
        private final Map<TopicPartition, TopicPartition> partitions = new HashMap<>();

        private int offsets;

        /** Returns false if it ends at a limit, or shards are missing. */
        boolean readAll() throws InterruptedException, ExecutionException, TimeoutException {
            GroupCoordinator.Listing listing = await(coordinator.list());
            List<GroupSummary> all = new ArrayList<>(listing.groups());
            all.sort(Comparator.comparing(GroupLagReader::isEmpty).thenComparing(GroupSummary::group));
            for (int from = 0; from < all.size(); from += GROUPS_AT_ONCE) {
                List<GroupSummary> some = all.subList(from, Math.min(all.size(), from + GROUPS_AT_ONCE));
                for (Asked asked : some.stream().map(GroupLagReader.this::ask).toList()) {
                    if (groups.size() >= maxGroups || offsets >= maxOffsets || System.nanoTime() - deadlineNs > 0) {
                        return false;
                    }
                    List<Position> positions = positions(asked);
                    groups.add(new Group(asked.group().group(), await(asked.members()), positions));
                    offsets += positions.size();
                }
                // Virtual threads are not preempted, and the node's heartbeats need one too.
                Thread.yield();
            }
            return listing.isComplete();
        }

        private List<Position> positions(Asked asked)
                throws InterruptedException, ExecutionException, TimeoutException {
            if (await(asked.shares()) instanceof GroupResponse.SharesRead read) {
                return read.progress().stream()
                        .map(one -> position(one.topic(), one.partition(), one.finished(), false))
                        .toList();
            }
            // Read on this thread, since the coordinator serves no client while it reads.
            MetadataImage image = broker.image();
            return coordinator.committedOffsets(asked.group().group()).stream()
                    .filter(offset -> offset.isOfLivingTopic(image))
                    .map(offset -> position(offset.topic(), offset.partition(), offset.offset(), true))
                    .toList();
        }

        private Position position(String topic, int partition, long offset, boolean isOffset) {
            return new Position(
                    partitions.computeIfAbsent(new TopicPartition(topic, partition), id -> id), offset, isOffset);
        }

        private <T> T await(CompletableFuture<T> answer)
                throws InterruptedException, ExecutionException, TimeoutException {
            return answer.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private static boolean isEmpty(GroupSummary group) {
        return group.state().equals("Empty");
    }

    private Asked ask(GroupSummary group) {
        GroupRequest describe = switch (group.type()) {
            case CLASSIC -> new GroupRequest.DescribeClassic(group.group());
            case CONSUMER -> new GroupRequest.DescribeConsumer(group.group());
            case STREAMS -> new GroupRequest.DescribeStreams(group.group());
            case SHARE -> new GroupRequest.DescribeShare(group.group());
        };
        return new Asked(
                group,
                isEmpty(group)
                        ? CompletableFuture.completedFuture(0)
                        : coordinator.submit(describe).thenApply(GroupLagReader::members),
                group.type() == GroupSummary.Type.SHARE
                        ? coordinator.submit(new GroupRequest.ReadShares(group.group()))
                        : CompletableFuture.completedFuture(new GroupResponse.Done()));
    }

    private static int members(GroupResponse described) {
        return switch (described) {
            case GroupResponse.ClassicDescription classic -> classic.members().size();
            case GroupResponse.ConsumerDescription consumer ->
                consumer.members().size();
            case GroupResponse.ShareDescription share -> share.members().size();
            case GroupResponse.StreamsDescription streams -> streams.members().size();
            default -> 0;
        };
    }
}
