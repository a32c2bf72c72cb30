package io.barnabas.net.broker.offsets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OffsetsViewTest {

    private static final int MEMORY = 256 << 10;

    private final FakeQuorum quorum = new FakeQuorum();
    private final MemoryGroupLog log = new MemoryGroupLog();
    private final Map<Integer, Long> committed = new HashMap<>();
    private OffsetsView view = view(Duration.ofHours(1));

    private OffsetsView view(Duration idleTime) {
        return new OffsetsView(quorum, log, 7, new OffsetsView.Limits(MEMORY, idleTime));
    }

    @AfterEach
    void close() {
        view.close();
    }

    @Test
    void theTopicIsCreatedOnce() {
        quorum.apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.PREVIOUS));
        view.create();
        OffsetsTopic created = OffsetsTopic.of(quorum.image()).orElseThrow();
        assertThat(created.partitions()).isEqualTo(7);
        quorum.apply(new MetadataCommand.PrepareOffsetsTopic(UUID.randomUUID(), 9));
        assertThat(OffsetsTopic.of(quorum.image())).contains(created);
    }

    @Test
    void listingOffsetsDoesNotStartTheView() {
        commit(0, 10);
        commit(1, 20);

        assertThat(offsetFor(new OffsetQuery.Earliest()).offset()).isZero();
        assertThat(offsetFor(new OffsetQuery.Latest()).offset()).isEqualTo(2);
        assertThat(offsetFor(new OffsetQuery.MaxTimestamp())).isEqualTo(new TimestampOffset(1, 20, 0));
        assertThat(offsetFor(new OffsetQuery.AtOrAfter(21))).isEqualTo(TimestampOffset.NONE);
        assertThat(log.isFollowed()).isFalse();
        assertThat(log.scans).isZero();

        assertThat(offsetFor(new OffsetQuery.AtOrAfter(5))).isEqualTo(new TimestampOffset(0, 10, 0));
        assertThat(offsetFor(new OffsetQuery.AtOrAfter(11))).isEqualTo(new TimestampOffset(1, 20, 0));
    }

    @Test
    void slowReadersOfMoreThanTheMemoryGetEveryCurrentValue() throws Exception {
        for (int i = 0; i < 4_000; i++) {
            commit(i, i);
        }
        log.skip(10_000_000_000L);
        commit(0, 4_000);
        Reader first = new Reader();
        Reader second = new Reader();
        for (int round = 1; round <= 10; round++) {
            first.read(3_000);
            second.read(100_000);
            synchronized (log) {
                // More than the tail holds.
                for (int i = 0; i < 300; i++) {
                    commit((round * 997 + i * 13) % 4_000, round * 10_000L + i);
                }
            }
            assertThat(view.cachedBytes()).isLessThan(MEMORY);
        }
        first.catchUp();
        second.catchUp();

        assertThat(first.values).isEqualTo(committed);
        assertThat(second.values).isEqualTo(committed);
    }

    @Test
    void aReaderAtTheEndGetsEachCommitWithoutAScan() throws Exception {
        Reader reader = new Reader();
        assertThat(view.read(0, 0, 1_000, true).reachesEnd()).isTrue();
        await().pollDelay(Duration.ZERO).until(log::isFollowed);
        for (int i = 0; i < 100; i++) {
            commit(0, i);
            reader.catchUp();
            assertThat(reader.values).isEqualTo(committed);
        }
        assertThat(log.scans).isZero();
        assertThat(view.read(0, 0, 1, false).isWithheld()).isTrue();
        assertThat(view.read(0, 0, 1, true).records().records()).hasSize(1);
    }

    @Test
    void aFailedScanIsRepeated() throws Exception {
        commit(0, 1);
        log.failsOnce = true;
        Reader reader = new Reader();
        reader.catchUp();
        assertThat(reader.values).isEqualTo(committed);
    }

    @Test
    void theMemoryIsGivenBackWithoutReaders() throws Exception {
        view = view(Duration.ofMillis(100));
        commit(0, 1);
        Reader reader = new Reader();
        reader.catchUp();
        await().until(() -> !log.isFollowed() && view.cachedBytes() == 0);

        commit(1, 2);
        reader.catchUp();
        assertThat(reader.values).isEqualTo(committed);
    }

    private void commit(int partition, long offset) {
        committed.put(partition, offset);
        log.commit(partition, offset);
    }

    private TimestampOffset offsetFor(OffsetQuery query) {
        return view.offsetFor(0, query).orTimeout(1, TimeUnit.MINUTES).join();
    }

    private final class Reader {

        final Map<Integer, Long> values = new HashMap<>();
        long position;

        void catchUp() throws InterruptedException {
            while (position < log.end(0).offset()) {
                read(100_000);
            }
        }

        /** Reads what is there, or else waits as a fetch does. */
        void read(int maxBytes) throws InterruptedException {
            long before = position;
            for (Record record :
                    view.read(0, position, maxBytes, true).records().records()) {
                if (record.offset() >= position) {
                    position = record.offset() + 1;
                    ByteBuffer key = record.key();
                    ByteBuffer value = record.value();
                    assertThat(key.getShort()).isEqualTo((short) 1);
                    short version = value.getShort();
                    values.put(
                            new OffsetCommitKey(new ByteBufferAccessor(key), (short) 0).partition(),
                            new OffsetCommitValue(new ByteBufferAccessor(value), version).offset());
                }
            }
            if (position == before && position < log.end(0).offset()) {
                CountDownLatch readable = new CountDownLatch(1);
                try (Registration _ = view.whenReadable(0, position, readable::countDown)) {
                    assertThat(readable.await(1, TimeUnit.MINUTES)).isTrue();
                }
            }
        }
    }
}
