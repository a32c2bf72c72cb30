package io.barnabas.net.broker.recordio;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class OutgoingBatchTest {

    @Test
    void aBatchStaysWithinTheLimitOfItsDestination() {
        OutgoingBatch batch = new OutgoingBatch(10_000);
        long timeMs = 0;
        while (batch.add(new SimpleRecord(timeMs, new byte[50]))) {
            timeMs += 1L << 50;
        }
        assertThat(batch.build().sizeInBytes()).isBetween(8_000, 10_000);
    }

    @Test
    void aRecordAboveTheLimitGoesAloneAndCompressed() {
        OutgoingBatch batch = new OutgoingBatch(10_000);
        assertThat(batch.add(new SimpleRecord(0, new byte[1 << 20]))).isTrue();
        assertThat(batch.add(new SimpleRecord(0, new byte[1]))).isFalse();
        assertThat(batch.build().sizeInBytes()).isLessThan(10_000);
    }
}
