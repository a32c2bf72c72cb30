package io.barnabas.net.feature.share.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.feature.share.rules.KeyOrder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class KeyScanTest {

    private static final byte[] LONG_KEY = "k".repeat(40_000).getBytes(UTF_8);
    private static final SimpleRecord[] RECORDS = {
        new SimpleRecord(-1, null, new byte[] {1}),
        new SimpleRecord(9, new byte[0], null, new Header[] {new RecordHeader("größe", null)}),
        new SimpleRecord(5, LONG_KEY, new byte[60_000]),
        new SimpleRecord(7, LONG_KEY, new byte[0]),
        new SimpleRecord(8, new byte[] {2}, new byte[0])
    };

    @Test
    void theWantedRecordsReachTheClientUnchanged() throws IOException {
        KeyScan.Result result = scan(1 << 20, 10, 11, 13);
        MemoryRecords sent = RecordCopy.encode(result.copies());

        assertThat(result.below()).isEqualTo(14);
        assertThat(sent.batches()).singleElement().matches(RecordBatch::isValid);
        assertThat(sent.records()).map(Record::offset).containsExactly(10L, 11L, 13L);
        assertThat(sent.records())
                .map(record -> new SimpleRecord(record))
                .containsExactly(RECORDS[0], RECORDS[1], RECORDS[3]);
        assertThat(result.records().get(0).key()).isNull();
        assertThat(result.records().get(1).key()).as("an empty key").isNotNull();
    }

    @Test
    void aKeyHasTheSameHashInARecordThatIsTooLargeToCopy() throws IOException {
        KeyScan.Result result = scan(1 << 20, 12, 13, 14);
        List<KeyOrder.Scanned> records = result.records();

        assertThat(result.copies()).map(RecordCopy::isLeftInLog).containsExactly(true, false, false);
        assertThat(records.get(0).key().hash())
                .isEqualTo(records.get(1).key().hash())
                .isNotEqualTo(records.get(2).key().hash());
    }

    @Test
    void aReadWithoutRoomEndsAfterItsFirstRecord() throws IOException {
        assertThat(scan(1, 10, 11, 12).below()).isEqualTo(11);
    }

    @Test
    void recordsKeepTheirLogAppendTimeAndLeaderEpoch() {
        byte[] empty = {1, 1, 0};
        MemoryRecords sent = RecordCopy.encode(List.of(
                new RecordCopy(1, 100, true, 4, empty),
                new RecordCopy(2, 200, true, 4, empty),
                new RecordCopy(3, 200, true, 5, empty),
                new RecordCopy(1L << 40, 200, true, 5, empty)));

        assertThat(sent.records()).map(Record::timestamp).containsExactly(100L, 200L, 200L, 200L);
        assertThat(sent.records()).map(Record::offset).containsExactly(1L, 2L, 3L, 1L << 40);
        assertThat(sent.batches()).map(RecordBatch::partitionLeaderEpoch).containsExactly(4, 4, 5, 5);
        assertThat(sent.batches())
                .allMatch(batch -> batch.isValid() && batch.timestampType() == TimestampType.LOG_APPEND_TIME);
    }

    @Test
    void aReadEndsBeforeAnUnreadableBatchAndNeverSkipsIt() throws IOException {
        ByteBuffer good =
                MemoryRecords.withRecords(10, Compression.NONE, RECORDS[0]).buffer();
        ByteBuffer bad = MemoryRecords.withRecords(11, Compression.gzip().build(), RECORDS[0])
                .buffer();
        bad.putInt(BatchHeader.SIZE, 0);
        ByteBuffer log = ByteBuffer.allocate(good.limit() + bad.limit())
                .put(good)
                .put(bad)
                .flip();

        assertThat(scan(log, 1 << 20, 10, 11).below()).isEqualTo(11);
        assertThatThrownBy(() -> scan(log, 1 << 20, 11)).hasMessageContaining("offset 11");
    }

    private static KeyScan.Result scan(int room, long... wanted) throws IOException {
        return scan(
                MemoryRecords.withRecords(10, Compression.gzip().build(), RECORDS)
                        .buffer(),
                room,
                wanted);
    }

    private static KeyScan.Result scan(ByteBuffer log, int room, long... wanted) throws IOException {
        return new KeyScan(wanted, room, 50_000)
                .read(
                        (from, _, _) -> new PartitionReader.Batches(log.duplicate(), List.of(), from, 15, 15),
                        RecordMemory.of(512 << 20, DecompressionBudget.alone()));
    }

    @Test
    void aKeyThatIsCutWithinACharacterStaysText() {
        assertThat(BytesText.ofKeyPrefix(Arrays.copyOf("日本".getBytes(UTF_8), 4)))
                .isEqualTo("日...");
        assertThat(BytesText.ofKeyPrefix(new byte[] {-1, 0, 0})).isEqualTo("base64:/wAA...");
    }
}
