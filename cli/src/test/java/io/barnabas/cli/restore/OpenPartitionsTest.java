package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.feature.backup.read.OpenReaders;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenPartitionsTest {
    private record Sized(long endOffset, long bytes) implements RecordSource {
        @Override
        public long startOffset() {
            return 0;
        }

        @Override
        public long bytesFrom(long offset) {
            return bytes;
        }

        @Override
        public Reader reader(long copyEnd) {
            return Optional::empty;
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 100000, true, 256", "1000000, 1000000000, false, 16", "1000000, 1000000000, true, 8"})
    void theNumberOfOpenPartitionsFollowsTheirMemory(long offsets, long bytes, boolean compacted, int expected) {
        List<RestorePlan.Partition> partitions = IntStream.range(0, 2 * OpenReaders.MOST)
                .mapToObj(i -> new RestorePlan.Partition(new TopicPartition("t", i), new Sized(offsets, bytes)))
                .toList();
        CountDownLatch together = new CountDownLatch(expected);
        AtomicInteger open = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();

        new OpenPartitions(64 << 20).read(partitions, _ -> new RecordTally.Range(0, offsets, compacted), _ -> {
            most.accumulateAndGet(open.incrementAndGet(), Math::max);
            together.countDown();
            assertThat(together.await(1, TimeUnit.MINUTES)).isTrue();
            open.decrementAndGet();
        });

        assertThat(most).hasValue(expected);
    }
}
