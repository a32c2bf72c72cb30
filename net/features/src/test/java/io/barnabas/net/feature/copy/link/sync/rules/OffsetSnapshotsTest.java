package io.barnabas.net.feature.copy.link.sync.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan.Sides;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetSnapshots.Snapshot;
import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** An application writes one invoice for each order, and then commits. */
class OffsetSnapshotsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);
    private static final CopiedItem GROUP = CopiedItem.group("billing", false);

    private OffsetSnapshots snapshots = new OffsetSnapshots();
    private Map<TopicPartition, GroupPosition> here = Map.of();
    private long start;
    private long nowNs;
    private long agreedNs = Long.MAX_VALUE;

    @Test
    void anOffsetNeverPassesTheMirroredOutputAndEndsExact() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        long written = 0;
        long committed = 0;
        long mirrored = 0;
        long offset = 0;
        for (int step = 0; step < 2_000; step++) {
            written += random.nextInt(10);
            committed = random.nextLong(committed, written + 1);
            mirrored = random.nextBoolean() ? mirrored : random.nextLong(mirrored, written + 1);
            snapshots = random.nextInt(20) == 0 ? new OffsetSnapshots() : snapshots;
            long next = round(committed, random.nextInt(10) == 0 ? OffsetSnapshots.UNKNOWN_END : written, mirrored);
            assertThat(next).isBetween(offset, mirrored);
            offset = next;
        }
        assertThat(round(committed, written, written)).isEqualTo(committed);
    }

    @Test
    void offsetsAdvanceAlthoughTheMirrorNeverCatchesUp() {
        assertThat(round(4, OffsetSnapshots.UNKNOWN_END, 0)).isZero();
        for (long end = 5; end < 100; end++) {
            assertThat(round(end, end, end - 5)).isBetween(end - 10, end - 5);
        }
    }

    @Test
    void aHeldOffsetStaysInTheLogAndFollowsARewind() {
        start = 7;
        assertThat(round(50, 50, 0)).isEqualTo(7);
        start = 9;
        assertThat(round(60, 60, 0)).isEqualTo(9);
        assertThat(round(70, 70, 50)).isEqualTo(50);
        assertThat(round(20, 80, 50)).isEqualTo(20);
        assertThat(round(20, 80, 70)).isEqualTo(20);
    }

    @Test
    void anOffsetWaitsForAComparisonThatIsLaterThanItsReading() {
        assertThat(round(100, 100, 200)).isEqualTo(100);
        agreedNs = 5;
        nowNs = 10;
        assertThat(round(160, 160, 200)).isEqualTo(100);
        nowNs = 20;
        assertThat(round(170, 170, 200)).isEqualTo(100);

        agreedNs = 15;
        nowNs = 30;
        assertThat(round(180, 180, 200)).isEqualTo(160);
    }

    @Test
    void packedOffsetsAreSmallAndUnchanged() {
        Map<TopicPartition, GroupPosition> usual = new HashMap<>();
        for (int partition = 0; partition < 50; partition++) {
            usual.put(new TopicPartition("events", partition), new GroupPosition(10_000_000_000L + partition, ""));
        }
        GroupPosition large = new GroupPosition(Long.MAX_VALUE, "\u20ac".repeat(4_096));
        Map<TopicPartition, GroupPosition> unusual = Map.of(ORDERS, large, INVOICES, new GroupPosition(-1, "m"));
        PackedOffsets packed = new PackedOffsets();
        packed.add(CopiedItem.group("usual", false), usual);
        assertThat(packed.bytes()).isLessThan(500);
        packed.add(GROUP, unusual);

        assertThat(packed.without(INVOICES::equals).without(_ -> false).of(GROUP))
                .isEqualTo(Map.of(ORDERS, large));
        assertThat(packed.of(GROUP)).isEqualTo(unusual);
        assertThat(packed.of(CopiedItem.group("usual", false))).isEqualTo(usual);
        assertThat(packed.of(CopiedItem.group("usual", true))).isEmpty();
    }

    private long round(long committed, long sourceEnd, long mirrored) {
        Map<TopicPartition, GroupPosition> source = Map.of(ORDERS, new GroupPosition(committed, ""));
        PackedOffsets groups = new PackedOffsets();
        groups.add(GROUP, source);
        Snapshot now = new Snapshot(nowNs, nowNs, groups, true, Map.of(ORDERS, committed, INVOICES, sourceEnd));
        MirrorEnds ends = new MirrorEnds(
                Map.of(ORDERS, committed, INVOICES, mirrored),
                Map.of(ORDERS, agreedNs, INVOICES, agreedNs),
                Set.of(),
                Set.of(),
                Set.of());
        Map<TopicPartition, GroupPosition> safe = snapshots
                .next(now, ends)
                .map(passed -> passed.groups().of(GROUP))
                .orElse(Map.of());
        Sides sides = new Sides(new HashMap<>(source), here, Set.of(), true);
        OffsetSnapshots.holdBack(sides, safe, Map.of(ORDERS, start));
        here = sides.source();
        return here.get(ORDERS).offset();
    }
}
