package io.barnabas.metadata.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.group.GroupResponse.StreamsHeartbeatDone;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.StreamsStatus;
import io.barnabas.metadata.rules.group.streams.StreamsStatus.Code;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StreamsGroupTest {

    private static final TaskRole ACTIVE = new TaskRole("0", true);
    private static final GroupResponse DONE = new GroupResponse.Done();

    private TestShard shard;

    @BeforeEach
    void begin() {
        shard = TestShard.withDefaults();
        shard.topic("in", 4);
        shard.topic("log", 4);
        set("streams.initial.rebalance.delay.ms", 0);
    }

    private void set(String key, Object value) {
        Map<String, String> own = new HashMap<>(GroupOverrides.of(shard.image(), "g"));
        own.put(key, value.toString());
        shard.image(shard.image().withConfigs(new ConfigResource.Group("g"), own));
    }

    private static Topology reading(String topic) {
        var log = new Topology.InternalTopic(0, (short) 0, Map.of());
        return new Topology(
                0,
                Map.of(
                        "0",
                        new Topology.Subtopology(Set.of(topic), Map.of(), Set.of(), Map.of("log", log), List.of())));
    }

    /** A stream thread that names its tasks as the Java client does: after a new assignment, and after a failure. */
    private final class Client {
        final String id;
        final String process;
        Optional<String> instance = Optional.empty();
        Topology topology = reading("in");
        boolean shutdown;
        boolean confirms;
        int epoch;
        int endpointsEpoch;
        List<GroupResponse.EndpointPartitions> endpoints = List.of();
        Map<TaskRole, Set<Integer>> told = Map.of();
        Map<TaskRole, Set<Integer>> running = Map.of();
        Map<TaskRole, Set<Integer>> sent;

        Client(String id, String process) {
            this.id = id;
            this.process = process;
        }

        /** Sends a heartbeat whose answer is lost. */
        GroupResponse send(int withEpoch) {
            var client = new StreamsClient(
                    id,
                    "/host",
                    instance,
                    Optional.empty(),
                    Optional.of(30_000),
                    Optional.of(process),
                    Optional.of(new StreamsClient.Endpoint(process, 80)),
                    Optional.empty());
            var report = new GroupRequest.TaskReport(
                    Optional.of(running).filter(tasks -> !tasks.equals(sent)), Optional.empty(), Optional.empty());
            sent = null;
            return shard.call(new GroupRequest.StreamsHeartbeat(
                    "g",
                    id,
                    withEpoch,
                    client,
                    Optional.of(topology).filter(any -> withEpoch == 0),
                    report,
                    endpointsEpoch,
                    shutdown));
        }

        List<Code> beat() {
            GroupResponse response = send(epoch);
            if (response instanceof StreamsHeartbeatDone done) {
                epoch = done.memberEpoch();
                sent = running;
                confirms |= !done.assignment().orElse(told).equals(told);
                told = done.assignment().orElse(told);
                endpointsEpoch = done.endpointsEpoch();
                endpoints = done.endpoints().orElse(endpoints);
                return done.statuses().stream().map(StreamsStatus::code).toList();
            }
            assertThat(error(response)).isEqualTo(GroupError.FENCED_MEMBER_EPOCH);
            epoch = 0;
            told = Map.of();
            running = Map.of();
            return List.of();
        }

        void reconcile() {
            running = told;
            if (confirms) {
                sent = null;
                confirms = false;
            }
        }

        Set<Integer> runs(TaskRole role) {
            return running.getOrDefault(role, Set.of());
        }

        GroupResponse commitInTransaction(int withEpoch, int partition) {
            return shard.call(new GroupRequest.CommitInTransaction("g", id, instance, withEpoch, offset(partition)));
        }
    }

    private final Client a = new Client("a", "p");
    private final Client b = new Client("b", "q");

    private List<GroupRequest.OffsetToCommit> offset(int partition) {
        return List.of(new GroupRequest.OffsetToCommit(
                shard.image().topic("in").orElseThrow().id(), "in", partition, 7, -1, ""));
    }

    private static GroupError error(GroupResponse response) {
        return ((GroupResponse.Failed) response).error();
    }

    private static void settle(Client... clients) {
        for (int round = 0; round < 6; round++) {
            for (Client client : clients) {
                client.beat();
                client.reconcile();
            }
        }
    }

    private GroupResponse.StreamsDescription describe() {
        return (GroupResponse.StreamsDescription) shard.call(new GroupRequest.DescribeStreams("g"));
    }

    @Test
    @Tag("cluster")
    void noTaskIsActiveTwiceOrOpenTwiceInAProcessAndAllRunInTheEnd() throws Exception {
        Seeds.run("stream threads", 100, random -> {
            begin();
            set("streams.assignment.interval.ms", random.nextInt(2) * 100);
            List<Client> clients = new ArrayList<>(List.of(new Client("first", "p0")));
            clients.getFirst().beat();
            for (int step = 0; step < 300; step++) {
                act(clients, "m" + step, random);
                shard.pass(10);
                assertThat(clients.stream().flatMap(client -> client.runs(ACTIVE).stream()))
                        .doesNotHaveDuplicates();
                assertThat(clients.stream()
                                .flatMap(client -> client.running.values().stream()
                                        .flatMap(Set::stream)
                                        .map(task -> client.process + "/" + task)))
                        .doesNotHaveDuplicates();
            }
            shard.pass(100);
            settle(clients.toArray(Client[]::new));
            assertThat(describe().state()).isEqualTo("Stable");
            assertThat(clients.stream().flatMap(client -> client.runs(ACTIVE).stream()))
                    .containsExactlyInAnyOrder(0, 1, 2, 3);
            for (Client client : clients) {
                assertThat(client.endpoints).isEqualTo(clients.getFirst().endpoints);
                assertThat(client.runs(ACTIVE))
                        .isSubsetOf(client.endpoints.stream()
                                .filter(behind -> behind.endpoint().host().equals(client.process))
                                .findFirst()
                                .orElseThrow()
                                .active()
                                .getOrDefault("in", Set.of()));
            }
        });
    }

    private void act(List<Client> clients, String newId, SplittableRandom random) {
        Client client = clients.get(random.nextInt(clients.size()));
        switch (random.nextInt(24)) {
            case 0, 1 -> {
                Client added = new Client(newId, "p" + random.nextInt(3));
                added.instance = Optional.of(newId);
                if (client.instance.isPresent() && (clients.size() > 5 || random.nextBoolean())) {
                    client.send(-2);
                    clients.remove(client);
                    added.instance = client.instance;
                }
                clients.add(added);
                added.beat();
            }
            case 2 -> {
                if (clients.size() > 1) {
                    client.send(-1);
                    clients.remove(client);
                }
            }
            case 3 -> {
                var before = describe();
                shard.restart();
                assertThat(describe()).isEqualTo(before);
            }
            case 4 -> set("streams.num.standby.replicas", random.nextInt(3));
            case 5, 6 -> {
                // Before a request times out, the thread has acted on the answer before it.
                client.reconcile();
                client.send(client.epoch);
            }
            case 7, 8, 9, 10, 11, 12, 13 -> client.reconcile();
            default -> client.beat();
        }
    }

    @Test
    void theFirstAssignmentWaitsForMembersAndTopics() {
        set("streams.initial.rebalance.delay.ms", 3_000);
        shard.deleteTopic("log");
        assertThat(a.beat()).containsExactly(Code.MISSING_INTERNAL_TOPICS, Code.ASSIGNMENT_DELAYED);
        assertThat(describe().state()).isEqualTo("NotReady");
        shard.topic("log", 4);
        assertThat(b.beat()).containsExactly(Code.ASSIGNMENT_DELAYED);
        shard.pass(3_000);
        assertThat(a.beat()).isEmpty();
        assertThat(a.told.get(ACTIVE)).hasSize(2);
        shard.deleteTopic("in");
        set("streams.rack.aware.assignment.tags", "zone");
        assertThat(a.beat()).containsExactly(Code.MISSING_SOURCE_TOPICS, Code.MISSING_CLIENT_TAGS);
        assertThat(a.told).isEmpty();
    }

    @Test
    void theStandbysOfASilentMemberBecomeActiveInOneStep() {
        set("streams.num.standby.replicas", 1);
        set("streams.session.timeout.ms", 50_000);
        settle(a, b);
        shard.pass(49_999);
        a.beat();
        assertThat(a.told.get(ACTIVE.other())).isEqualTo(b.runs(ACTIVE));
        shard.pass(1);
        a.beat();
        assertThat(a.told).isEqualTo(Map.of(ACTIVE, Set.of(0, 1, 2, 3)));
    }

    @Test
    void aMemberThatKeepsRevokedTasksIsRemoved() {
        settle(a);
        b.beat();
        a.beat();
        shard.pass(29_999);
        a.beat();
        shard.pass(1);
        assertThat(error(a.send(a.epoch))).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void anEarlierEpochCommitsOnlyForTasksHeldSince() {
        settle(a);
        int first = a.epoch;
        settle(a, b);
        int kept = a.runs(ACTIVE).iterator().next();
        int lent = b.runs(ACTIVE).iterator().next();
        b.send(-1);
        settle(a);
        shard.restart();
        assertThat(a.commitInTransaction(first, kept)).isEqualTo(DONE);
        assertThat(error(a.commitInTransaction(first, lent))).isEqualTo(GroupError.STALE_MEMBER_EPOCH);
        assertThat(a.commitInTransaction(a.epoch, lent)).isEqualTo(DONE);
        assertThat(error(b.commitInTransaction(b.epoch, lent))).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aStaticMemberGetsItsTasksBackWithoutANewEpoch() {
        Client again = new Client("again", a.process);
        a.instance = Optional.of("i");
        again.instance = a.instance;
        settle(a, b);
        assertThat(error(again.send(0))).isEqualTo(GroupError.UNRELEASED_INSTANCE_ID);
        a.send(-2);
        settle(b, again);
        assertThat(again.running).isEqualTo(a.running);
        assertThat(again.epoch).isEqualTo(a.epoch);
        assertThat(error(a.send(a.epoch))).isEqualTo(GroupError.FENCED_INSTANCE_ID);
    }

    @Test
    void aShutdownLastsUntilAllHaveLeft() {
        settle(a, b);
        a.shutdown = true;
        a.send(-1);
        shard.restart();
        assertThat(b.beat()).containsExactly(Code.SHUTDOWN_APPLICATION);
        b.send(-1);
        assertThat(new Client("c", "p").beat()).isEmpty();
    }

    @Test
    void theTopologyChangesOnlyWhenNoMemberRuns() {
        settle(a);
        b.topology = reading("other");
        assertThat(error(b.send(0))).isEqualTo(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH);
        a.send(-1);
        assertThat(b.beat()).containsExactly(Code.MISSING_SOURCE_TOPICS);
    }

    @Test
    void onlyAnEmptyGroupChangesItsKindAndKeepsItsOffsets() {
        var classic = new GroupRequest.Join(
                "g",
                "",
                Optional.empty(),
                "c",
                "/h",
                10_000,
                10_000,
                "consumer",
                List.of(new GroupRequest.Protocol("stream", ByteString.EMPTY)),
                false,
                false);
        shard.call(new GroupRequest.CommitOffsets("g", "", Optional.empty(), -1, Optional.empty(), offset(0), true));
        settle(a);
        assertThat(error(shard.call(classic))).isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        shard.call(new GroupRequest.DeleteOffsets("g", Map.of("in", List.of(0))));
        a.send(-1);
        shard.send(classic);
        assertThat(error(b.send(0))).isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
        assertThat(shard.store().offsets("g")).hasSize(1);
        assertThat(shard.store().memberships()).noneMatch(GroupRecord.OfStreamsGroup.class::isInstance);
    }
}
