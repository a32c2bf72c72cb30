package io.barnabas.tables.rules;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Decides which files of a table in mode latest are rewritten. All are sorted by key, and a key is searched in each file whose range
 * has it. Small files are merged when four of a size have gathered. Large files that overlap are merged into narrower ones, but only
 * with files of a similar width, since a few new rows must not rewrite the table.
 */
public final class KeyMergeRule {
    private static final int GROWTH = 4;
    private static final long SMALL_BYTES = FileFacts.TARGET_BYTES / 4;

    /** A file is rewritten without its deleted rows when they are this part of it, or when it has this age. */
    private static final int DELETED_DIVISOR = 5;

    private static final int DELETED_DAYS = 7;
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private KeyMergeRule() {}

    /** Returns into how many files a run is cut. */
    public static int keyRanges(long bytes) {
        return (int) Math.max(1, Math.ceilDiv(bytes, FileFacts.TARGET_BYTES));
    }

    /**
     * Returns the rewrites that are due, no two of which share a file.
     *
     * @param tombstonesFromMs the rows of tombstones from this time on stay, although they are deleted
     */
    public static List<Rewrite> due(List<FileFacts> files, long tombstonesFromMs, long today) {
        List<Rewrite> rewrites = new ArrayList<>();
        Map<Integer, List<FileFacts>> tiers = new TreeMap<>(Comparator.reverseOrder());
        boolean isQuiet = files.stream().allMatch(file -> file.name().day() < today);
        List<FileFacts> large = new ArrayList<>();
        for (FileFacts file : files) {
            if (file.size() < SMALL_BYTES) {
                int tier = isQuiet ? 0 : MergeRule.tier(file.size(), SMALL_BYTES, GROWTH);
                tiers.computeIfAbsent(tier, _ -> new ArrayList<>()).add(file);
            } else {
                large.add(file);
            }
        }
        for (List<FileFacts> tier : tiers.values()) {
            tier.sort(Comparator.comparing(file -> file.keys().lowest(), ORDER));
            MergeRule.pack(tier, FileFacts::size, FileFacts.TARGET_BYTES, Rewrite.MAX_RUNS, isQuiet ? 2 : GROWTH)
                    .forEach(group -> rewrites.add(merge(group)));
        }
        overlapping(large).ifPresent(group -> rewrites.add(merge(group)));
        Set<FileFacts> merged =
                rewrites.stream().flatMap(rewrite -> rewrite.files().stream()).collect(Collectors.toSet());
        for (FileFacts file : files) {
            long needless = file.deleted()
                    - (file.times().newestMs() >= tombstonesFromMs ? file.keys().nulls() : 0);
            if (needless > 0
                    && !merged.contains(file)
                    && (needless * DELETED_DIVISOR >= file.rows()
                            || today - file.name().day() >= DELETED_DAYS)) {
                rewrites.add(needless == file.rows() ? new Rewrite.Drop(List.of(file)) : new Rewrite.Copy(file));
            }
        }
        return rewrites;
    }

    private static Rewrite merge(List<FileFacts> files) {
        return new Rewrite.Merge(files.stream().map(List::of).toList());
    }

    /** Returns the widest file that overlaps others of a similar width, with those. Its width is the number of files in its range. */
    private static Optional<List<FileFacts>> overlapping(List<FileFacts> files) {
        List<ByteString> starts =
                files.stream().map(file -> file.keys().lowest()).sorted(ORDER).toList();
        List<ByteString> ends =
                files.stream().map(file -> file.keys().highest()).sorted(ORDER).toList();
        Map<FileFacts, Integer> widths = new HashMap<>();
        files.forEach(file -> widths.put(
                file,
                countBelow(starts, file.keys().highest())
                        - countBelow(ends, file.keys().lowest())));
        ToIntFunction<FileFacts> width = file -> widths.getOrDefault(file, 0);
        List<FileFacts> widest = files.stream()
                .filter(file -> width.applyAsInt(file) > 1)
                .sorted(Comparator.comparingInt(width)
                        .reversed()
                        .thenComparing(file -> file.keys().lowest(), ORDER))
                .toList();
        for (FileFacts file : widest) {
            List<FileFacts> group = widest.stream()
                    .dropWhile(other -> !other.equals(file))
                    .takeWhile(other -> width.applyAsInt(other) * GROWTH >= width.applyAsInt(file))
                    .filter(other -> other.equals(file) || overlap(file, other))
                    .limit(Rewrite.MAX_RUNS)
                    .toList();
            if (group.size() > 1) {
                return Optional.of(group);
            }
        }
        return Optional.empty();
    }

    private static int countBelow(List<ByteString> sorted, ByteString key) {
        int at = Collections.binarySearch(sorted, key, ORDER);
        return at < 0 ? -at - 1 : at;
    }

    private static boolean overlap(FileFacts first, FileFacts second) {
        return ORDER.compare(first.keys().lowest(), second.keys().highest()) < 0
                && ORDER.compare(second.keys().lowest(), first.keys().highest()) < 0;
    }
}
