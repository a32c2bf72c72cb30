package io.barnabas.log.compact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small batches that decompress to more than there is memory; a client may send them, and they once ended every node. */
class HugeRecordsTest {

    private static final LogConfig CONFIG =
            LogConfig.DEFAULT.with(new LogConfig.Compaction(true, 1_000, 0, Long.MAX_VALUE, 0));
    private static final int HUGE = 900_000_000;

    @TempDir
    Path directory;

    private final MemoryShare memory = new MemoryShare("unpacking records", 24 << 20);
    private final DecompressionBudget decompression = new DecompressionBudget(memory);
    private SegmentLog log;

    @BeforeEach
    void open() throws IOException {
        log = SegmentLog.open(directory, SegmentLogConfig.of(CONFIG, decompression), IndexSink.NONE, 0);
    }

    @AfterEach
    void close() throws IOException {
        log.close();
        assertThat(memory.taken()).isZero();
    }

    private ByteBuffer append(ByteBuffer batch) throws IOException {
        BatchHeader header = BatchHeader.parse(batch, 0).placedAt(log.logEndOffset(), 7);
        log.append(List.of(Pending.of(header, batch)), 1_000);
        return batch;
    }

    private static ByteBuffer small(String key, String value) {
        return Batches.of(
                CompressionType.ZSTD,
                new SimpleRecord(1_000, key.getBytes(UTF_8), value.getBytes(UTF_8)),
                new SimpleRecord(1_000, "other".getBytes(UTF_8), value.getBytes(UTF_8)));
    }

    private long clean() {
        OwnedLog owned = new OwnedLog(log, CONFIG, log.logEndOffset(), Map.of());
        return Batches.allocatedBy(() -> {
            try {
                LogCleaner cleaner = new LogCleaner(1 << 20, decompression, IoThrottle.NONE, () -> false);
                assertThat(cleaner.clean(owned, LogCleaner.plan(owned, 5_000), 5_000))
                        .isPresent();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private List<Integer> recordCounts() throws IOException {
        return KeyedLog.batchesOf(log).stream()
                .map(batch -> BatchHeader.parse(batch, 0).recordCount())
                .toList();
    }

    @Test
    void aHugeRecordIsCompactedWithoutBeingHeld() throws IOException {
        append(small("a", "old"));
        ByteBuffer huge = append(Batches.ofZeros(CompressionType.ZSTD, "a", HUGE));
        assertThat(huge.remaining()).isLessThan(100_000);
        append(small("b", "new"));
        log.roll();

        assertThat(clean()).isLessThan(60_000_000);
        assertThat(recordCounts())
                .as("it supersedes the first record of its key")
                .containsExactly(1, 2);

        append(small("a", "newest"));
        log.roll();
        assertThat(clean()).isLessThan(60_000_000);
        assertThat(recordCounts()).as("it is superseded itself").containsExactly(1, 2);
    }

    @Test
    void aBatchThatCannotBeReadStays() throws IOException {
        append(small("a", "old"));
        ByteBuffer broken = Batches.changed(small("a", "broken"), copy -> copy.put(BatchHeader.SIZE + 9, (byte) -1));
        append(broken);
        append(small("a", "new"));
        log.roll();
        clean();
        assertThat(recordCounts()).containsExactly(2, 2);
    }

    @Test
    @Tag("cluster")
    void aLookupByTimeHoldsNothingEither() throws IOException {
        append(Batches.ofZeros(CompressionType.ZSTD, "a", HUGE));
        assertThat(Batches.allocatedBy(() -> {
                    try {
                        assertThat(log.find(1_000, 0, 1).offset()).isZero();
                        assertThat(log.findMaxTimestamp(0, 1).offset()).isZero();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }))
                .isLessThan(20_000_000);
    }
}
