package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ListedSegmentsTest {
    private static RemoteSegment segment(long index) {
        long from = 10 * index;
        return new RemoteSegment(new SegmentName(from, from + 10, 0, 1), from, from + 10, 100, 10, 1, 0);
    }

    @Test
    void onlyTheObjectsThatDifferFromTheManifestAreKeptByName() {
        List<RemoteSegment> all =
                LongStream.range(0, 2_000).mapToObj(ListedSegmentsTest::segment).toList();
        SegmentName lost = segment(0).name();
        SegmentName shortened = segment(1).name();
        SegmentName partlyUsed = segment(2).name();
        SegmentName merged = new SegmentName(30, 35, 0, 1);
        Manifest manifest = Manifest.empty(0)
                .withSegments(PagedSegments.of(all))
                .reaching(20_000)
                .with(segment(2).within(25, 30), List.of())
                .stamped(0, 1, 20_000, false);

        ListedSegments listed = new ListedSegments(manifest);
        all.stream().skip(2).forEach(one -> listed.add(one.name(), one.objectBytes()));
        listed.add(shortened, 5);
        listed.add(merged, 50);

        assertThat(listed.others()).containsOnly(shortened, partlyUsed, merged);
        assertThat(SweepRule.missing(manifest.live(), listed)).containsOnly(lost, shortened);

        Manifest later = manifest.with(new RemoteSegment(new SegmentName(40, 50, 0, 2), 40, 50, 9, 9, 1, 0), List.of());
        assertThat(SweepRule.garbage(later, listed.notSharedWith(later).toList()))
                .containsOnly(merged, segment(4).name());
    }
}
