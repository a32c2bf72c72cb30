package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.CleanPlan;
import io.barnabas.log.rules.LogConfig.Compaction;
import io.barnabas.log.rules.RetentionRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record without a timestamp is as old as its append. */
class NoTimestampTest {

    private static final long NONE = -1;
    private static final long HOUR = 3_600_000;
    private static final long RETENTION = 10 * HOUR;
    private static final SegmentLogConfig CONFIG =
            new SegmentLogConfig(1 << 20, RETENTION, RETENTION, 4096, Fixture.CONFIG.decompression());

    /** The real time, which the files have too. */
    private final long start = System.currentTimeMillis();

    @TempDir
    Path directory;

    private SegmentLog log;

    @BeforeEach
    void open() throws IOException {
        log = SegmentLog.open(directory, CONFIG, IndexSink.NONE, 0);
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    private void append(long timestamp, int hour) throws IOException {
        ByteBuffer batch = Batches.at(CompressionType.NONE, 10, timestamp);
        log.append(
                List.of(Pending.of(Fixture.stored(batch, log.logEndOffset(), 0).header(), batch)), start + hour * HOUR);
    }

    private long deletedAt(int hour) throws IOException {
        long nowMs = start + hour * HOUR;
        return new RetentionRule(RETENTION, -1)
                .startAfter(log.factsForExpiry(nowMs - RETENTION), 0, log.logEndOffset(), nowMs);
    }

    private void restart(boolean cleanly, int hour) throws IOException {
        if (cleanly) {
            log.closeCleanly();
        } else {
            log.close();
        }
        for (Path file : SegmentFiles.direct().list(directory)) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(start + hour * HOUR));
        }
        open();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retentionCountsFromTheLastAppendAlsoAfterARestart(boolean cleanly) throws IOException {
        append(NONE, 0);
        append(NONE, 9);
        assertThat(List.of(deletedAt(19), deletedAt(20))).containsExactly(0L, 2L);

        restart(cleanly, 9);
        assertThat(List.of(deletedAt(19), deletedAt(20))).containsExactly(0L, 2L);
    }

    @Test
    void anEarlierRecordWithATimestampDoesNotTakeItAlong() throws IOException {
        append(start, 0);
        append(NONE, 9);
        restart(true, 9);

        assertThat(List.of(deletedAt(19), deletedAt(20))).containsExactly(1L, 2L);
    }

    @Test
    void aBackfillBesideItNeitherTakesItAlongNorRollsAtEachBatch() throws IOException {
        for (int i = 0; i < 10; i++) {
            append(NONE, 0);
            append(1, 0);
        }

        assertThat(log.segments()).isOne();
        assertThat(List.of(deletedAt(10), deletedAt(11))).containsExactly(0L, 20L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterARestartABackfillExpiresAtOnceOnlyIfAllItsRecordsHaveTimestamps(boolean cleanly) throws IOException {
        append(1, 0);
        log.roll();
        append(NONE, 0);
        append(1, 0);
        restart(cleanly, 0);

        assertThat(List.of(deletedAt(1), deletedAt(11))).containsExactly(1L, 3L);
    }

    @Test
    void aFileThatWasRewrittenIsNotYoungerThanTheNextSegment() throws IOException {
        append(NONE, 0);
        append(NONE, 10);
        restart(true, 20);

        assertThat(deletedAt(21)).isOne();
    }

    @Test
    void theMinimumCompactionLagHolds() throws IOException {
        append(NONE, 0);
        append(NONE, 9);
        append(NONE, 10);
        Compaction config = new Compaction(true, 0, 2 * HOUR, Long.MAX_VALUE, 0);

        assertThat(CleanPlan.of(log.facts(), 0, 3, start + 10 * HOUR, config).toOffset())
                .isZero();
        assertThat(CleanPlan.of(log.facts(), 0, 3, start + 11 * HOUR, config).toOffset())
                .isEqualTo(2);
    }
}
