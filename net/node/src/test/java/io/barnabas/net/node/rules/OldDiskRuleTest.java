package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.DiskMarks;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.node.rules.OldDiskRule.Mark;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OldDiskRuleTest {

    private static final long SECOND_NS = 1_000_000_000L;
    private static final UUID DISK = new UUID(1, 1);

    private final OldDiskRule rule = new OldDiskRule(1, 0);
    private MetadataImage image = MetadataImage.EMPTY.withFeatureLevel(FeatureLevels.NEWEST);

    private void report(UUID directory, long number) {
        image = image.withDiskMarks(image.diskMarks().with(1, Map.of(directory, number)));
    }

    private boolean isDue(long writes, boolean isStopping, int second) {
        return rule.next(image, List.of(), writes, isStopping, second * SECOND_NS)
                .isPresent();
    }

    @Test
    void marksAreDueAtTheStartSoonAfterWritesAndAtTheStop() {
        assertThat(isDue(0, false, 0)).isTrue();
        assertThat(isDue(1, false, 4)).isFalse();
        assertThat(isDue(1, false, 5)).isTrue();
        assertThat(isDue(1, false, 500)).as("idle").isFalse();
        assertThat(isDue(2, false, 501)).isTrue();
        assertThat(isDue(2, true, 501)).isTrue();
    }

    @Test
    void noMarkIsWrittenBeforeTheUpgradeHasFinished() {
        image = image.withFeatureLevel(FeatureLevels.Feature.DISK_MARKS.level() - 1);

        assertThat(isDue(1, true, 9)).isFalse();
    }

    /** Writes and reports are lost at random, and reports are repeated late. */
    @Test
    void onlyACopyFromBeforeAReportedMarkIsOld() throws Exception {
        Seeds.run("marks", 100, random -> {
            image = image.withDiskMarks(DiskMarks.NONE);
            List<Mark> durable = new ArrayList<>(List.of(new Mark(DISK, 0)));
            int newestReported = 0;
            for (int step = 0; step < 30; step++) {
                long next =
                        rule.next(image, List.of(durable.getLast()), 0, true, 0).orElseThrow();
                if (random.nextBoolean()) {
                    durable.add(new Mark(DISK, next));
                }
                int reported = random.nextInt(durable.size());
                report(DISK, durable.get(reported).number());
                newestReported = Math.max(newestReported, reported);
                for (int copy = 0; copy < durable.size(); copy++) {
                    assertThat(rule.isOldCopy(image, durable.get(copy))).isEqualTo(copy < newestReported);
                }
            }
        });
    }

    @Test
    void theMarksOfReplacedDisksAreBoundedAndTheNewestStay() {
        for (int disk = 1; disk <= 200; disk++) {
            report(new UUID(0, disk), rule.next(image, List.of(), 0, true, 0).orElseThrow());
        }

        assertThat(image.diskMarks().of(1)).hasSize(65);
        assertThat(rule.isOldCopy(image, new Mark(new UUID(0, 199), 0))).isTrue();
    }
}
