package io.barnabas.tables.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RulesTest {
    @Test
    void mergesEndAndLeaveFewSmallFilesOfEachDay() throws Exception {
        Seeds.run("merges", 50, random -> {
            List<MergeRule.File<Integer>> files = new ArrayList<>();
            int id = 0;
            for (int count = random.nextInt(600); id < count; id++) {
                files.add(
                        new MergeRule.File<>(id, random.nextInt(3), 1 + random.nextLong(1L << random.nextInt(10, 26))));
            }
            for (var groups = MergeRule.groups(files, 2); !groups.isEmpty(); groups = MergeRule.groups(files, 2)) {
                for (List<MergeRule.File<Integer>> group : groups) {
                    long size = group.stream().mapToLong(MergeRule.File::size).sum();
                    long day = group.getFirst().day();
                    assertThat(group).hasSizeGreaterThan(1).allMatch(file -> file.day() == day && files.remove(file));
                    assertThat(size).isLessThanOrEqualTo(MergeRule.TARGET_BYTES);
                    files.add(new MergeRule.File<>(id++, day, size));
                }
            }
            files.removeIf(file -> !MergeRule.isSmall(file.size()));
            assertThat(files.stream().filter(file -> file.day() == 0)).hasSizeLessThan(2);
            assertThat(files.stream().filter(file -> file.day() == 2)).hasSizeLessThanOrEqualTo(28);
        });
    }

    @Test
    void everySkippedOffsetStaysInOneOfFewGaps() throws Exception {
        Seeds.run("gaps", 50, random -> {
            Cursor cursor = new Cursor(Cursor.at(0, 0), 1);
            List<Long> skipped = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                long to = cursor.next() + 1 + random.nextInt(3);
                switch (random.nextInt(3)) {
                    case 0 -> cursor.advanceTo(to);
                    case 1 -> cursor.compactedTo(to);
                    default -> {
                        skipped.addAll(List.of(cursor.next(), to - 1));
                        cursor.skipTo(to, "reason " + random.nextInt(2));
                    }
                }
            }
            List<Gap> gaps = cursor.gaps();
            assertThat(gaps).hasSizeLessThanOrEqualTo(Cursor.MAX_GAPS);
            assertThat(skipped)
                    .allSatisfy(offset -> assertThat(gaps)
                            .filteredOn(gap -> gap.fromOffset() <= offset && offset < gap.toOffset())
                            .hasSize(1));
        });
    }
}
