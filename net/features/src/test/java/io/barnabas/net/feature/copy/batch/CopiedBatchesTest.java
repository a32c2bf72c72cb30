package io.barnabas.net.feature.copy.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchValidator;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.seeds.Seeds;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class CopiedBatchesTest {

    private static final LogConfig COPY = LogConfig.DEFAULT.ofCopy();

    @Test
    void recordsKeepTheirOffsetsAndLoseTheirProducers() {
        CopiedBatches copied =
                CopiedBatches.of(log(written(0, 7, false, "a", "b"), written(2, 7, false, "c")), List.of(), 0);

        assertThat(copied.endOffset()).isEqualTo(3);
        assertThat(values(copied)).containsExactly("0=a", "1=b", "2=c");
        assertTaken(copied, 0);
    }

    @Test
    void offsetsWithoutARecordBelongToTheBatchBeforeThem() {
        ByteBuffer compacted = compacted(5, 6, 9);

        CopiedBatches copied = CopiedBatches.of(log(compacted, written(20, -1, false, "d")), List.of(), 2);

        assertThat(copied.endOffset()).isEqualTo(21);
        assertThat(values(copied)).containsExactly("5=v", "6=v", "9=v", "20=d");
        assertTaken(copied, 2);
    }

    @Test
    void onlyWhatWasCommittedIsTakenOver() {
        ByteBuffer log = log(
                written(0, 1, true, "aborted"),
                written(1, 2, true, "kept"),
                marker(2, 1, ControlRecordType.ABORT),
                written(3, 1, true, "later"),
                marker(4, 2, ControlRecordType.COMMIT),
                marker(5, 1, ControlRecordType.COMMIT));

        CopiedBatches copied = CopiedBatches.of(
                log, List.of(new AbortedTransaction().setProducerId(1).setFirstOffset(0)), 0);

        assertThat(values(copied)).containsExactly("1=kept", "3=later");
        assertThat(copied.endOffset()).isEqualTo(6);
        assertTaken(copied, 0);
    }

    @Test
    void abortedRecordsLeaveTheirOffsets() {
        CopiedBatches copied = CopiedBatches.of(
                log(written(9, 1, true, "aborted"), marker(10, 1, ControlRecordType.ABORT)),
                List.of(new AbortedTransaction().setProducerId(1).setFirstOffset(4)),
                5);

        assertThat(values(copied)).isEmpty();
        assertThat(copied.endOffset()).isEqualTo(11);
        assertTaken(copied, 5);
    }

    @Test
    void aCopyThatEndsWithinABatchGetsTheRestOfIt() {
        ByteBuffer log = log(written(4, 7, false, "a", "b", "c"), compacted(9, 12));

        CopiedBatches rest = CopiedBatches.of(log, List.of(), 5);
        CopiedBatches afterAHole = CopiedBatches.of(log, List.of(), 10);

        assertThat(values(rest)).containsExactly("5=b", "6=c", "9=v", "12=v");
        assertThat(records(rest.batches())).isEqualTo(records(log).subList(1, 5));
        assertTaken(rest, 5);
        assertThat(values(afterAHole)).containsExactly("12=v");
        assertTaken(afterAHole, 10);
    }

    @Test
    void aGapMayBeWiderThanOneBatchCanSpan() {
        long far = 5L * Integer.MAX_VALUE;
        CopiedBatches copied = CopiedBatches.of(log(written(far, -1, false, "a")), List.of(), 0);

        assertThat(values(copied)).containsExactly(far + "=a");
        assertTaken(copied, 0);
    }

    @Test
    void aBatchThatIsCutShortWaitsForTheNextTime() {
        ByteBuffer log = log(written(0, -1, false, "a"), written(1, -1, false, "b"));
        for (int cut = 1; cut < log.remaining() / 2; cut++) {
            CopiedBatches copied = CopiedBatches.of(log.slice(0, log.remaining() - cut), List.of(), 0);
            assertThat(copied.endOffset()).isEqualTo(1);
        }
        assertThat(CopiedBatches.of(log.slice(0, 10), List.of(), 0).batches().remaining())
                .isZero();
    }

    @Test
    void batchesBeyondTheLimitAreLeftForTheNextCall() {
        ByteBuffer[] batches = new ByteBuffer[CopiedBatches.MOST];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = written(i, -1, false, "a");
        }
        CopiedBatches copied = CopiedBatches.of(log(batches), List.of(), 0);
        assertThat(copied.endOffset()).isEqualTo(CopiedBatches.MOST / 2);
        assertTaken(copied, 0);
    }

    @Test
    void aGapThatNeedsMoreBatchesThanALeaderTakesIsRefused() {
        long widest = CopiedBatches.MOST * (1L + Integer.MAX_VALUE);

        assertThat(CopiedBatches.gap(5, 5 + widest).batches().remaining())
                .isEqualTo(CopiedBatches.MOST * BatchHeader.SIZE);
        for (long end : List.of(6 + widest, Long.MAX_VALUE)) {
            assertThatThrownBy(() -> CopiedBatches.gap(5, end))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("too many to skip");
        }
    }

    @Test
    void anOldFormatIsNamed() {
        ByteBuffer old = MemoryRecords.withRecords(
                        (byte) 1,
                        Compression.NONE,
                        new SimpleRecord(1, "k".getBytes(UTF_8), "v".repeat(50).getBytes(UTF_8)))
                .buffer();
        assertThatThrownBy(() -> CopiedBatches.of(old, List.of(), 0)).hasMessageContaining("format 1");
    }

    @Test
    void aCutDoesNotHoldALargeRecord() {
        String large = "x".repeat(8 << 20);
        ByteBuffer batch = written(10, 7, false, "a", large, "b", "c");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(CopiedBatches.recordsBetween(written(0, 7, false, "a", "b"), 1, 2))
                .isPresent();

        long before = threads.getCurrentThreadAllocatedBytes();
        ByteBuffer cut = CopiedBatches.recordsBetween(batch, 11, 13).orElseThrow();
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(large.length() / 2);

        assertTaken(new CopiedBatches(cut, 13), 11);
        assertThat(values(new CopiedBatches(cut, 13)).equals(List.of("11=" + large, "12=b")))
                .isTrue();
    }

    @Test
    void whateverAndHoweverItIsCutTheCopyIsTheSame() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<ByteBuffer> batches = new ArrayList<>();
            long offset = random.nextInt(50);
            for (int i = 0; i < 10; i++) {
                long[] offsets = random.longs(1 + random.nextInt(5), offset, offset + 20)
                        .distinct()
                        .sorted()
                        .toArray();
                batches.add(compacted(offsets));
                offset = offsets[offsets.length - 1] + 1 + random.nextInt(3);
            }
            List<List<Object>> copy = new ArrayList<>();
            long end = 0;
            for (int at = 0; at < batches.size(); ) {
                int to = random.nextInt(at + 1, batches.size() + 1);
                CopiedBatches copied =
                        CopiedBatches.of(log(batches.subList(at, to).toArray(ByteBuffer[]::new)), List.of(), end);
                assertTaken(copied, end);
                copy.addAll(records(copied.batches()));
                end = copied.endOffset();
                at = to;
            }
            assertThat(copy).as("-Dseed=%d", seed).isEqualTo(records(log(batches.toArray(ByteBuffer[]::new))));
        }
    }

    private static List<List<Object>> records(ByteBuffer log) {
        List<List<Object>> records = new ArrayList<>();
        for (Record record : MemoryRecords.readableRecords(log.duplicate()).records()) {
            records.add(
                    List.of(record.offset(), record.timestamp(), Optional.ofNullable(record.key()), record.value()));
        }
        return records;
    }

    /** Each batch begins where the one before it ends, and a copy takes it, but no other topic. */
    private static void assertTaken(CopiedBatches copied, long from) {
        long end = from;
        for (int at = 0; at < copied.batches().limit(); ) {
            BatchHeader header = BatchHeader.parse(copied.batches(), at);
            assertThat(header.baseOffset()).isEqualTo(end);
            ByteBuffer batch = copied.batches().slice(at, header.sizeInBytes());
            assertThat(BatchValidator.validate(batch, COPY, 0)).isInstanceOf(BatchCheck.Valid.class);
            assertThat(BatchValidator.validate(batch, LogConfig.DEFAULT, 0)).isInstanceOf(BatchCheck.Invalid.class);
            end = header.nextOffset();
            at += header.sizeInBytes();
        }
        assertThat(end).isEqualTo(copied.endOffset());
    }

    private static List<String> values(CopiedBatches copied) {
        List<String> values = new ArrayList<>();
        for (MutableRecordBatch batch :
                MemoryRecords.readableRecords(copied.batches().duplicate()).batches()) {
            assertThat(batch.hasProducerId() || batch.isTransactional() || batch.isControlBatch())
                    .isFalse();
            for (Record record : batch) {
                values.add(record.offset() + "=" + UTF_8.decode(record.value()));
            }
        }
        return values;
    }

    private static ByteBuffer log(ByteBuffer... batches) {
        ByteBuffer log = ByteBuffer.allocate(
                List.of(batches).stream().mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer batch : batches) {
            log.put(batch.duplicate());
        }
        return log.flip();
    }

    /** Records with these offsets. */
    private static ByteBuffer compacted(long... offsets) {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1_000), Compression.NONE, TimestampType.CREATE_TIME, offsets[0]);
        for (long offset : offsets) {
            batch.appendWithOffset(offset, 1_000 + offset, "k".getBytes(UTF_8), "v".getBytes(UTF_8));
        }
        return batch.build().buffer();
    }

    private static ByteBuffer written(long offset, long producer, boolean transactional, String... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) {
            records[i] = new SimpleRecord(1_000 + i, "k".getBytes(UTF_8), values[i].getBytes(UTF_8));
        }
        return MemoryRecords.withRecords(
                        (byte) 2,
                        offset,
                        Compression.of(CompressionType.LZ4).build(),
                        TimestampType.CREATE_TIME,
                        producer,
                        (short) (producer < 0 ? -1 : 0),
                        producer < 0 ? -1 : 0,
                        3,
                        transactional,
                        records)
                .buffer();
    }

    private static ByteBuffer marker(long offset, long producer, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                        offset, 1_000, 3, producer, (short) 0, new EndTransactionMarker(type, 0))
                .buffer();
    }
}
