package io.barnabas.chaos.rules.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks that all replicas are in the ISR at once, for a period in which a load is really served. A replica that is in sync
 * only while the load stalls proves nothing.
 */
public final class InSyncUnderLoad {

    private static final long PERIOD_MS = 3_000;
    private static final int MIN_LOAD_PERCENT = 50;

    private final long bytesPerSecond;
    private final Load begin;

    /** The loads of the latest samples in a row that had all replicas in sync. */
    private final List<Load> inSync = new ArrayList<>();

    private List<String> lagging = List.of("the partitions were never described");
    private Load last;

    /** The bytes of records and the offset commits that the cluster has acknowledged until a time. */
    public record Load(long atMs, long bytes, long commits) {}

    /**
     * Begins a check.
     *
     * @param bytesPerSecond the rate at which the load sends records
     * @param begin the load at the end of the faults
     */
    public InSyncUnderLoad(long bytesPerSecond, Load begin) {
        this.bytesPerSecond = bytesPerSecond;
        this.begin = begin;
        this.last = begin;
    }

    /** Adds a sample, with a sentence for each replica that is not known to be in the ISR. */
    public void add(Load load, List<String> lagging) {
        this.last = load;
        this.lagging = List.copyOf(lagging);
        if (lagging.isEmpty()) {
            inSync.add(load);
        } else {
            inSync.clear();
        }
    }

    /** Whether the latest samples show that the promise holds. */
    public boolean holds() {
        return inSync.stream()
                .anyMatch(since -> last.atMs() - since.atMs() >= PERIOD_MS
                        && last.commits() > since.commits()
                        && percentSince(since) >= MIN_LOAD_PERCENT);
    }

    private long percentSince(Load since) {
        return 100_000 * (last.bytes() - since.bytes()) / Math.max(1, bytesPerSecond * (last.atMs() - since.atMs()));
    }

    public Judgement judgement() {
        Findings findings = new Findings("every replica returns to the ISR while the load runs");
        String after = (last.atMs() - begin.atMs()) / 1_000 + " s after the faults";
        findings.checked();
        lagging.forEach(replica -> findings.broken(after + ", " + replica, Place.of("cluster")));
        if (lagging.isEmpty() && !holds()) {
            findings.undecided(after + ", the replicas are in sync, but have not stayed so for " + PERIOD_MS / 1_000
                    + " s with commits and " + MIN_LOAD_PERCENT + "% of the load's records");
        }
        findings.measured("until " + after + ", the cluster has acknowledged " + percentSince(begin)
                + "% of the load's records, and " + (last.commits() - begin.commits()) + " commits");
        return findings.judgement();
    }
}
