package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of tiering, on manifests that random histories leave. */
class ManifestTest {
    private static final long MB = 1 << 20;

    private static RemoteSegment segment(long from, long to, int epoch, long timeMs, long bytes) {
        return new RemoteSegment(new SegmentName(from, to, epoch, timeMs), from, to, (int) bytes, 0, timeMs, 0);
    }

    private static Manifest plus(Manifest manifest, RemoteSegment segment) {
        return manifest.with(segment, List.of(new EpochStart(segment.name().leaderEpoch(), segment.fromOffset())));
    }

    /** Offsets stand for bytes. */
    @ParameterizedTest
    @ValueSource(longs = {100, 50_000, 3_000_000, 200_000_000})
    void tailsAreMergedIntoFewObjectsForFewBytesMore(long bytesPerMinute) {
        long segmentBytes = Math.min(1_024 * MB, 3_000 * bytesPerMinute);
        Manifest manifest = Manifest.empty(0);
        long uploaded = 0;
        int most = 0;
        for (long minute = 1; minute * bytesPerMinute <= 3 * segmentBytes; minute++) {
            long logEnd = minute * bytesPerMinute;
            while (manifest.endOffset() < logEnd) {
                long base = manifest.endOffset() / segmentBytes * segmentBytes;
                long to = Math.min(logEnd, base + segmentBytes);
                UploadRule.Tail tail =
                        new UploadRule.Tail(base, to, to - manifest.endOffset(), to == base + segmentBytes);
                OffsetRange range = UploadRule.next(manifest, tail, 0, minute).orElseThrow();
                long bytes = Math.min(range.to() - range.from(), UploadRule.MAX_BYTES);
                assertThat(range.from() + bytes).isGreaterThan(manifest.endOffset());
                manifest = plus(manifest, segment(range.from(), range.from() + bytes, 0, minute, bytes));
                uploaded += bytes;
                most = Math.max(most, manifest.from(base).size());
            }
        }

        assertThat(manifest.holes()).isEmpty();
        assertThat(uploaded).isLessThan(6 * manifest.endOffset());
        assertThat(most).isLessThan(60);
        assertThat((long) manifest.live().size()).isLessThanOrEqualTo(3 + manifest.endOffset() / (16 * MB));
    }

    @Test
    void anOpenSegmentWaitsForTheIntervalAndAClosedOneDoesNot() {
        Manifest manifest = plus(Manifest.empty(0), segment(0, 10, 0, 1_000, 100));

        assertThat(UploadRule.next(manifest, new UploadRule.Tail(0, 20, 100, false), 60, 1_059))
                .isEmpty();
        assertThat(UploadRule.next(manifest, new UploadRule.Tail(0, 20, 100, false), 60, 1_060))
                .contains(new OffsetRange(10, 20));
        assertThat(UploadRule.next(manifest, new UploadRule.Tail(0, 20, 100, true), 60, 1_001))
                .contains(new OffsetRange(0, 20));
        assertThat(UploadRule.next(manifest, new UploadRule.Tail(5, 20, 100, true), 60, 1_001))
                .contains(new OffsetRange(10, 20));
    }

