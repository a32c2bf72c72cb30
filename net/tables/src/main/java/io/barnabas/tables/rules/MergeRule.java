package io.barnabas.tables.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Decides which files of a table in mode append are rewritten, so that queries can skip them. In the end, a file has the rows of one
 * day and of one range of keys. While a day gets rows, its runs are merged when eight of a size have gathered, so a row is written
 * only a few times. Afterwards, all small ones are.
 */
public final class MergeRule {
    /** The files of a run with keys. A query for one key reads one of them. */
    private static final int KEY_RANGES = 4;

    private static final long MIN_RANGE_BYTES = 256 << 10;
    private static final long RUN_BYTES = KEY_RANGES * FileFacts.TARGET_BYTES;
    private static final int GROWTH = 8;

    /** A rewrite holds one entry in the heap for each. */
    private static final int MAX_FILES = 200;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private MergeRule() {}

    /** Returns into how many files a run with keys is cut. */
    public static int keyRanges(long bytes) {
        return Math.clamp(bytes / MIN_RANGE_BYTES, 1, KEY_RANGES);
    }

    /**
     * Returns the rewrites that are due, no two of which share a file.
     *
     * @param expiredBeforeMs the rows before this time are dropped; 0 for none
     */
    public static List<Rewrite> due(List<FileFacts> files, long expiredBeforeMs, long nowMs) {
        long today = nowMs / DAY_MS;
        // A file expires as a whole, unless that would keep its oldest rows for a day, or a tenth of the retention
        // time, longer.
        long overdueMs = expiredBeforeMs - Math.min(DAY_MS, (nowMs - expiredBeforeMs) / 10);
        List<FileFacts> expired = new ArrayList<>();
        List<FileFacts> unsorted = new ArrayList<>();
        List<Rewrite> rewrites = new ArrayList<>();
        Map<Long, List<FileFacts>> byDay = new TreeMap<>(Comparator.reverseOrder());
        for (FileFacts file : files) {
            long oldestMs = file.ageOf(file.times().oldestMs());
            if (Math.max(oldestMs, file.ageOf(file.times().newestMs())) < expiredBeforeMs) {
                expired.add(file);
            } else if (oldestMs < overdueMs && !file.hasSeveralDays()) {
                rewrites.add(new Rewrite.Copy(file));
            } else if (file.hasSeveralDays() || (file.hasKeys() && !file.name().isSorted())) {
                unsorted.add(file);
            } else {
                byDay.computeIfAbsent(FileFacts.dayOf(file.times().newestMs()), _ -> new ArrayList<>())
                        .add(file);
            }
        }
        if (!expired.isEmpty()) {
            rewrites.addFirst(new Rewrite.Drop(expired));
        }
        byDay.values().forEach(day -> merge(day, today, rewrites));
        if (unsorted.size() >= GROWTH
                || unsorted.stream()
                        .anyMatch(file -> file.hasSeveralDays()
                                || keyRanges(file.size()) > 1
                                || file.name().day() < today)) {
            unsorted.sort(Comparator.comparingLong(file -> file.times().newestMs()));
            pack(unsorted, FileFacts::size, RUN_BYTES, MAX_FILES, 1)
                    .forEach(group -> rewrites.add(new Rewrite.Sort(group)));
        }
        return rewrites;
    }

    private static void merge(List<FileFacts> day, long today, List<Rewrite> rewrites) {
        boolean isQuiet = day.stream().allMatch(file -> file.name().day() < today);
        boolean hasKeys = day.stream().anyMatch(FileFacts::hasKeys);
        long target = hasKeys ? RUN_BYTES : FileFacts.TARGET_BYTES;
        Map<Object, List<FileFacts>> runs = new LinkedHashMap<>();
        day.stream()
                .sorted(Comparator.comparingLong(file -> file.times().newestMs()))
                .forEach(file -> runs.computeIfAbsent(
                                file.name().isSorted() ? file.name().run() : file, _ -> new ArrayList<>())
                        .add(file));
        Map<Integer, List<List<FileFacts>>> tiers = new TreeMap<>(Comparator.reverseOrder());
        for (List<FileFacts> run : runs.values()) {
            run.sort(Comparator.comparingInt(file -> file.name().part()));
            if (sizeOf(run) < target / 2) {
                tiers.computeIfAbsent(isQuiet ? 0 : tier(sizeOf(run), target, GROWTH), _ -> new ArrayList<>())
                        .add(run);
            }
        }
        for (List<List<FileFacts>> tier : tiers.values()) {
            for (List<List<FileFacts>> group : pack(
                    tier, MergeRule::sizeOf, target, hasKeys ? Rewrite.MAX_RUNS : MAX_FILES, isQuiet ? 2 : GROWTH)) {
                rewrites.add(new Rewrite.Merge(
                        hasKeys
                                ? group
                                : List.of(group.stream().flatMap(List::stream).toList())));
            }
        }
    }

    static long sizeOf(List<FileFacts> files) {
        return files.stream().mapToLong(FileFacts::size).sum();
    }

    /** Returns how many times a size has to grow to be near the target. All tiny sizes are in one tier. */
    static int tier(long size, long target, int growth) {
        int tier = 0;
        for (long limit = target / growth; size < limit && limit >= MIN_RANGE_BYTES / 4; limit /= growth) {
            tier++;
        }
        return tier;
    }

    /** Returns consecutive groups within both limits. The last is left out unless it has enough. */
    static <T> List<List<T>> pack(List<T> items, ToLongFunction<T> size, long maxSize, int maxItems, int enough) {
        List<List<T>> groups = new ArrayList<>();
        List<T> group = new ArrayList<>();
        long sum = 0;
        for (T item : items) {
            if (!group.isEmpty() && (sum + size.applyAsLong(item) > maxSize || group.size() == maxItems)) {
                groups.add(group);
                group = new ArrayList<>();
                sum = 0;
            }
            group.add(item);
            sum += size.applyAsLong(item);
        }
        if (group.size() >= enough) {
            groups.add(group);
        }
        return groups;
    }
}
