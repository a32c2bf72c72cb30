package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class JoinedReaderTest {
    /** Returns the end offsets of the requests for objects of one record each, and checks that all records are in order. */
    private static List<Long> requests(int... valueBytes) throws IOException {
        Iterator<CopiedBatches> objects = IntStream.range(0, valueBytes.length)
                .mapToObj(i -> new CopiedBatches(
                        MemoryRecords.withRecords((long) i, Compression.NONE, new SimpleRecord(new byte[valueBytes[i]]))
                                .buffer(),
                        i + 1L))
                .iterator();
        List<Long> ends = new ArrayList<>();
        List<Long> offsets = new ArrayList<>();
        try (JoinedReader reader =
                new JoinedReader(() -> objects.hasNext() ? Optional.of(objects.next()) : Optional.empty())) {
            for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                ends.add(next.get().endOffset());
                MemoryRecords.readableRecords(next.get().batches()).records().forEach(one -> offsets.add(one.offset()));
            }
        }
        assertThat(offsets)
                .isEqualTo(LongStream.range(0, valueBytes.length).boxed().toList());
        return ends;
    }

    @Test
    void aRequestHasAsManyBatchesAsALeaderTakes() throws IOException {
        assertThat(requests(new int[CopiedBatches.MOST + 5]))
                .containsExactly((long) CopiedBatches.MOST, CopiedBatches.MOST + 5L);
    }

    @Test
    void aLargeChunkIsSentAlone() throws IOException {
        assertThat(requests(1, 1, 1 << 20, 200_000, 200_000, 1)).containsExactly(2L, 3L, 5L, 6L);
    }
}
