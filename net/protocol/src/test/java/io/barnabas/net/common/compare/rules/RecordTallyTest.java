package io.barnabas.net.common.compare.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.compare.rules.RecordTally.Entry;
import io.barnabas.net.common.compare.rules.RecordTally.Range;
import io.barnabas.seeds.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordTallyTest {

    private static final Range PLAIN = new Range(0, 1_000, false);
    private static final Range COMPACTED = new Range(0, 1_000, true);

    private static Entry entry(
            long offset, long time, @Nullable String key, @Nullable String value, Header... headers) {
        return Entry.of(
                offset,
                time,
                key == null ? null : UTF_8.encode(key),
                value == null ? null : UTF_8.encode(value),
                headers);
    }

    private static String tally(Range range, List<Entry> records) {
        RecordTally tally = new RecordTally(range);
        records.forEach(tally::add);
        return tally.toString();
    }

    @Test
    void everyPartOfARecordCounts() {
        assertThat(Stream.of(
                                entry(1, 5, "a", "b"),
                                entry(2, 5, "a", "b"),
                                entry(1, 6, "a", "b"),
                                entry(1, 5, "ab", ""),
                                entry(1, 5, "ab", null),
                                entry(1, 5, "", "ab"),
                                entry(1, 5, null, "ab"),
                                entry(1, 5, "a", "b", new RecordHeader("h", new byte[0])),
                                entry(1, 5, "a", "b", new RecordHeader("h", null)))
                        .map(record -> tally(PLAIN, List.of(record))))
                .doesNotHaveDuplicates();
    }

    @Test
    void batchesCountAsTheirRecordsInTheRange() {
        RecordTally tally = new RecordTally(new Range(8, 9, false));
        addBatches(
                tally,
                MemoryRecords.withRecords(
                                7,
                                Compression.gzip().build(),
                                Stream.of("x", "y", "z")
                                        .map(value -> new SimpleRecord(5, "k".getBytes(UTF_8), value.getBytes(UTF_8)))
                                        .toArray(SimpleRecord[]::new))
                        .buffer());

        assertThat(tally.toString()).startsWith("1 with").isEqualTo(tally(PLAIN, List.of(entry(8, 5, "k", "y"))));
    }

    @Test
    void aStreamedRecordCountsAsTheSameRecordInMemory() {
        String value = "v".repeat(100_000);
        Header[] headers = {new RecordHeader("é".repeat(20_000), null), new RecordHeader("h", new byte[30_000])};
        RecordTally tally = new RecordTally(COMPACTED);
        addBatches(
                tally,
                MemoryRecords.withRecords(
                                Compression.gzip().build(),
                                new SimpleRecord(5, "k".getBytes(UTF_8), value.getBytes(UTF_8), headers))
                        .buffer());

        assertThat(tally.toString())
                .startsWith("1 ")
                .isEqualTo(tally(COMPACTED, List.of(entry(0, 5, "k", value, headers))));
    }

    @Test
    void compactionChangesNothingButALostLatestRecordDoes() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Entry> log = new ArrayList<>();
            Map<Long, Entry> latest = new HashMap<>();
            for (int offset = 0; offset < 60; offset++) {
                boolean deletes = offset < 59 && random.nextInt(4) == 0;
                log.add(entry(offset, offset, "k" + random.nextInt(8), deletes ? null : "v" + offset));
                latest.put(log.getLast().key(), log.getLast());
            }
            int cleanedTo = random.nextInt(log.size());
            boolean dropsTombstones = random.nextBoolean();
            List<Entry> cleaned = log.stream()
                    .filter(record -> record.offset() >= cleanedTo
                            || (record.equals(latest.get(record.key())) && !(dropsTombstones && record.isTombstone())))
                    .toList();

            assertThat(tally(COMPACTED, cleaned)).as("seed %d", seed).isEqualTo(tally(COMPACTED, log));
            assertThat(tally(COMPACTED, log.subList(0, 59))).as("seed %d", seed).isNotEqualTo(tally(COMPACTED, log));
        }
    }

    @Test
    void aMissedDeletionIsADifference() {
        Entry kept = entry(2, 2, "other", "v");

        assertThat(tally(COMPACTED, List.of(entry(0, 0, "deleted", "v"), kept)))
                .isNotEqualTo(tally(COMPACTED, List.of(kept)));
    }

    @Test
    void aLimitedTallyEqualsThatOfTheCompactedCopyInTheSameSample() {
        List<RecordTally.Entry> log = LongStream.range(0, 20_000)
                .mapToObj(offset -> RecordTally.Entry.of(
                        offset,
                        0,
                        ByteBuffer.allocate(8).putLong(0, offset % 10_000),
                        ByteBuffer.allocate(1),
                        new Header[0]))
                .toList();
        RecordTally source = new RecordTally(new RecordTally.Range(0, log.size(), true), 1_000);
        log.forEach(source::add);
        RecordTally compacted = new RecordTally(source.range());
        log.subList(10_000, 20_000).forEach(compacted::add);
        RecordTally incomplete = new RecordTally(source.range());
        log.subList(10_500, 20_000).forEach(incomplete::add);

        assertThat(source.count()).isBetween(400L, 1_000L);
        assertThat(compacted).hasToString(source.toString());
        assertThat(incomplete.toString()).isNotEqualTo(source.toString());
    }

    private static void addBatches(RecordTally tally, ByteBuffer batches) {
        RecordTally.Entry.forEach(batches, tally.range().to(), tally::add);
    }
}
