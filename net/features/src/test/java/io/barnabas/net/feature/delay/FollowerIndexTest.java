package io.barnabas.net.feature.delay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.ProducerIds;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader gets only an index that agrees with its log. */
class FollowerIndexTest {

    private static final int MANY = 10_000;
    private static final Header LATER = new RecordHeader(ScheduleHeaders.AFTER, "1h".getBytes(UTF_8));
    private static final Header CANCEL = new RecordHeader(ScheduleHeaders.CANCEL, "true".getBytes(UTF_8));

    @TempDir
    Path directory;

    private final RocksStore.Memory memory = new RocksStore.Memory();
    private FakeBroker broker;
    private FollowerIndex follower;
    private volatile FakeReplica log;

    /** What replaces the log when its committed records are truncated. */
    private FakeReplica other;

    @BeforeEach
    void follow() {
        broker = new FakeBroker(directory);
        // So the index has files, whose removal is checked.
        MemoryShare heap = broker.recordMemory().scheduleIndexes();
        heap.take(heap.size());
        broker.createTopic("logs", 2);
        log = broker.fake("logs", 0);
        other = broker.fake("logs", 1);
        append(log, MANY, LATER);
        append(other, MANY, CANCEL);
        PartitionReplica replica = (PartitionReplica) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PartitionReplica.class},
                (_, method, arguments) -> method.invoke(log, arguments));
        UUID id = new UUID(0, 1);
        follower = new FollowerIndex(
                new Scheduler.Shared(
                        broker,
                        new HashMap<>(),
                        new ProducerIds(broker.quorum(), 1),
                        directory.resolve("schedules"),
                        memory),
                new ScheduleTerm(replica, -1, id, id, 1, "lineage"));
        follower.thread().start();
        await().until(() -> log.reads() > 0);
    }

    @AfterEach
    void close() throws InterruptedException {
        follower.stop();
        follower.thread().join();
        memory.close();
        broker.close();
        assertThat(directory.resolve("schedules")).isEmptyDirectory();
    }

    @Test
    void theLeaderContinuesWhereTheFollowerWas() throws Exception {
        try (ScheduleIndex index = follower.handOver().orElseThrow()) {
            assertThat(index.log().position()).isEqualTo(MANY);
            append(log, 2, LATER);
            assertThat(waitingAtTheEnd(index)).isEqualTo(MANY + 2);
        }
    }

    @Test
    void theIndexOfReplacedRecordsIsNotHandedOver() throws Exception {
        log = other;

        assertThat(follower.handOver()).isEmpty();
    }

    @Test
    void theIndexIsBuiltAgainWhenTheLogContinuesOtherRecords() throws Exception {
        append(other, 1, LATER);
        log = other;
        // The next batch, the one before it, and the beginning of the log.
        await().until(() -> other.reads() >= 3);

        try (ScheduleIndex index = follower.handOver().orElseThrow()) {
            assertThat(waitingAtTheEnd(index)).isOne();
        }
    }

    @Test
    void theIndexIsBuiltAgainAfterATrim() throws Exception {
        append(log, MANY + 1, LATER);
        await().until(() -> log.reads() >= 3);
        log.trim(MANY);
        await().until(() -> log.reads() >= 4);

        try (ScheduleIndex index = follower.handOver().orElseThrow()) {
            assertThat(waitingAtTheEnd(index)).isEqualTo(MANY + 1);
        }
    }

    private static long waitingAtTheEnd(ScheduleIndex index) throws IOException {
        while (index.log().applyNext()) {
            // Reads on.
        }
        return index.schedule().waitingCount();
    }

    private static void append(FakeReplica to, int count, Header header) {
        SimpleRecord[] records = Stream.generate(
                        () -> new SimpleRecord(System.currentTimeMillis(), new byte[] {1}, null, new Header[] {header}))
                .limit(count)
                .toArray(SimpleRecord[]::new);
        assertThat(to.append(
                                MemoryRecords.withRecords(Compression.NONE, records)
                                        .buffer(),
                                PartitionReplica.Acks.MAJORITY)
                        .join())
                .isInstanceOf(AppendOutcome.Appended.class);
    }
}
