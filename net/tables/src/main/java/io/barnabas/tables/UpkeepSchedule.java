package io.barnabas.tables;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Remembers when tables were last maintained, by their directories. After a start, all are due. */
final class UpkeepSchedule {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /** Looking for files to merge reads all manifests. */
    private static final int FILES_PER_MERGE = 8;

    /** @param retentionMs the table's {@code table.retention.ms} at that time */
    private record Sweep(long ms, long retentionMs) {}

    private final Map<String, Sweep> sweeps = new HashMap<>();
    private final Map<String, Integer> addedFiles = new HashMap<>();

    /** Returns whether a sweep is due, and if so, counts it as done and makes a merge due. */
    boolean takeSweep(String table, long retentionMs, long nowMs) {
        sweeps.values().removeIf(sweep -> Math.abs(nowMs - sweep.ms()) >= INTERVAL.toMillis());
        sweeps.computeIfPresent(table, (_, sweep) -> sweep.retentionMs() == retentionMs ? sweep : null);
        addedFiles.keySet().retainAll(sweeps.keySet());
        boolean isDue = sweeps.putIfAbsent(table, new Sweep(nowMs, retentionMs)) == null;
        if (isDue) {
            mergeSoon(table);
        }
        return isDue;
    }

    /** Makes a sweep due again, so that its failure stays visible until one succeeds. */
    void sweepSoon(String table) {
        sweeps.remove(table);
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
