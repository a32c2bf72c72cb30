package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagedSegmentsTest {
    private static final int COUNT = 4 * PagedSegments.PAGE_SIZE;

    private static RemoteSegment segment(long from, long to) {
        return new RemoteSegment(new SegmentName(from, to, 0, to), from, to, 100, 10, to, 0);
    }

    private static Manifest full() {
        return Manifest.empty(0)
                .reaching(COUNT)
                .withSegments(PagedSegments.of(LongStream.range(0, COUNT)
                        .mapToObj(i -> segment(i, i + 1))
                        .toList()));
    }

    @Test
    void packingKeepsAnyValues() throws Exception {
        Seeds.run("packing", 200, random -> {
            List<RemoteSegment> segments = Stream.generate(() -> random.longs(11)
                            .map(value -> value >> random.nextInt(64))
                            .toArray())
                    .map(v -> new RemoteSegment(
                            new SegmentName(v[0], v[1], (int) v[2], v[3]),
                            v[4],
                            v[5],
                            (int) v[6],
                            (int) v[7],
                            (int) v[8],
                            v[9],
                            v[10]))
                    .limit(random.nextInt(1, 9))
                    .toList();

            assertThat(new SegmentPage(segments)).isEqualTo(segments);
        });
    }

    @Test
    void changesGiveTheSameResultsAsOnAPlainList() throws Exception {
        Seeds.run("changes", 10, random -> {
            Manifest manifest = full();
            List<RemoteSegment> plain = new ArrayList<>(manifest.segments());
            for (int step = 0; step < 20; step++) {
                long from = Math.max(0, random.nextInt(5) * PagedSegments.PAGE_SIZE + random.nextInt(-3, 3));
                long to = from + random.nextInt(1, random.nextInt(8) == 0 ? COUNT / 2 : 4);
                plain.removeIf(one -> one.toOffset() > from && one.fromOffset() < to);
                if (random.nextBoolean()) {
                    plain.add(segment(from, to));
                    plain.sort(Comparator.comparingLong(RemoteSegment::fromOffset));
                    manifest = manifest.with(segment(from, to), List.of());
                } else {
                    manifest = manifest.without(one -> one.toOffset() > from && one.fromOffset() < to);
                }

                assertThat(manifest.segments()).isEqualTo(plain);
                assertThat(manifest.segments().pages()).allMatch(page -> page.size() <= PagedSegments.PAGE_SIZE);
                assertThat(manifest.segments().recordBytesFrom(from))
                        .isEqualTo(100
                                * plain.stream()
                                        .filter(one -> one.toOffset() > from)
                                        .count());
                assertThat(manifest.holes().stream()
                                .mapToLong(hole -> hole.to() - hole.from())
                                .sum())
                        .isEqualTo(manifest.endOffset()
                                - plain.stream()
                                        .mapToLong(one -> one.toOffset() - one.fromOffset())
                                        .sum());
            }
        });
    }

    @Test
    void aHoleThatIsFilledFromItsEndTakesFewPages() {
        int hole = PagedSegments.PAGE_SIZE;
        Manifest manifest = full().without(one -> one.fromOffset() < hole);
        assertThat(manifest.holes()).containsExactly(new OffsetRange(0, hole));

        for (long to = hole; to > 0; to--) {
            manifest = manifest.with(segment(to - 1, to), List.of());
        }

        assertThat(manifest).isEqualTo(full());
        assertThat(manifest.segments().pages()).hasSizeLessThanOrEqualTo(6);
    }

    @Test
    void retentionDecidesAsIfItReadAllSegments() throws Exception {
        Manifest whole = full();
        Seeds.run("retention", 100, random -> {
            Manifest manifest = whole.startingAt(random.nextInt(COUNT), 1);
            RetentionRule rule = new RetentionRule(
                    random.nextBoolean() ? -1 : random.nextInt(COUNT),
                    random.nextBoolean() ? -1 : random.nextInt(100 * COUNT));
            List<SegmentFacts> pending = List.of(segment(COUNT, COUNT + 1).facts());
            List<SegmentFacts> all = Stream.concat(manifest.live().stream().map(RemoteSegment::facts), pending.stream())
                    .toList();
            long nowMs = COUNT + random.nextLong(COUNT / 4);

            assertThat(TieredRetention.logStart(rule, manifest, pending, COUNT + 1, nowMs))
                    .isEqualTo(rule.startAfter(all, manifest.startOffset(), COUNT + 1, nowMs));
        });
    }
}
