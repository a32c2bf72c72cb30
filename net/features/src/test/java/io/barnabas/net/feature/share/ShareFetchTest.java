package io.barnabas.net.feature.share;

import static io.barnabas.net.broker.connection.Api.api;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.KeyOrderCondition.Obstacle;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.Gate;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.NoPeers;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.feature.share.api.ShareFetchHandler;
import io.barnabas.net.feature.share.partition.LetterTopics;
import io.barnabas.net.feature.share.partition.SharePlace;
import io.barnabas.net.feature.share.partition.ShareSessions;
import io.barnabas.net.feature.share.partition.SharedPartition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader serves every partition and every member of a share group, with and without an order. Its heap counts as 512 MB. */
@Timeout(120)
class ShareFetchTest {

    private static final String GROUP = "workers";

    private FakeBroker broker;
    private ShareSessions sessions;
    private ServedBroker served;
    private TopicInfo topic;
    private final List<Member> members = new ArrayList<>();

    @BeforeEach
    void serve(@TempDir Path directory) throws IOException {
        broker = new FakeBroker(directory);
        broker.peers(new NoPeers() {
            @Override
            public CompletableFuture<ApiMessage> ask(
                    NodeInfo node, short version, ApiMessage request, Duration timeout) {
                return completedFuture(
                        request instanceof WriteShareGroupStateRequestData
                                ? WriteShareGroupStateResponse.toResponseData(Uuid.ONE_UUID, 0)
                                : ReadShareGroupStateResponse.toResponseData(Uuid.ONE_UUID, 0, 0, 1, List.of()));
            }
        });
        sessions = new ShareSessions(broker, new LetterTopics(broker, broker.quorum()));
        var fetch =
                api(ApiKeys.SHARE_FETCH, 1, 2, Gate.open(), new ShareFetchHandler(broker, broker.traffic(), sessions));
        served = new ServedBroker(
                broker,
                ListenerSecurity.NONE,
                _ -> new ApiTable(
                        List.of(fetch), new RequestLatencies(), new ClientRegistry(), new EventLog(0, () -> 0)));
    }

