package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CompactionHistoryTest {
    private static final long KEEP_MS = 40;

    private static RemoteSegment segment(long from, long to, long timeMs) {
        return new RemoteSegment(new SegmentName(from, to, 0, timeMs), from, to, 1, 0, timeMs, 0);
    }

    @Test
    void aRestoreSeesTheLogAsIfCompactionHadStoppedAtOrBeforeItsTime() throws Exception {
        Seeds.run("compactions", 30, random -> {
            Manifest manifest = Manifest.empty(0).with(segment(0, 1, 1), List.of());
            List<Manifest> states = new ArrayList<>(List.of(manifest, manifest));
            List<RemoteSegment> uploads = new ArrayList<>(manifest.live());
            for (int now = 2; now < 150; now++) {
                List<RemoteSegment> live = manifest.live();
                if (random.nextInt(3) == 0) {
                    uploads.add(segment(manifest.endOffset(), manifest.endOffset() + 1, now));
                    manifest = manifest.with(uploads.getLast(), List.of());
                } else {
                    int first = random.nextInt(live.size());
                    long to = live.get(Math.min(first + random.nextInt(2), live.size() - 1))
                            .toOffset();
                    manifest = manifest.withCompacted(segment(live.get(first).fromOffset(), to, now), now, KEEP_MS);
                }
                manifest = manifest.forgetting(now - KEEP_MS);
                states.add(manifest);

                int time = random.nextInt((int) Math.max(1, now - KEEP_MS), now + 1);
                List<RemoteSegment> restored = manifest.asOf(time).live();
                assertThat(states.subList(0, time + 1)).anyMatch(state -> {
                    List<RemoteSegment> expected = new ArrayList<>(state.live());
                    expected.addAll(uploads.subList((int) state.endOffset(), uploads.size()));
                    return expected.equals(restored);
                });
                assertThat(manifest.keptForRestore().stream().filter(name -> name.baseOffset() == 0))
                        .hasSizeLessThanOrEqualTo(CompactionHistory.PERIODS + 2);
            }
        });
    }

    @Test
    void aReplacedSegmentIsGarbageOnlyAfterTheRetention() {
        RemoteSegment original = segment(0, 10, 1);
        Set<SegmentName> objects = Set.of(original.name());
        Manifest manifest = Manifest.empty(0)
                .with(original, List.of())
                .withCompacted(segment(0, 10, 5), 5, KEEP_MS)
                .stamped(0, 5, 10, false);

        assertThat(manifest.hasExpired(4)).isFalse();
        assertThat(SweepRule.garbage(manifest.forgetting(4), objects)).isEmpty();

        assertThat(manifest.hasExpired(5)).isTrue();
        assertThat(SweepRule.garbage(manifest.forgetting(5), objects)).isEqualTo(objects);
    }

    @Test
    void aReplacedSegmentRepairsItsReplacementUnlessItsTombstonesMayBeGone() {
        RemoteSegment original = segment(0, 10, 1);
        RemoteSegment lost = segment(0, 10, 5);
        Set<SegmentName> objects = Set.of(original.name());
        Manifest manifest = Manifest.empty(0)
                .with(original, List.of())
                .with(segment(10, 20, 2), List.of())
                .withCompacted(lost, 5, KEEP_MS)
                .without(lost::equals);
        long laterMs = 5 + CompactionHistory.RECENT_MS;

        assertThat(SweepRule.fillings(manifest, objects))
                .map(SweepRule.Filling::name)
                .containsExactly(original.name());
        assertThat(SweepRule.fillings(manifest.withCompacted(segment(10, 20, laterMs), laterMs, KEEP_MS), objects))
                .isEmpty();
        assertThat(SweepRule.fillings(manifest.abandonedFrom(10, 6), objects)).isEmpty();
    }

    @Test
    void theRecordsBeforeAndAfterARecoveryAreNotMixed() {
        Manifest manifest = Manifest.empty(0)
                .with(segment(0, 10, 1), List.of())
                .withCompacted(segment(0, 10, 2), 2, KEEP_MS)
                .abandonedFrom(0, 3)
                .with(segment(0, 8, 4), List.of())
                .withCompacted(segment(0, 8, 5), 5, KEEP_MS);

        assertThat(LongStream.of(1, 2, 4, 5).mapToObj(manifest::asOf).flatMap(then -> then.live().stream()))
                .containsExactly(segment(0, 10, 1), segment(0, 10, 2), segment(0, 8, 4), segment(0, 8, 5));
    }

    @Test
    void aLargerUploadKeepsTheOffsetsAroundARestoredSegment() {
        RemoteSegment larger = segment(0, 30, 3);
        Manifest manifest = Manifest.empty(0)
                .with(segment(10, 20, 1), List.of())
                .withCompacted(segment(10, 20, 2), 2, KEEP_MS)
                .with(larger, List.of());

        assertThat(manifest.asOf(1).live())
                .containsExactly(larger.within(0, 10), segment(10, 20, 1), larger.within(20, 30));
    }

    @Test
    void theOldestPeriodsMakeRoom() {
        List<RemoteSegment> half = LongStream.range(0, CompactionHistory.MAX_SEGMENTS / 2)
                .mapToObj(i -> segment(i, i + 1, 1))
                .toList();

        CompactionHistory history =
                CompactionHistory.NONE.with(half, 1, 0).with(half, 2, 0).with(half, 3, 0);

        assertThat(history.periods()).map(CompactionHistory.Period::lastMs).containsExactly(2L, 3L);
    }
}
