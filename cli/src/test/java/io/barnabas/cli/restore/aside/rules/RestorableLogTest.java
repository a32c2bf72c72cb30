package io.barnabas.cli.restore.aside.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.admin.message.SetAsideMessages.Batches;
import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.admin.message.SetAsideMessages.Part;
import io.barnabas.net.feature.backup.read.Gap;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorableLogTest {

    /**
     * Creates a log whose files are given as words: an offset for a batch, with {@code t} in a transaction, with {@code c} or
     * {@code a} for a marker, and with {@code e} in a later epoch; {@code x} is damage.
     */
    private static RestorableLog log(Map<Long, String> segments, String journal, long start, long reached) {
        return new RestorableLog(
                new Contents(new TreeMap<>(segments), journal, start, reached), RestorableLogTest::read);
    }

    private static RestorableLog log(String segment, String journal) {
        return log(segment == null ? Map.of() : Map.of(0L, segment), journal, 0, 0);
    }

    private static Batches read(String file, long position) {
        String[] words = file.split(" ", -1);
        String word = words[(int) position];
        long next = position + 1 < words.length ? position + 1 : -1;
        if (word.equals("x")) {
            return new Batches(new Part("damaged", next), ByteBuffer.allocate(0));
        }
        long offset = Long.parseLong(word.replaceAll("\\D", ""));
        SimpleRecord record = new SimpleRecord(1, word.getBytes(StandardCharsets.UTF_8));
        MemoryRecords batch = switch (word.charAt(word.length() - 1)) {
            case 't' -> MemoryRecords.withTransactionalRecords(offset, Compression.NONE, 7, (short) 0, 0, 0, record);
            case 'c', 'a' ->
                MemoryRecords.withEndTransactionMarker(
                        offset,
                        1,
                        0,
                        7,
                        (short) 0,
                        new EndTransactionMarker(
                                word.endsWith("c") ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0));
            default -> MemoryRecords.withRecords(offset, Compression.NONE, word.endsWith("e") ? 1 : 0, record);
        };
        return new Batches(new Part(null, next), batch.buffer());
    }

    private static List<Long> copy(RestorableLog log, long from) throws IOException {
        List<Long> offsets = new ArrayList<>();
        long end = from;
        RecordSource.Reader reader = log.reader(from);
        for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
            for (RecordBatch batch :
                    MemoryRecords.readableRecords(next.get().batches()).batches()) {
                assertThat(batch.baseOffset()).isEqualTo(end);
                end = batch.nextOffset();
                batch.forEach(record -> offsets.add(record.offset()));
            }
        }
        assertThat(end).isEqualTo(log.endOffset());
        return offsets;
    }

    private static String gaps(RestorableLog log) {
        return log.gaps().stream()
                .map(gap -> gap.from() + "-" + (gap.to() == Gap.UNKNOWN ? "" : gap.to()))
                .toList()
                .toString();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            compaction             | 2 5 6          |       | [2, 5, 6]    | []
            damage                 | 0 x 3 x        |       | [0, 3]       | [1-3, 4-]
            offset too high        | 0 900 2 3      |       | [0, 2, 3]    | [1-2]
            offset too low         | 0 1 0 3        |       | [0, 1, 3]    | [2-3]
            torn end in journal    | 0 1 x          | 1 2 3 | [0, 1, 2, 3] | []
            hole before journal    | 0              | 4 x   | [0, 4]       | [1-4, 5-]
            journal alone          |                | 8 9   | [8, 9]       | []
            damaged journal alone  |                | x 9   | [9]          | [0-9]
            no files               |                |       | []           | [0-]
            replaced in journal    | 0 1            | 1e    | [0, 1]       | [1-2]
            replaced in segments   | 0 1e           | 1 2   | [0, 1]       | []
            transactions           | 0t 1 2a 3t     | 4c    | [1, 3]       | []
            open transaction       | 0t 1c 2t 3     |       | [0, 3]       | [2-3]
            damaged marker         | 0t x 2t 3c     |       | [2]          | [0-1, 1-2]
            """)
    void restoresOrReportsEveryBatch(String name, String segment, String journal, String restored, String gaps)
            throws IOException {
        RestorableLog log = log(segment, journal);

        assertThat(copy(log, 0)).as(name).hasSize((int) log.records()).hasToString(restored);
        assertThat(gaps(log)).isEqualTo(gaps);
    }

    @Test
    void reportsMissingSegments() {
        assertThat(gaps(log(Map.of(4L, "4 5", 8L, "8"), null, 2, 12))).isEqualTo("[2-4, 6-8, 9-]");
    }

    @Test
    @Tag("search")
    void resumesAnywhereWithEveryBatchThatOneFileHas() throws IOException {
        for (int seed = 0; seed < Seeds.bound(3, 20); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = random.nextInt(1, 2_000);
            SortedSet<Long> intact = new TreeSet<>();
            RestorableLog log =
                    log(damaged(0, count, random, intact), damaged(random.nextInt(count), count + 5, random, intact));
            long from = random.nextLong(log.endOffset() / 4 + 1);

            assertThat(copy(log, from)).as("seed %d", seed).isEqualTo(List.copyOf(intact.tailSet(from)));
            assertThat(log.gaps().stream()
                            .mapToLong(gap -> Math.min(gap.to(), log.endOffset()) - gap.from())
                            .sum())
                    .as("seed %d", seed)
                    .isEqualTo(log.endOffset() - intact.size());
        }
    }

    private static String damaged(long from, long to, SplittableRandom random, Set<Long> intact) {
        List<String> words = new ArrayList<>();
        for (long offset = from; offset < to; offset++) {
            if (random.nextInt(5) == 0) {
                words.add("x");
            } else {
                words.add(Long.toString(offset));
                intact.add(offset);
            }
        }
        return String.join(" ", words);
    }

    @Test
    void findsRecordsThatOnlyAnotherLogHas() {
        RestorableLog log = log("0 1 2", null);

        assertThat(log.firstMissingOf(log("0 1", null))).isEmpty();
        assertThat(log.firstMissingOf(log("0 1e", null))).hasValue(1);
        assertThat(log.firstMissingOf(log("2 3", null))).hasValue(3);
    }

    @Test
    void failsWhenDamageAppearsAfterTheFirstRead() {
        String[] file = {"0 1 2"};
        RestorableLog log = new RestorableLog(
                new Contents(new TreeMap<>(), "journal", 0, 0), (_, position) -> read(file[0], position));
        file[0] = "0 x 2";

        assertThatThrownBy(() -> copy(log, 0)).hasMessageContaining("has changed at offset 1");
    }
}