    @AfterEach
    void stop() throws IOException {
        for (Member member : members) {
            member.socket.close();
        }
        served.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "none"})
    void partitionsTakeTurnsHoweverManyRequestsAPollNeeds(String order) throws IOException {
        fill(order, 2, 20, 20, 10);
        Member member = new Member(10, true);
        int[] taken = new int[2];
        while (taken[0] + taken[1] < 400) {
            member.poll()
                    .forEach(data ->
                            taken[data.partitionIndex()] += offsets(data).size());
            member.commit();
        }

        assertThat(Math.min(taken[0], taken[1])).isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "none"})
    void locksExpireWithoutAFetchAndAreReportedUntilAWorkerComes(String order) throws IOException {
        fill(order, 1, 1, 5, 10);
        set("share.record.lock.duration.ms", "1000");
        assertThat(offsets(new Member(10, true).poll().getFirst())).hasSize(5);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            sessions.sweep();
            return !sessions.blockedQueues().isEmpty();
        });

        assertThat(sessions.blockedQueues()).extracting("obstacle.kind").containsExactly(Obstacle.Kind.NO_WORKERS);
        assertThat(view().orElseThrow().underWay())
                .isNotEmpty()
                .allMatch(records -> records.member().isEmpty());
        assertThat(new Member(10, true)
                        .poll()
                        .getFirst()
                        .acquiredRecords()
                        .getFirst()
                        .deliveryCount())
                .isEqualTo((short) 2);
        assertThat(sessions.blockedQueues()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"key,topic", "key,leadership", "key,assignment", "none,topic", "none,leadership", "none,assignment"})
    void theStateEndsWhileTheMemberStaysConnected(String order, String end) throws IOException {
        fill(order, 1, 1, 200, 100);
        Member member = new Member(10, true);
        member.poll();
        sessions.sweep();
        assertThat(view()).isPresent();

        switch (end) {
            case "topic" -> broker.quorum().apply(new MetadataCommand.DeleteTopic(topic.id()));
            case "leadership" -> broker.fake("jobs", 0).lead(new Leadership(2, 9, false));
            default -> {
                member.forget();
                sessions.sweep();
                assertThat(view())
                        .as("the member may still acknowledge its records")
                        .isPresent();
                member.commit();
                member.forget();
            }
        }
        sessions.sweep();

        assertThat(view()).isEmpty();
        var memory = broker.recordMemory().orderedQueues();
        assertThat(memory.taken()).as("only the cache is set aside").isEqualTo(memory.size() / 4);
    }

    @Test
    void recordsThatExceedTheCacheAreReadAboutOnce() throws IOException {
        fill("key", 60, 3, 1, 200_000);
        Member member = new Member(10, true);
        for (int taken = 0; taken < 180; ) {
            taken += member.poll().stream()
                    .mapToInt(data -> offsets(data).size())
                    .sum();
        }

        assertThat(IntStream.range(0, 60)
                        .map(partition -> broker.fake("jobs", partition).reads())
                        .sum())
                .isBetween(180, 240);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "none"})
    void membersWithDefaultsShareOneLargeBatchThatIsSentAboutOnce(String order) throws IOException {
        fill(order, 1, 1, 6_000, 100);
        for (int i = 0; i < 24; i++) {
            new Member(500, false).commit();
        }
        List<Long> taken = new ArrayList<>();
        long bytes = 0;
        // Nobody has acknowledged anything when the last member of the first round fetches.
        for (int turn = 0; taken.size() < 6_000; turn++) {
            PartitionData data = members.get(turn % 24).poll().getFirst();
            List<Long> sent = new ArrayList<>();
            ((MemoryRecords) data.records()).records().forEach(record -> sent.add(record.offset()));
            assertThat(sent).containsAll(offsets(data));
            assertThat(offsets(data)).hasSizeBetween(1, 2_000 / 24);
            taken.addAll(offsets(data));
            bytes += data.records().sizeInBytes();
        }

        assertThat(taken).doesNotHaveDuplicates();
        assertThat(bytes).isLessThan(4 * 6_000 * 120);
    }

    @Test
    void largeBatchesOfSeveralPartitionsAreDividedAlthoughTheyExceedTheCacheTogether() throws IOException {
        fill("none", 5, 1, 9_000, 100);
        Member member = new Member(300, true);
        long bytes = 0;
        for (int taken = 0; taken < 45_000; ) {
            for (PartitionData data : member.poll()) {
                taken += offsets(data).size();
                bytes += data.records().sizeInBytes();
            }
        }

        assertThat(bytes).isLessThan(2 * 45_000 * 120);
    }

    @Test
    void scatteredRecordsOfADividedBatchFillAFetch() throws IOException {
        set("share.order", "key");
        topic = broker.createTopic("jobs", 1);
        append(0, IntStream.range(0, 600).map(offset -> offset / 2), 100);
        Member member = new Member(300, true);
        assertThat(offsets(member.poll().getFirst())).hasSize(300);
        set("share.order", "none");

        PartitionData data = new Member(10, true).poll().getFirst();

        assertThat(offsets(data)).containsExactly(1L, 3L, 5L, 7L, 9L, 11L, 13L, 15L, 17L, 19L);
        assertThat(data.records().sizeInBytes()).isLessThan(2_000);
    }

    private Optional<SharedPartition.View> view() {
        return sessions.view(new SharePlace(GROUP, topic.id(), 0));
    }

    private void set(String name, String value) {
        broker.quorum()
                .apply(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Group(GROUP), Map.of(name, value), List.of()));
    }

    /** Creates the topic, whose records have distinct keys. */
    private void fill(String order, int partitions, int batches, int records, int valueBytes) {
        set("share.order", order);
        topic = broker.createTopic("jobs", partitions);
        for (int i = 0; i < partitions * batches; i++) {
            append(i % partitions, IntStream.range(i * records, (i + 1) * records), valueBytes);
        }
    }

    private void append(int partition, IntStream keys, int valueBytes) {
        SimpleRecord[] batch = keys.mapToObj(
                        key -> new SimpleRecord(1, ("k" + key).getBytes(StandardCharsets.UTF_8), new byte[valueBytes]))
                .toArray(SimpleRecord[]::new);
        broker.fake("jobs", partition)
                .append(MemoryRecords.withRecords(Compression.NONE, batch).buffer(), Acks.MAJORITY)
                .join();
    }

    private static List<Long> offsets(PartitionData data) {
        return data.acquiredRecords().stream()
                .flatMap(run -> LongStream.rangeClosed(run.firstOffset(), run.lastOffset())
                        .boxed())
                .toList();
    }

    /** A member that reads all partitions, and accepts its records with its next request. */
    private final class Member {
        private final KafkaSocket socket = served.connect();
        private final String id = "m" + members.size();
        private final int maxRecords;
        private final boolean isStrict;
        private List<PartitionData> held = List.of();
        private int epoch;

        Member(int maxRecords, boolean isStrict) throws IOException {
            this.maxRecords = maxRecords;
            this.isStrict = isStrict;
            members.add(this);
        }

        List<PartitionData> poll() throws IOException {
            held = call(acknowledging().setMaxRecords(maxRecords).setMaxWaitMs(60_000));
            return held;
        }

        /** Also joins the partitions, with acknowledgements that are refused if it holds nothing. */
        void commit() throws IOException {
            if (epoch == 0) {
                call(acknowledging());
                var gap = new ShareFetchResponseData.AcquiredRecords()
                        .setFirstOffset(0)
                        .setLastOffset(0);
                held = List.of(new PartitionData().setAcquiredRecords(List.of(gap)));
            }
            held = call(acknowledging());
        }

        void forget() throws IOException {
            var forgotten = new ShareFetchRequestData.ForgottenTopic()
                    .setTopicId(Requests.id(topic))
                    .setPartitions(List.of(0));
            call(new ShareFetchRequestData().setForgottenTopicsData(List.of(forgotten)));
        }

        private ShareFetchRequestData acknowledging() {
            var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(Requests.id(topic));
            topic.partitions()
                    .forEach(partition -> wanted.partitions()
                            .add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition.partition())));
            held.forEach(data -> wanted.partitions()
                    .find(data.partitionIndex())
                    .setAcknowledgementBatches(data.acquiredRecords().stream()
                            .map(run -> new AcknowledgementBatch()
                                    .setFirstOffset(run.firstOffset())
                                    .setLastOffset(run.lastOffset())
                                    .setAcknowledgeTypes(List.of((byte) 1)))
                            .toList()));
            var request = new ShareFetchRequestData();
            request.topics().add(wanted);
            return request;
        }

        private List<PartitionData> call(ShareFetchRequestData request) throws IOException {
            request.setGroupId(GROUP)
                    .setMemberId(id)
                    .setShareSessionEpoch(epoch++)
                    .setShareAcquireMode((byte) (isStrict ? 1 : 0));
            var response = socket.call(ApiKeys.SHARE_FETCH, 2, request, ShareFetchResponseData.class);
            assertThat(response.errorCode()).isZero();
            return response.responses().stream()
                    .flatMap(one -> one.partitions().stream())
                    .filter(data -> !data.acquiredRecords().isEmpty())
                    .toList();
        }
    }
}
