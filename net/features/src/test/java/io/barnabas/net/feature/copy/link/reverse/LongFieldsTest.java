package io.barnabas.net.feature.copy.link.reverse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import java.nio.ByteBuffer;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LongFieldsTest {

    private static final int LONG = 4 * LongFields.MAX_BYTES;
    private static final Header[] HEADERS = {new RecordHeader("größe", new byte[3]), new RecordHeader("none", null)};

    private static ByteBuffer batch(byte[] key, byte[] value, Header... headers) {
        return MemoryRecords.withRecords(7, Compression.lz4().build(), new SimpleRecord(1_234, key, value, headers))
                .buffer();
    }

    private static <T> T read(ByteBuffer batch, DecompressionBudget.Reader<T> reader) throws Exception {
        return DecompressionBudget.alone().read(batch, BatchHeader.parse(batch, 0), records -> {
            assertThat(records.next()).isTrue();
            return reader.read(records);
        });
    }

    private static LogRecord held(ByteBuffer batch) throws Exception {
        return read(batch, record -> LongFields.read(record, 10_000));
    }

    @Test
    void longRecordsAreHeldShortAndDifferInTheirLastByte() throws Exception {
        byte[] value = new byte[LONG];
        LogRecord first = held(batch(null, value));
        assertThat(first.bytes()).isLessThan(LongFields.MAX_BYTES + 100);
        assertThat(held(batch(null, value))).isEqualTo(first);
        value[LONG - 1] = 1;
        assertThat(held(batch(null, value))).isNotEqualTo(first);

        assertThat(LongFields.isShortened(held(batch(null, new byte[LongFields.MAX_BYTES]))))
                .isFalse();
        assertThat(LongFields.isShortened(held(batch(new byte[LongFields.MAX_BYTES + 1], null))))
                .isTrue();
    }

    @Test
    void aLongRecordIsSavedWholeWithAndWithoutCompression() throws Exception {
        byte[] key = new byte[LONG];
        key[LONG - 1] = 1;
        for (byte[] value : new byte[][] {null, new byte[0], new byte[LONG]}) {
            for (int maxBytes : new int[] {100_000, 3 * LONG}) {
                ByteBuffer original = batch(key, value, HEADERS);
                LogRecord saved = held(original).savedAt(20, 3);
                ByteBuffer batch = read(original, new LongRecordBatch(saved, maxBytes)::build);

                assertThat(batch.remaining()).isLessThanOrEqualTo(maxBytes);
                assertThat(held(batch)).isEqualTo(saved);
                Record copy = MemoryRecords.readableRecords(batch)
                        .records()
                        .iterator()
                        .next();
                assertThat(copy.key()).isEqualTo(ByteBuffer.wrap(key));
                assertThat(copy.value()).isEqualTo(value == null ? null : ByteBuffer.wrap(value));
            }
        }
    }

    @Test
    void aRecordAboveALimitFailsAndIsNeverCutShort() throws Exception {
        assertThatThrownBy(() -> held(batch(null, null, new RecordHeader("h", new byte[10_000]))))
                .hasMessageContaining("the headers of the record at offset 7");

        byte[] noise = new byte[LONG];
        new Random(1).nextBytes(noise);
        ByteBuffer original = batch(null, noise);
        LongRecordBatch tooLarge = new LongRecordBatch(held(original).savedAt(0, 0), LONG / 2);
        assertThatThrownBy(() -> read(original, tooLarge::build)).hasMessageContaining("does not fit");
    }
}
