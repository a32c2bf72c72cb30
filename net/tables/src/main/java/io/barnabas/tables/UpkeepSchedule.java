package io.barnabas.tables;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Remembers when tables were last maintained, by their directories. After a start, all are due. */
final class UpkeepSchedule {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /** Looking for files to merge reads all manifests. */
    private static final int FILES_PER_MERGE = 8;

    private final Map<String, Long> sweptMs = new HashMap<>();
    private final Map<String, Integer> addedFiles = new HashMap<>();

    /** Returns whether a sweep is due, and if so, counts it as done and makes a merge due. */
    boolean takeSweep(String table, long nowMs) {
        sweptMs.values().removeIf(ms -> Math.abs(nowMs - ms) >= INTERVAL.toMillis());
        addedFiles.keySet().retainAll(sweptMs.keySet());
        boolean isDue = sweptMs.putIfAbsent(table, nowMs) == null;
        if (isDue) {
            mergeSoon(table);
        }
        return isDue;
    }

    /** Makes a sweep due again, so that its failure stays visible until one succeeds. */
    void sweepSoon(String table) {
        sweptMs.remove(table);
    }

    void mergeSoon(String table) {
        added(table, FILES_PER_MERGE);
    }

    void added(String table, int files) {
        addedFiles.merge(table, files, Integer::sum);
    }

    boolean takeMerge(String table) {
        return addedFiles.getOrDefault(table, 0) >= FILES_PER_MERGE && addedFiles.remove(table) != null;
    }
}
