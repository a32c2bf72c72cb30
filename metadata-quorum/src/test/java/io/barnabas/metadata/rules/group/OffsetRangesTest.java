package io.barnabas.metadata.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OffsetRangesTest {

    @Test
    void agreesWithAMapOfSingleOffsets() throws Exception {
        Seeds.run("offset ranges", 5, random -> {
            OffsetRanges<Integer> ranges = new OffsetRanges<>();
            TreeMap<Long, Integer> model = new TreeMap<>();
            for (int step = 0; step < 200; step++) {
                long first = random.nextInt(50);
                long last = first + random.nextInt(-2, 10);
                int value = random.nextInt(3);
                if (value == 0) {
                    ranges.remove(first, last);
                    LongStream.rangeClosed(first, last).forEach(model::remove);
                } else {
                    ranges.put(first, last, value);
                    LongStream.rangeClosed(first, last).forEach(offset -> model.put(offset, value));
                }
                long from = random.nextInt(60);
                TreeMap<Long, Integer> found = new TreeMap<>();
                ranges.within(from, from + 20)
                        .forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                                .forEach(offset -> found.put(offset, range.value())));
                assertThat(found).isEqualTo(model.subMap(from, from + 21));
                assertThat(ranges.next(from))
                        .isEqualTo(Objects.requireNonNullElse(model.ceilingKey(from), OffsetRanges.NONE));
                assertThat(ranges.offsets()).isEqualTo(model.size());
                assertThat(ranges.all()).noneMatch(range -> range.value().equals(model.get(range.last() + 1)));
            }
        });
    }
}
