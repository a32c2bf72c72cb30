package io.barnabas.chaos.rules.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.ReplicaContent.Entry;
import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaContentTest {

    private static final int END = 60;
    private static final Entry VALUE = new Entry(1, "anna", 7, false);

    private static ReplicaContent replica(int node, Entry... entries) {
        return new ReplicaContent(node, 0, END, END, List.of(entries));
    }

    @Test
    void theProgressOfCompactionAndRetentionIsNoDifference() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        for (int i = 0; i < 300; i++) {
            List<Entry> log = IntStream.range(0, END)
                    .mapToObj(offset -> new Entry(offset, "k" + random.nextInt(12), offset, random.nextInt(3) == 0))
                    .toList();
            assertThat(cleaned(log, random).differenceFrom(cleaned(log, random), true))
                    .isEmpty();
        }
    }

    private static ReplicaContent cleaned(List<Entry> log, SplittableRandom random) {
        int start = random.nextInt(END);
        int cleanedTo = random.nextInt(END);
        Map<String, Entry> last = new HashMap<>();
        log.subList(0, cleanedTo).forEach(entry -> last.put(entry.key(), entry));
        last.values().removeIf(entry -> entry.isTombstone() && random.nextBoolean());
        return new ReplicaContent(
                1,
                start,
                END,
                END,
                log.subList(start, END).stream()
                        .filter(entry -> entry.offset() >= cleanedTo || last.containsValue(entry))
                        .toList());
    }

    @Test
    void aKeyThatOneReplicaHasDeletedIsADifference() {
        for (ReplicaContent deleted : List.of(replica(2), replica(2, VALUE, new Entry(2, "anna", 0, true)))) {
            assertThat(replica(1, VALUE).differenceFrom(deleted, true).orElseThrow())
                    .contains("anna", "missing on node 2");
            assertThat(deleted.differenceFrom(replica(1, VALUE), true)).isPresent();
        }
    }

    @Test
    void withoutCompactionEveryRecordCounts() {
        Entry newer = new Entry(2, "anna", 8, false);
        assertThat(replica(1, VALUE, newer).differenceFrom(replica(2, newer), true))
                .isEmpty();
        assertThat(replica(1, VALUE, newer).differenceFrom(replica(2, newer), false))
                .isPresent();
        assertThat(replica(1, VALUE).differenceFrom(replica(2, new Entry(1, "anna", 8, false)), false))
                .isPresent();
    }

    @Test
    void theEndsMustBeEqual() {
        assertThat(replica(1).differenceFrom(new ReplicaContent(2, 0, 5, END, List.of()), true))
                .contains("the last stable offset is 60 on node 1, but 5 on node 2");
        assertThat(replica(1).differenceFrom(new ReplicaContent(2, 0, END, END + 1, List.of()), true))
                .isPresent();
    }
}
