package io.barnabas.net.broker.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.HeapSize;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BatchCacheTest {

    @Test
    void theSmallestBatchesTakeNoMoreHeapThanIsCounted() {
        BatchCache cache = new BatchCache(256 << 10);
        for (int i = 0; i < 2_000; i++) {
            cache.add(new OffsetsBatch(new Position(0, i), i + 1, ByteBuffer.allocate(80)));
        }

        assertThat(HeapSize.of(cache)).isLessThan(cache.sizeInBytes());
    }
}