    @Test
    void noOffsetLosesItsLastObjectAndAnyOldManifestCanBeRepaired() {
        for (long seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Set<SegmentName> objects = new HashSet<>();
            List<Manifest> history = new ArrayList<>(List.of(Manifest.empty(0)));
            for (int time = 1; time < 60; time++) {
                Manifest manifest = history.getLast().stamped(time / 10, time, 0, false);
                List<RemoteSegment> live = manifest.live();
                int merged = random.nextInt(Math.min(3, live.size()) + 1);
                long from = merged == 0
                        ? manifest.endOffset()
                        : live.get(live.size() - merged).fromOffset();
                RemoteSegment next = segment(from, manifest.endOffset() + random.nextInt(1, 9), time / 10, time, 1);
                switch (random.nextInt(6)) {
                    case 0 -> objects.add(next.name());
                    case 1 ->
                        manifest = manifest.startingAt(random.nextLong(manifest.endOffset() / 2 + 1), time)
                                .forgetting(time - 9);
                    case 2 -> objects.removeAll(SweepRule.garbage(manifest, objects));
                    default -> {
                        objects.add(next.name());
                        manifest = plus(manifest, next);
                    }
                }
                history.add(manifest);
            }
            Manifest newest = history.getLast();
            assertThat(newest.holes()).as("seed %d", seed).isEmpty();
            assertThat(objects)
                    .as("seed %d", seed)
                    .containsAll(
                            newest.segments().stream().map(RemoteSegment::name).toList());

            Manifest old = history.get(random.nextInt(history.size()))
                    .stamped(9, 99, 0, false)
                    .reaching(newest.endOffset())
                    .startingAt(newest.startOffset(), 99)
                    .without(one -> !objects.contains(one.name()));
            objects.removeAll(SweepRule.garbage(old, objects));
            for (SweepRule.Filling filling : SweepRule.fillings(old, objects)) {
                SegmentName name = filling.name();
                old = plus(
                        old,
                        segment(name.baseOffset(), name.nextOffset(), name.leaderEpoch(), name.uploadedMs(), 1)
                                .within(
                                        filling.offsets().from(),
                                        filling.offsets().to()));
            }
            assertThat(old.holes()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aPlaceholderIsNoCopyAndExpiresOnlyWithTheRecordsBehindIt() {
        RemoteSegment placeholder = new RemoteSegment(SegmentName.placeholder(0, 10, 2), 0, 10, 61, 0, -1, 0);
        Manifest manifest = plus(plus(Manifest.empty(0), placeholder), segment(10, 20, 2, 5_000, 1))
                .stamped(2, 5_000, 20, false);
        List<SegmentFacts> open = List.of(new SegmentFacts(20, 20, 0, -1, 5_000));
        RetentionRule rule = new RetentionRule(1_000, -1);

        assertThat(SweepRule.garbage(manifest, List.of(new SegmentName(0, 5, 1, 1))))
                .isEmpty();
        assertThat(TieredRetention.logStart(rule, manifest, open, 20, 6_000)).isZero();
        assertThat(TieredRetention.logStart(rule, manifest, open, 20, 6_001)).isEqualTo(20);
    }

    @Test
    void objectsOfALaterLeaderAreNoGarbage() {
        Manifest manifest = plus(Manifest.empty(0), segment(0, 10, 1, 1, 1)).stamped(1, 1, 10, false);
        SegmentName own = new SegmentName(0, 5, 1, 1);

        assertThat(SweepRule.garbage(manifest, List.of(own, new SegmentName(0, 10, 2, 2))))
                .containsExactly(own);
    }

    @ParameterizedTest
    @CsvSource({
        "1:0 3:10 4:20,  20",
        "3:10 4:25,      20",
        "4:20,           20",
        "1:0 3:10 4:15,  15",
        "1:0 4:14,       10",
        "1:0 2:7 4:30,   7",
        "0:0 4:0,        0"
    })
    void theManifestAgreesWithALogAsFarAsTheirEpochsDo(String epochs, long agreed) {
        Manifest manifest = plus(plus(Manifest.empty(0), segment(0, 10, 1, 1, 1)), segment(10, 20, 3, 2, 1));
        LeaderHistory history = new LeaderHistory(Stream.of(epochs.split(" "))
                .map(start -> new LeaderHistory.Start(
                        Integer.parseInt(start.substring(0, 1)), Long.parseLong(start.substring(2))))
                .toList());

        assertThat(manifest.agreedEnd(epoch -> history.endOf(epoch, 99)
                        .map(end -> new EpochEnd(end.epoch(), end.offset()))
                        .orElse(EpochEnd.UNDEFINED)))
                .isEqualTo(agreed);
    }

    @Test
    void anEarlierTimeShowsWhatWasTrimmedOrAbandonedSince() {
        RemoteSegment first = segment(0, 10, 0, 1, 1);
        RemoteSegment second = segment(10, 20, 0, 2, 1);
        RemoteSegment other = segment(15, 18, 1, 7, 1);
        Manifest manifest = plus(
                plus(plus(Manifest.empty(0), first), second).startingAt(12, 4).abandonedFrom(15, 6), other);

        assertThat(manifest.asOf(3).live())
                .extracting(RemoteSegment::name)
                .containsExactly(first.name(), second.name());
        assertThat(manifest.asOf(5).startOffset()).isEqualTo(12);
        assertThat(manifest.asOf(5).live()).containsExactly(second);
        assertThat(manifest.asOf(8).live()).containsExactly(second.within(0, 15), other);
        assertThat(manifest.forgetting(6).asOf(3).live()).containsExactly(second.within(0, 15), other);
    }

    @Test
    void aHoleOutlastsTheSegmentsBeforeIt() {
        Manifest old = plus(Manifest.empty(0), segment(0, 10, 0, 1, 1)).reaching(50);
        List<SegmentFacts> young = List.of(new SegmentFacts(50, 60, 1, 99, 99));

        assertThat(TieredRetention.logStart(new RetentionRule(5, -1), old, young, 60, 100))
                .isEqualTo(10);
    }

    @Test
    void localRetentionDeletesOnlyWhatIsStoredAndCountsTheRest() {
        List<SegmentFacts> segments = LongStream.range(0, 4)
                .mapToObj(i -> new SegmentFacts(10 * i, 10 * i + 10, 100, 0, 0))
                .toList();
        RetentionRule rule = new RetentionRule(5, -1);

        assertThat(TieredRetention.local(rule, segments, 0, 40, 9)).isEqualTo(new TieredRetention.Local(0, 300));
        assertThat(TieredRetention.local(rule, segments, 19, 40, 9)).isEqualTo(new TieredRetention.Local(10, 200));
        assertThat(TieredRetention.local(rule, segments, 40, 40, 9)).isEqualTo(new TieredRetention.Local(40, 0));
        assertThat(TieredRetention.local(rule, segments, 0, 40, 5)).isEqualTo(new TieredRetention.Local(0, 0));
    }

    @Test
    void shortOfSpaceTheOldestSegmentLeavesEarlyIfItIsClosedAndStored() {
        List<SegmentFacts> segments = List.of(new SegmentFacts(0, 10, 100, 0, 0), new SegmentFacts(10, 20, 100, 0, 0));
        RetentionRule day = new RetentionRule(86_400_000, -1);

        assertThat(TieredRetention.early(day, segments, 20)).isEqualTo(10);
        assertThat(TieredRetention.early(day, segments, 9)).isZero();
        assertThat(TieredRetention.early(day, segments.subList(1, 2), 20)).isZero();
        assertThat(TieredRetention.early(new RetentionRule(-1, -1), segments, 20))
                .isZero();
    }

    @Test
    void anEarlierTimeHasTheLogStartOfThatTime() {
        for (long seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Manifest manifest = plus(plus(Manifest.empty(0), segment(0, 100, 0, 1, 1)), segment(100, 400, 0, 1, 1));
            long[] starts = new long[40];
            int keptMs = random.nextInt(1, 50);
            for (int time = 1; time < starts.length; time++) {
                starts[time] = starts[time - 1] + (random.nextBoolean() ? random.nextInt(10) : 0);
                manifest = manifest.startingAt(starts[time], time).forgetting(time - keptMs);
            }
            for (int time = Math.max(0, starts.length - keptMs); time < starts.length; time++) {
                assertThat(manifest.asOf(time).startOffset())
                        .as("seed %d at %d", seed, time)
                        .isEqualTo(starts[time]);
                assertThat(manifest.asOf(time).holes())
                        .as("seed %d at %d", seed, time)
                        .isEmpty();
            }
            assertThat(manifest.forgetting(99).start().earlier()).isEmpty();
        }
    }

    @Test
    void aDamagedSegmentIsDroppedOnlyWhereAnotherCopyHasItsOffsets() {
        RemoteSegment damaged = segment(0, 20, 0, 9, 1);
        Manifest manifest = plus(Manifest.empty(0), damaged);
        SegmentName first = new SegmentName(0, 10, 0, 1);
        OffsetRange none = new OffsetRange(20, 20);

        assertThat(SweepRule.withoutDamaged(manifest, damaged, none, List.of(first)))
                .isEqualTo(manifest);
        assertThat(SweepRule.withoutDamaged(manifest, damaged, none, List.of(first, new SegmentName(10, 20, 0, 2)))
                        .holes())
                .containsExactly(new OffsetRange(0, 20));
        assertThat(SweepRule.withoutDamaged(manifest, damaged, new OffsetRange(5, 15), List.of())
                        .holes())
                .containsExactly(new OffsetRange(5, 15));
    }

    @Test
    void aTimestampFromTheFutureDoesNotKeepSegmentsOnTheDisk() {
        List<SegmentFacts> segments = List.of(
                new SegmentFacts(0, 10, 100, 9_999, 10),
                new SegmentFacts(10, 20, 100, 30, 20),
                new SegmentFacts(20, 30, 100, 99, 30));
        RetentionRule rule = new RetentionRule(50, -1);
        assertThat(TieredRetention.local(rule, segments, 30, 30, 70).startOffset())
                .isZero();
        assertThat(TieredRetention.local(rule, segments, 30, 30, 100).startOffset())
                .isEqualTo(20);
    }

    @Test
    void aRivalMustNotHaveDeletedCompactedOrReplacedRecordsOfTheLog() {
        Manifest rival = plus(plus(Manifest.empty(0), segment(0, 10, 1, 1, 1)), segment(10, 20, 9, 2, 1));
        OffsetRange remoteOnly = new OffsetRange(0, 10);

        assertThat(rival.cleanedTo(10).preserves(remoteOnly, 10)).isTrue();
        assertThat(rival.cleanedTo(11).preserves(remoteOnly, 10)).isFalse();
        assertThat(rival.startingAt(1, 3).preserves(remoteOnly, 10)).isFalse();
        assertThat(rival.preserves(new OffsetRange(0, 11), 10)).isFalse();
    }
}
