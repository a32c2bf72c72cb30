package io.barnabas.net.common.compare.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.text.RedriveRanges;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GroupPositionTest {
    private static final String REDRIVEN = "billing" + RedriveRanges.GROUP_SUFFIX;

    private final SplittableRandom random = new SplittableRandom(Seeds.draw());

    @Test
    void aGroupReadsTheSameRecordsOfTheCopyAndAllThatAreWrittenLater() {
        for (int run = 0; run < 2_000; run++) {
            long start = random.nextLong(20);
            long end = start + random.nextLong(20);
            GroupPosition source = new GroupPosition(random.nextLong(50), ranges());
            GroupPosition copy = source.within(start, end, "billing");

            assertThat(copy.offset()).isBetween(start, end);
            assertThat(unread(copy, start, end)).isEqualTo(unread(source, start, end));
            assertThat(copy.metadata()).isEqualTo(source.metadata());
            assertThat(source.upTo(end, "billing")).isEqualTo(source.within(0, end, "billing"));
        }
    }

    @Test
    void onlyTheLettersThatTheCopyHasStayRedriven() {
        for (int run = 0; run < 2_000; run++) {
            long end = random.nextLong(50);
            GroupPosition source = new GroupPosition(random.nextLong(50), ranges());

            assertThat(redriven(source.upTo(end, REDRIVEN)))
                    .isEqualTo(redriven(source).stream()
                            .filter(offset -> offset < end)
                            .toList());
        }
    }

    @Test
    void aCopyFollowsTheSourceButNeverUndoesACommitAtTheDestination() {
        GroupPosition present = null;
        GroupPosition copied = null;
        boolean isOwnCommit = false;
        for (int step = 0; step < 2_000; step++) {
            if (present != null && random.nextInt(10) == 0) {
                present = new GroupPosition(present.offset() + random.nextLong(1, 5));
                isOwnCommit = true;
            }
            GroupPosition source = new GroupPosition(random.nextLong(step, step + 50));
            boolean isWritten = source.mayReplace(present, copied);

            assertThat(isWritten).isEqualTo(!isOwnCommit || source.offset() >= present.offset());
            if (isWritten) {
                present = source;
                isOwnCommit = false;
            }
            copied = source;
        }
    }

    private String ranges() {
        SortedMap<Long, Long> ranges = new TreeMap<>();
        for (long first = random.nextLong(60); first < 50; first += random.nextLong(6, 20)) {
            ranges.put(first, first + random.nextLong(5));
        }
        return RedriveRanges.text(ranges);
    }

    private static List<Long> unread(GroupPosition position, long start, long end) {
        return LongStream.range(start, end)
                .filter(offset -> offset >= position.offset())
                .boxed()
                .toList();
    }

    private static List<Long> redriven(GroupPosition position) {
        return RedriveRanges.parse(position.metadata()).entrySet().stream()
                .flatMap(range ->
                        LongStream.rangeClosed(range.getKey(), range.getValue()).boxed())
                .toList();
    }
}
