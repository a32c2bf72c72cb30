package io.barnabas.net.common.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.record.RecordSearch.Found;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecordSearchTest {

    private static final int BATCH = 7;
    private static final long PLENTY = 1 << 20;

    private final List<Long> times = new ArrayList<>();

    /** A partition whose records carry every n-th time, and are read in batches. */
    private record Log(int partition, long start, long end, int every) implements RecordSearch.Partition<Long> {
        @Override
        public long read(long from, long below, Predicate<Found<Long>> take) {
            long next = Math.min(end, (from / BATCH + 1) * BATCH);
            for (long offset = from; offset < Math.min(next, below); offset++) {
                long time = offset * every;
                if (!take.test(new Found<>(partition, offset, time, 1, time))) {
                    return offset + 1;
                }
            }
            return Math.max(from, next);
        }
    }

    private static List<Log> logs() {
        return IntStream.of(1, 2, 3)
                .mapToObj(every -> new Log(every, 5, 600 / every, every))
                .toList();
    }

    private static List<Long> inOrder() {
        return logs().stream()
                .flatMap(log -> LongStream.range(log.start(), log.end())
                        .map(offset -> offset * log.every())
                        .boxed())
                .sorted()
                .toList();
    }

    @Test
    void theNewestOfAllPartitionsComeFirst() throws IOException {
        new RecordSearch<>(logs(), 60, PLENTY, times::add).newest();
        assertThat(times).containsExactlyElementsOf(inOrder().reversed().subList(0, 60));
    }

    @Test
    void theOldestOfAllPartitionsComeFirst() throws IOException {
        new RecordSearch<>(logs(), 10, PLENTY, times::add).oldest();
        assertThat(times).containsExactlyElementsOf(inOrder().subList(0, 10));
    }

    @Test
    void nothingIsLeftOutOrTwiceWhereverAStepEnds() throws IOException {
        for (long held : new long[] {1, 10, PLENTY}) {
            times.clear();
            new RecordSearch<>(logs(), 100_000, held, times::add).oldest();
            assertThat(times).containsExactlyInAnyOrderElementsOf(inOrder());
        }
    }

    @Test
    void theMemoryLimitEndsTheNewestRecordsWithoutGaps() throws IOException {
        new RecordSearch<>(logs(), 100_000, 50, times::add).newest();
        assertThat(times).containsExactlyElementsOf(inOrder().reversed().subList(0, 50));
    }
}
