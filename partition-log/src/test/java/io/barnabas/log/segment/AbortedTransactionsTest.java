package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbortedTransactionsTest {

    @TempDir
    Path directory;

    @Test
    void tellsThoseThatReachIntoARange() throws IOException {
        try (AbortedTransactions aborted = AbortedTransactions.open(SegmentFiles.direct(), directory)) {
            AbortedTransaction one = new AbortedTransaction(1, 10, 20);
            AbortedTransaction two = new AbortedTransaction(2, 15, 30);
            AbortedTransaction three = new AbortedTransaction(1, 40, 50);
            aborted.add(one, 15);
            aborted.add(two, 31);
            aborted.add(three, 51);
            assertThat(aborted.within(0, 10)).isEmpty();
            assertThat(aborted.within(0, 11)).containsExactly(one);
            assertThat(aborted.within(20, 41)).containsExactly(one, two, three);
            assertThat(aborted.within(21, 40)).containsExactly(two);
            assertThat(aborted.within(51, 100)).isEmpty();
            assertThat(aborted.reachesTo(50)).isTrue();
            assertThat(aborted.reachesTo(51)).isFalse();
        }
    }

    /** A power cut may leave a file's new size without the bytes that were appended. */
    @Test
    void zerosInPlaceOfUnsyncedEntriesAreCut() throws IOException {
        AbortedTransaction synced = new AbortedTransaction(1, 10, 20);
        AbortedTransaction restored = new AbortedTransaction(2, 30, 40);
        try (AbortedTransactions aborted = AbortedTransactions.open(SegmentFiles.direct(), directory)) {
            aborted.add(synced, 21);
        }
        Files.write(directory.resolve("aborted-transactions"), new byte[32], StandardOpenOption.APPEND);
        try (AbortedTransactions aborted = AbortedTransactions.open(SegmentFiles.direct(), directory)) {
            aborted.truncateTo(25);
            aborted.add(restored, 41);
            assertThat(aborted.within(10, 50)).containsExactly(synced, restored);
        }
    }

    @Test
    @Tag("search")
    void answersAsAListWouldWhateverIsForgotten() throws Exception {
        Seeds.run("aborted transactions", Seeds.bound(2, 20), this::compareWithList);
    }

    private void compareWithList(SplittableRandom random) throws IOException {
        Path own = Files.createTempDirectory(directory, "log");
        List<AbortedTransaction> all = new ArrayList<>();
        List<Long> open = new ArrayList<>();
        AbortedTransactions aborted = AbortedTransactions.open(SegmentFiles.direct(), own);
        long next = 0;
        for (int i = 0; i < 2_000; i++) {
            switch (random.nextInt(i % 500 == 499 ? 8 : 4)) {
                case 0, 1 -> open.add(next++);
                case 2, 3 -> {
                    if (!open.isEmpty()) {
                        AbortedTransaction ended =
                                new AbortedTransaction(i, open.remove(random.nextInt(open.size())), next++);
                        aborted.add(ended, open.isEmpty() ? next : open.getFirst());
                        all.add(ended);
                    }
                }
                case 4 -> {
                    long end = next - random.nextInt(30);
                    aborted.truncateTo(end);
                    all.removeIf(known -> known.lastOffset() >= end);
                    open.removeIf(start -> start >= end);
                    next = end;
                }
                case 5 -> {
                    long start = next - random.nextInt(100);
                    aborted.trim(start);
                    all.removeIf(known -> known.lastOffset() < start);
                }
                case 6 -> {
                    aborted.keepOnly(known -> known.producerId() % 3 != 0);
                    all.removeIf(known -> known.producerId() % 3 == 0);
                }
                default -> {
                    aborted.close();
                    aborted = AbortedTransactions.open(SegmentFiles.direct(), own);
                }
            }
            long from = Math.max(start(all), next - random.nextInt(200));
            long to = from + random.nextInt(100);
            assertThat(aborted.within(from, to))
                    .isEqualTo(all.stream()
                            .filter(known -> known.lastOffset() >= from && known.firstOffset() < to)
                            .toList());
        }
        aborted.close();
    }

    /** What a trim may have left below is of no concern. */
    private static long start(List<AbortedTransaction> all) {
        return all.isEmpty() ? Long.MAX_VALUE / 2 : all.getFirst().lastOffset();
    }
}
