package io.barnabas.net.broker.gossip.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.Shared;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharedEntriesTest {
    record Entry(String id, String group, long timeMs, int version) implements Shared {}

    @Test
    void theOrderOfArrivalDoesNotMatterAndEachGroupKeepsItsNewest() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Entry> all = new ArrayList<>();
            for (int id = 0; id < 30; id++) {
                Entry entry = new Entry("e" + id, "g" + random.nextInt(3), random.nextInt(10), 0);
                all.addAll(List.of(entry, new Entry(entry.id(), entry.group(), entry.timeMs(), random.nextInt(2))));
            }
            SharedEntries<Entry> one = new SharedEntries<>(4);
            SharedEntries<Entry> other = new SharedEntries<>(4);
            SharedEntries<Entry> copy = new SharedEntries<>(4);
            all.forEach(one::add);
            Collections.shuffle(all, random);
            long position = 0;
            for (Entry entry : all) {
                other.add(entry);
                SharedEntries.Changes<Entry> changes = other.after(position, 1);
                changes.entries().forEach(copy::add);
                position = changes.position();
            }

            assertThat(other.all())
                    .as("seed %d", seed)
                    .isEqualTo(one.all())
                    .isEqualTo(copy.all())
                    .hasSizeBetween(8, 12);
            for (Entry entry : all) {
                assertThat(one.find(entry.id())
                                .map(kept -> kept.version() >= entry.version())
                                .orElseGet(() -> one.all().stream()
                                                .filter(kept -> kept.group().equals(entry.group())
                                                        && kept.timeMs() >= entry.timeMs())
                                                .count()
                                        == 4))
                        .as("seed %d", seed)
                        .isTrue();
            }
        }
    }

    @Test
    void anEntryThatComesBackIsNoChange() {
        SharedEntries<Entry> entries = new SharedEntries<>(1);
        List<Entry> both = List.of(new Entry("old", "g", 1, 0), new Entry("new", "g", 2, 0));
        both.forEach(entries::add);
        long position = entries.after(0, 10).position();

        both.forEach(entries::add);

        assertThat(entries.after(position, 10).entries()).isEmpty();
        entries.removeBefore(3);
        assertThat(entries.size()).isZero();
    }
}
