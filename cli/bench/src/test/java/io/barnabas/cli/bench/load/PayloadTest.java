package io.barnabas.cli.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadTest {

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000})
    void aBatchCompressesLikeEventsInJson(int size) {
        SimpleRecord[] records = Payload.pool(size, new byte[0]).stream()
                .limit(131_072 / size)
                .map(SimpleRecord::new)
                .toArray(SimpleRecord[]::new);

        double ratio = (double)
                        MemoryRecords.withRecords(Compression.NONE, records).sizeInBytes()
                / MemoryRecords.withRecords(Compression.gzip().build(), records).sizeInBytes();

        assertThat(ratio).isBetween(2.5, 6.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 999, 5_000_000})
    void valuesHaveTheirSizeAndPrefix(int size) {
        List<byte[]> pool = Payload.pool(size, new byte[] {-1});

        assertThat(pool).isNotEmpty().allMatch(value -> value.length == size && (size == 0 || value[0] == -1));
    }

    @Test
    void aStampIsReadBack() {
        byte[] value = Payload.stamped(100, -3, 77);

        assertThat(Payload.number(value)).isEqualTo(-3);
        assertThat(Payload.dueNanos(value)).isEqualTo(77);
    }

    @Test
    void onlyKeyedRecordsHaveKeys() {
        assertThat(Payload.key(false, 5)).isNull();
        assertThat(ByteBuffer.wrap(Payload.key(true, 5)).getInt()).isEqualTo(5);
    }
}
