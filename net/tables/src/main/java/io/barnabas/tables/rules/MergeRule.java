package io.barnabas.tables.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which data files are merged. Files of different days never are, so their statistics of timestamps stay useful. During a
 * day, files are merged when eight of a size have gathered, so a row is written only a few times. Afterwards, all small ones are.
 */
public final class MergeRule {
    /** The size at which a file is full. */
    public static final long TARGET_BYTES = 32 << 20;

    /** Each row group takes heap until its file is finished, however well it is compressed. */
    private static final long BYTES_PER_ROW_GROUP = 2 << 20;

    private static final int GROWTH = 8;

    /** A merge holds one entry in the heap for each. */
    private static final int MAX_FILES = 200;

    private MergeRule() {}

    /**
     * A data file.
     *
     * @param day when its rows were converted, in days since 1970
     * @param size the result of {@link #size}
     */
    public record File<T>(T file, long day, long size) {}

    /** Returns the size by which a file is judged. */
    public static long size(long bytes, int rowGroups) {
        return Math.max(bytes, (rowGroups - 1) * BYTES_PER_ROW_GROUP);
    }

    public static boolean isSmall(long size) {
        return size < TARGET_BYTES / 2;
    }

    /** Returns groups of at least two files, each of which becomes one file. */
    public static <T> List<List<File<T>>> groups(List<File<T>> files, long today) {
        Map<Long, Map<Integer, List<File<T>>>> byDay = new TreeMap<>(Comparator.reverseOrder());
        for (File<T> file : files) {
            if (isSmall(file.size())) {
                byDay.computeIfAbsent(file.day(), _ -> new TreeMap<>())
                        .computeIfAbsent(file.day() == today ? tier(file.size()) : 0, _ -> new ArrayList<>())
                        .add(file);
            }
        }
        List<List<File<T>>> groups = new ArrayList<>();
        byDay.forEach((day, tiers) -> tiers.values().forEach(tier -> pack(tier, day == today ? GROWTH : 2, groups)));
        return groups;
    }

    private static int tier(long size) {
        int tier = 0;
        for (long limit = TARGET_BYTES / GROWTH; size < limit && tier < 3; limit /= GROWTH) {
            tier++;
        }
        return tier;
    }

    private static <T> void pack(List<File<T>> files, int enough, List<List<File<T>>> groups) {
        List<File<T>> group = new ArrayList<>();
        long size = 0;
        for (File<T> file : files) {
            if (size + file.size() > TARGET_BYTES || group.size() == MAX_FILES) {
                groups.add(group);
                group = new ArrayList<>();
                size = 0;
            }
            group.add(file);
            size += file.size();
        }
        if (group.size() >= enough) {
            groups.add(group);
        }
    }
}
