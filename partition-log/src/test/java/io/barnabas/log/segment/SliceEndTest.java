package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.LogSlice;
import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.index.Indexes;
import io.barnabas.log.index.LogIndex;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.segment.Fixture.Stored;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slices of a long segment end at the right batch, which is found with few reads of the file. */
class SliceEndTest {

    private static final int BATCHES = 1_200;
    private static final int MAX_READS = 20;

    @TempDir
    Path temp;

    private final AtomicInteger reads = new AtomicInteger();
    private final SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public FileChannel open(Path file) throws IOException {
            return new ForwardingChannel(super.open(file)) {
                @Override
                public int read(ByteBuffer into, long position) throws IOException {
                    reads.incrementAndGet();
                    return super.read(into, position);
                }
            };
        }
    };

    @Test
    void aSliceHasAllBatchesThatFit() throws Exception {
        Seeds.run("ends of slices", 2, random -> {
            SegmentLogConfig config = new SegmentLogConfig(1 << 30, 3_600_000, 4_096, DecompressionBudget.alone());
            try (LogIndex index = Indexes.open(Files.createTempDirectory(temp, "index"));
                    SegmentLog log = SegmentLog.open(
                            files,
                            Files.createTempDirectory(temp, "log"),
                            config,
                            index.partition(UUID.randomUUID()),
                            0)) {
                List<BatchHeader> batches = fill(log, random);
                index.flush();
                for (int i = 0; i < 300; i++) {
                    check(log, batches, random);
                }
            }
        });
    }

    @Test
    void largeBatchesShareAnIndexEntry() throws IOException {
        SegmentLogConfig config = new SegmentLogConfig(1 << 30, 3_600_000, 4_096, DecompressionBudget.alone());
        UUID partition = UUID.randomUUID();
        try (LogIndex index = Indexes.open(temp.resolve("index"));
                SegmentLog log = SegmentLog.open(files, temp.resolve("log"), config, index.partition(partition), 0)) {
            append(log, 12, 16_000);
            index.flush();

            assertThat(LongStream.range(0, 12)
                            .mapToObj(index.partition(partition)::floor)
                            .flatMap(Optional::stream)
                            .map(IndexEntry::offset)
                            .distinct())
                    .containsExactly(5L, 10L);
        }
    }

    @ParameterizedTest
    @CsvSource({"600, 1", "16000, 1.5", "200000, 2.5"})
    void aReaderThatGoesOnNeedsFewLookups(int valueBytes, double mostForEachSlice) throws IOException {
        SegmentLogConfig config = new SegmentLogConfig(1 << 30, 3_600_000, 4_096, DecompressionBudget.alone());
        int maxBytes = 500_000;
        int slices = 10;
        try (LogIndex index = Indexes.open(temp.resolve("index"))) {
            LosingIndex counting = new LosingIndex(index.partition(UUID.randomUUID()));
            try (SegmentLog log = SegmentLog.open(files, temp.resolve("log"), config, counting, 0)) {
                int batchBytes = append(log, (slices + 2) * maxBytes / valueBytes, valueBytes);
                // A closed segment does not keep the positions of its newest batches.
                log.roll();
                index.flush();
                int fitting = maxBytes / batchBytes;
                int before = counting.lookups();

                for (long offset = 0; offset < (long) slices * fitting; offset += fitting) {
                    assertSlice(
                            log.slice(offset, log.logEndOffset(), maxBytes, true),
                            offset * batchBytes,
                            fitting * batchBytes);
                }

                assertThat(counting.lookups() - before).isLessThanOrEqualTo((int) (slices * mostForEachSlice));
            }
        }
    }

    @Test
    void theEndOfASliceIsForgottenAfterATruncation() throws IOException {
        SegmentLogConfig config = new SegmentLogConfig(1 << 30, 3_600_000, 4_096, DecompressionBudget.alone());
        try (SegmentLog log = SegmentLog.open(files, temp.resolve("log"), config, IndexSink.NONE, 0)) {
            int before = append(log, 2 * TailPositions.KEPT, 100);
            assertSlice(log.slice(0, log.logEndOffset(), 10 * before, true), 0, 10 * before);

            log.truncateTo(5);
            int after = append(log, 2 * TailPositions.KEPT, 200);

            assertSlice(log.slice(10, log.logEndOffset(), 1, true), 5L * before + 5L * after, after);
        }
    }

    /** Appends batches of one record, and returns the size of each. */
    private static int append(SegmentLog log, int batches, int valueBytes) throws IOException {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, new byte[valueBytes]));
        for (int i = 0; i < batches; i++) {
            Stored stored = Fixture.stored(batch.buffer(), log.logEndOffset(), 1);
            log.append(List.of(Pending.of(stored.header(), stored.bytes())), 0);
        }
        return batch.sizeInBytes();
    }

    /** Appends stretches of small and of large batches, with gaps between some. */
    private static List<BatchHeader> fill(SegmentLog log, SplittableRandom random) throws IOException {
        List<BatchHeader> batches = new ArrayList<>();
        for (int i = 0; i < BATCHES; i++) {
            ByteBuffer batch = Batches.random(random, 8, i / 200 % 2 == 0 ? 100 : 3_000, 1_000);
            Stored stored = Fixture.stored(batch, log.logEndOffset() + (i % 7 == 6 ? random.nextInt(9) : 0), 1);
            log.append(List.of(Pending.of(stored.header(), stored.bytes())), 0);
            batches.add(stored.header());
        }
        return batches;
    }

    private void check(SegmentLog log, List<BatchHeader> batches, SplittableRandom random) throws IOException {
        long end = log.logEndOffset();
        int first = BATCHES - 1 - random.nextInt(random.nextBoolean() ? BATCHES : 2 * TailPositions.KEPT);
        long offset = batches.get(first).lastOffset();
        long upper = random.nextBoolean() ? end : random.nextLong(offset, end + 1);
        int maxBytes = random.nextInt(random.nextBoolean() ? 10_000 : 2_000_000);
        boolean atLeastOne = random.nextBoolean();
        long position = batches.subList(0, first).stream()
                .mapToLong(BatchHeader::sizeInBytes)
                .sum();
        int size = 0;
        long reached = offset;
        long following = end;
        for (BatchHeader batch : batches.subList(first, BATCHES)) {
            if (batch.nextOffset() > upper || size + batch.sizeInBytes() > maxBytes && !(atLeastOne && size == 0)) {
                following = batch.nextOffset() - 1;
                break;
            }
            size += batch.sizeInBytes();
            reached = batch.nextOffset();
        }

        reads.set(0);
        LogSlice recent = log.recentSlice(offset, upper, maxBytes, atLeastOne);
        assertThat(reads).as("reads for a recent slice").hasValue(0);
        if (first < BATCHES - TailPositions.KEPT) {
            assertThat(recent).isNull();
        } else if (recent != null) {
            assertSlice(recent, position, size);
            assertThat(recent.offsetCount()).isEqualTo(reached - offset);
        }
        LogSlice slice = log.slice(offset, upper, maxBytes, atLeastOne);
        assertSlice(slice, position, size);
        // A gap after the slice may be counted, and so may a batch that the upper offset cuts.
        assertThat(slice.offsetCount()).isBetween(reached - offset, size == 0 ? 0 : following - offset);
        assertThat(reads).as("reads for %s bytes", size).hasValueLessThanOrEqualTo(MAX_READS);
    }

    private static void assertSlice(LogSlice slice, long position, int size) {
        slice.release();
        assertThat(slice.sizeInBytes()).isEqualTo(size);
        if (size > 0) {
            assertThat(slice.position()).isEqualTo(position);
        }
    }

    @Test
    void batchesThatWereWrittenLongAgoAreNotRecent() {
        BatchHeader batch = Fixture.stored(Batches.random(new SplittableRandom(1), 1, 10, 1_000), 0, 1)
                .header();
        TailPositions tail = new TailPositions();
        tail.add(batch, 0, 5);

        TailPositions.Range range = tail.range(0, batch.nextOffset(), 1, true);

        assertThat(range.isRecent(4 + TailPositions.RECENT_NS)).isTrue();
        assertThat(range.isRecent(5 + TailPositions.RECENT_NS)).isFalse();
    }
}
