package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Groups that each have a plain connection to their coordinator, and commit an offset for every partition of a topic as
 * soon as their last commit is confirmed. A group follows its coordinator to another node.
 */
public final class PlainCommitters implements AutoCloseable {

    private static final short FIND_VERSION = 4;
    private static final short COMMIT_VERSION = 8;
    private static final int GROUPS_PER_FIND = 100;

    private final BenchTopic topic;
    private final PlainConnections connections;
    private final List<Group> groups = new ArrayList<>();
    private final IntPredicate mayCoordinate;

    private record Group(String id, PlainConnections.Connection connection) {}

    /** Connects all groups, so that this takes no part of the warm-up or the measurement. */
    public PlainCommitters(ClusterClient cluster, BenchTopic topic, int count) {
        this(cluster, topic, count, _ -> true);
    }

    /** @param mayCoordinate selects the nodes that receive the commits, by id; it must accept a node that coordinates groups */
    public PlainCommitters(ClusterClient cluster, BenchTopic topic, int count, IntPredicate mayCoordinate) {
        this.topic = topic;
        this.mayCoordinate = mayCoordinate;
        this.connections = new PlainConnections(cluster);
        try (Admin admin = cluster.admin();
                KafkaConnection any = cluster.connect(
                        cluster.get(admin.describeCluster().nodes()).iterator().next(), PlainRetries.TIMEOUT)) {
            // In steps, since a node that gets many connections passes groups on to others.
            while (groups.size() < count) {
                List<Coordinator> some = coordinators(any, Math.min(GROUPS_PER_FIND, count - groups.size()));
                List<PlainConnections.Connection> opened = connections.open(
                        some.stream().map(PlainCommitters::node).toList());
                for (int i = 0; i < some.size(); i++) {
                    groups.add(new Group(some.get(i).key(), opened.get(i)));
                }
            }
        } catch (IOException e) {
            connections.close();
            throw new CommandFailedException("cannot connect " + count + " groups: " + Failures.line(e), e);
        }
    }

    private static Node node(Coordinator found) {
        return new Node(found.nodeId(), found.host(), found.port());
    }

    /** Returns the coordinators of that many new groups. */
    private List<Coordinator> coordinators(KafkaConnection any, int count) throws IOException {
        long deadline = System.nanoTime() + PlainRetries.TIMEOUT.toNanos();
        List<Coordinator> all = new ArrayList<>();
        while (all.size() < count) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("none of the chosen nodes coordinates groups");
            }
            List<String> ids = Stream.generate(() -> "bench-" + UUID.randomUUID())
                    .limit(count - all.size())
                    .toList();
            find(any, new FindCoordinatorRequestData().setCoordinatorKeys(ids)).stream()
                    .filter(found -> mayCoordinate.test(found.nodeId()))
                    .forEach(all::add);
        }
        return all;
    }

    private static List<Coordinator> find(KafkaConnection any, FindCoordinatorRequestData request) throws IOException {
        long begun = System.nanoTime();
        while (true) {
            List<Coordinator> found = any.call(
                            ApiKeys.FIND_COORDINATOR, FIND_VERSION, request, FindCoordinatorResponseData.class)
                    .coordinators();
            if (found.stream()
                    .noneMatch(one -> PlainRetries.isNeeded("finding a coordinator", one.errorCode(), begun))) {
                return found;
            }
            Pause.of(PlainRetries.BACKOFF);
        }
    }

    /** Starts to commit. Close the load before this object. */
    public RunningLoad start(BenchNodes nodes) {
        return new RunningLoad(nodes, List.of(tally -> {
            groups.forEach(group -> commit(group, 0, System.nanoTime(), tally));
            connections.runWhile(tally::isRunning);
        }));
    }

    /** A commit that is retried counts once, and is timed from its first attempt. */
    private void commit(Group group, long offset, long begun, RunningLoad.Tally tally) {
        group.connection().send(request(group, offset), COMMIT_VERSION, OffsetCommitResponseData.class, response -> {
            long now = System.nanoTime();
            if (response.topics().getFirst().partitions().stream()
                    .anyMatch(partition -> PlainRetries.isNeeded("a commit", partition.errorCode(), begun))) {
                connections.at(
                        now + PlainRetries.BACKOFF.toNanos(),
                        () -> follow(group, begun, moved -> commit(moved, offset, begun, tally)));
            } else {
                tally.add(1, now - begun);
                commit(group, offset + 1, now, tally);
            }
        });
    }

    /** Connects a group to its present coordinator. One that has moved to an excluded node is replaced by a new group. */
    private void follow(Group group, long begun, Consumer<Group> next) {
        var request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of(group.id()));
        group.connection().send(request, FIND_VERSION, FindCoordinatorResponseData.class, response -> {
            Coordinator found = response.coordinators().getFirst();
            long now = System.nanoTime();
            if (PlainRetries.isNeeded("finding a coordinator", found.errorCode(), begun)) {
                connections.at(now + PlainRetries.BACKOFF.toNanos(), () -> follow(group, begun, next));
            } else if (mayCoordinate.test(found.nodeId())) {
                connections.at(now, () -> next.accept(reconnect(group, found)));
            } else {
                follow(new Group("bench-" + UUID.randomUUID(), group.connection()), begun, next);
            }
        });
    }

    private Group reconnect(Group group, Coordinator found) {
        group.connection().close();
        try {
            return new Group(group.id(), connections.connect(node(found)));
        } catch (IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private OffsetCommitRequestData request(Group group, long offset) {
        List<OffsetCommitRequestPartition> partitions = IntStream.range(0, topic.partitions())
                .mapToObj(partition -> new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset)
                        .setCommittedMetadata(""))
                .toList();
        return new OffsetCommitRequestData()
                .setGroupId(group.id())
                .setTopics(List.of(
                        new OffsetCommitRequestTopic().setName(topic.name()).setPartitions(partitions)));
    }

    @Override
    public void close() {
        connections.close();
    }
}
