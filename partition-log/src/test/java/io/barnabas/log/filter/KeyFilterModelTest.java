package io.barnabas.log.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.compact.LogCleaner;
import io.barnabas.log.compact.OwnedLog;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.CleanPlan;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.segment.BatchReader;
import io.barnabas.log.segment.Compactable;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random histories of a log and of its filter files: a search never misses a record, and reads little once filters are built. */
class KeyFilterModelTest {
    private static final int STEPS = 60;
    private static final int BLOCK_BYTES = 250;
    private static final int TERMS_OF_A_STEP = 8;

    @TempDir
    Path temp;

    private final DecompressionBudget decompression = DecompressionBudget.alone();
    private final LogCleaner cleaner = new LogCleaner(1 << 16, decompression, IoThrottle.NONE, () -> false);
    private SplittableRandom random;
    private Path directory;
    private LogConfig config;
    private SegmentLog log;
    private int epoch;

    @Test
    @Tag("search")
    void noKeyOrHeaderIsEverMissed() throws Exception {
        Seeds.run("key filters", Seeds.bound(1, 5), this::run);
    }

    private void run(SplittableRandom seeded) throws IOException {
        random = seeded;
        directory = Files.createTempDirectory(temp, "log");
        config = LogConfig.DEFAULT
                .with(new LogConfig.Segments(1_000 + random.nextInt(12_000), Long.MAX_VALUE, 500, true))
                .with(new LogConfig.Compaction(true, 1, 0, Long.MAX_VALUE, 0));
        open();
        try {
            Map<Path, byte[]> earlier = Map.of();
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(14)) {
                    case 0 -> log.roll();
                    case 1 -> compact();
                    case 2 -> truncate();
                    case 3 -> log.trimTo(random.nextInt(8) == 0 ? log.logEndOffset() : anyOffset(4));
                    case 4 -> damage();
                    case 5 -> earlier = filterFiles();
                    case 6 -> crash(earlier);
                    case 7 -> replaceByLookalikes();
                    default -> append(1 + random.nextInt(10));
                }
                long committed = random.nextBoolean() ? log.logEndOffset() : anyOffset(1);
                for (int left = random.nextInt(4); left > 0; left--) {
                    log.filters().buildNext(committed, BLOCK_BYTES, decompression);
                }
                checkNoneIsMissed(TERMS_OF_A_STEP);
                checkNoFileIsLeftOver();
            }
            checkMostIsExcluded();
        } finally {
            log.deleteAll();
        }
        assertThat(filterFiles()).isEmpty();
    }

    private void open() throws IOException {
        log = SegmentLog.open(directory, SegmentLogConfig.of(config, decompression), IndexSink.NONE, 0);
    }

    /** Returns an offset in the first of so many parts of the log. */
    private long anyOffset(int parts) {
        return log.logStartOffset() + random.nextLong(1 + (log.logEndOffset() - log.logStartOffset()) / parts);
    }

    /** Appends batches of any codec; some have gaps before and within them, as copied ones do. */
    private void append(int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            CompressionType codec = CompressionType.values()[random.nextInt(CompressionType.values().length)];
            ByteBuffer batch = Batches.of(codec, SearchedLog.records(random, true));
            if (random.nextInt(5) == 0) {
                log.skipTo(log.logEndOffset() + random.nextInt(3), epoch, 0);
                append(Batches.filtered(batch, record -> record.offset() % 2 == 0), random.nextInt(3));
            } else {
                append(batch, 0);
            }
        }
    }

    private void append(ByteBuffer batch, int gap) throws IOException {
        BatchHeader header = BatchHeader.parse(batch, 0).placedAt(log.logEndOffset() + gap, epoch);
        log.append(List.of(Pending.of(header, batch)), 0);
    }

    private void compact() throws IOException {
        OwnedLog owned = new OwnedLog(log, config, log.logEndOffset(), Map.of());
        CleanPlan plan = LogCleaner.plan(owned, 10_000);
        if (plan.due()) {
            cleaner.clean(owned, plan, 10_000);
        }
    }

    private void truncate() throws IOException {
        log.truncateTo(anyOffset(1));
        epoch++;
        append(random.nextInt(20));
    }

    /** Puts other keys at the same offsets and positions, before a batch that stays the same, and keeps the old filters. */
    private void replaceByLookalikes() throws IOException {
        log.roll();
        long from = log.logEndOffset();
        Map<Path, byte[]> stale = Map.of();
        for (String key : List.of("before", "after.")) {
            log.truncateTo(from);
            epoch++;
            for (String each : List.of(key, "same")) {
                append(Batches.of(CompressionType.NONE, new SimpleRecord(1_000, each.getBytes(UTF_8), new byte[1])), 0);
            }
            log.roll();
            if (key.equals("before")) {
                buildAll();
                stale = filterFiles();
            }
        }
        assertThat(SearchedLog.has(search(SearchedLog.key("after."), from, from + 2), from))
                .isTrue();
        log.close();
        write(stale);
        open();
        assertThat(SearchedLog.has(search(SearchedLog.key("after."), from, from + 2), from))
                .isTrue();
    }

    /** Loses the end of the newest segment but not its filters, and the deletion of earlier filter files. */
    private void crash(Map<Path, byte[]> earlier) throws IOException {
        log.close();
        Path newest = files(".log").getLast();
        byte[] bytes = Files.readAllBytes(newest);
        Files.write(newest, Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
        write(random.nextBoolean() ? earlier : Map.of());
        open();
        epoch++;
        append(random.nextInt(20));
    }

    private void damage() throws IOException {
        List<Path> files = files(".filter");
        if (!files.isEmpty()) {
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            int at = random.nextInt(bytes.length + 1);
            switch (random.nextInt(5)) {
                case 0 -> bytes = Arrays.copyOf(bytes, at);
                case 1 -> bytes = Files.readAllBytes(files.get(random.nextInt(files.size())));
                case 2 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 64), (byte) 0);
                case 3 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 1), (byte) random.nextInt());
                default -> {
                    Files.delete(file);
                    return;
                }
            }
            Files.write(file, bytes);
        }
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private Map<Path, byte[]> filterFiles() throws IOException {
        Map<Path, byte[]> contents = new HashMap<>();
        for (Path file : files(".filter")) {
            contents.put(file, Files.readAllBytes(file));
        }
        return contents;
    }

    private static void write(Map<Path, byte[]> contents) throws IOException {
        for (Map.Entry<Path, byte[]> file : new TreeMap<>(contents).entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    private void buildAll() throws IOException {
        while (log.filters().buildNext(log.logEndOffset(), BLOCK_BYTES, decompression) > 0) {}
    }

    private List<OffsetRange> search(SearchTerm term, long from, long to) {
        return SearchedLog.candidates(from, to, within -> log.filters().lastCandidates(TermHash.of(term), within));
    }

    /** Reads all records, and returns the offsets at which each term occurs. */
    private Map<SearchTerm, List<Long>> scan() throws IOException {
        Map<SearchTerm, List<Long>> offsets = new LinkedHashMap<>();
        Compactable.Reader reader = new BatchReader(log, 1 << 14);
        reader.seek(log.logStartOffset());
        for (ByteBuffer piece = reader.next(log.logEndOffset());
                piece.hasRemaining();
                piece = reader.next(log.logEndOffset())) {
            ByteBuffer copy = ByteBuffer.allocate(piece.remaining()).put(piece).flip();
            for (Record record : MemoryRecords.readableRecords(copy).records()) {
                SearchedLog.termsOf(record)
                        .forEach(term -> offsets.computeIfAbsent(term, first -> new ArrayList<>())
                                .add(record.offset()));
            }
        }
        return offsets;
    }

    /** Searches about so many of the terms, each within any offsets around one of its records. */
    private void checkNoneIsMissed(int terms) throws IOException {
        Map<SearchTerm, List<Long>> all = scan();
        all.forEach((term, offsets) -> {
            if (random.nextInt(all.size()) < terms) {
                long from = random.nextLong(log.logStartOffset(), offsets.getFirst() + 1);
                long to = random.nextLong(offsets.getLast(), log.logEndOffset()) + 1;
                List<OffsetRange> candidates = search(term, from, to);
                assertThat(offsets).as("%s in %s", term, candidates).allMatch(one -> SearchedLog.has(candidates, one));
            }
        });
    }

    private void checkNoFileIsLeftOver() throws IOException {
        assertThat(files(".filter"))
                .isSubsetOf(files(".log").stream().map(FilterFile::of).toList());
    }

    private void checkMostIsExcluded() throws IOException {
        append(60);
        log.roll();
        // The searches find the damaged files, which are then built again.
        checkNoneIsMissed(100);
        search(SearchedLog.ABSENT, log.logStartOffset(), log.logEndOffset());
        buildAll();
        checkNoneIsMissed(Integer.MAX_VALUE);
        assertThat(log.filters().status().unfilteredBytes()).isZero();
        // A file from before a crash may end with entries that are not used.
        assertThat(log.filters().status().filterBytes())
                .isPositive()
                .isLessThanOrEqualTo(filterFiles().values().stream()
                        .mapToLong(bytes -> bytes.length)
                        .sum());
        long offsets = log.logEndOffset() - log.logStartOffset();
        assertThat(SearchedLog.offsetsIn(search(SearchedLog.ABSENT, log.logStartOffset(), log.logEndOffset())))
                .as("offsets read of %d", offsets)
                .isLessThan(offsets / 5);
    }
}
