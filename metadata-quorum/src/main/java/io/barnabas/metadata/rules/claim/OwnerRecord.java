package io.barnabas.metadata.rules.claim;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.metadata.rules.codec.Tag;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One renewal of the ownership of a directory. It is the content of the object {@link #KEY}.
 *
 * @param counter grows with each renewal in a directory, whichever cluster makes it. It does not order the records of two copies
 *     of a directory
 * @param token random, so that two copies of a cluster never draw the same
 * @param periodMs the time until the next renewal
 * @param nodes the address of the node that wrote it
 * @param index the owner's metadata index when it drew the token. Nodes that had registered by then may write
 * @param undoPeriods the counters of the starts and take-overs whose writes can still be undone, oldest first. Nothing is deleted
 *     while there are any
 * @param descent null in a record of release 0.4.0
 */
public record OwnerRecord(
        long counter,
        String token,
        long renewedMs,
        long periodMs,
        String nodes,
        long index,
        @JsonProperty("holds") List<Long> undoPeriods,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Descent descent) {

    public static final String KEY = "owner";
    public static final String UNKNOWN_ADDRESS = "an unknown address";
    public static final OwnerRecord NONE = new OwnerRecord(0, "", 0, 0, "", -1, List.of(), null);

    /** The time by which a renewal may be late. */
    public static final long LATE_MS = 5_000;

    /** A younger record proves nothing by its time, since it comes from another machine's clock. */
    private static final long OLD_MS = 86_400_000;

    /**
     * The place of a record in its cluster's history.
     *
     * @param run the token of the first renewal after a start or a take-over. Only one copy of a cluster continues a run
     * @param previous the token of the record that this one replaces
     * @param replaced by undo period, the token of the record that its first renewal has replaced
     */
    public record Descent(
            @Tag(1) String run,
            @Tag(2) String previous,
            @Tag(3) Map<Long, String> replaced) {

        public Descent {
            Objects.requireNonNull(run);
            Objects.requireNonNull(previous);
            replaced = Collections.unmodifiableMap(new TreeMap<>(replaced));
        }
    }

    public OwnerRecord {
        Objects.requireNonNull(token);
        undoPeriods = List.copyOf(undoPeriods);
    }

    /**
     * Returns the record that stands for the owner of a directory that a release before 0.4.0 has used. Those releases write no
     * record, but a backup of the metadata at each interval.
     *
     * @param token changes whenever the directory gets another backup
     */
    public static OwnerRecord impliedByBackups(String token, long newestMs, long intervalMs) {
        return new OwnerRecord(0, token, newestMs, intervalMs, UNKNOWN_ADDRESS, 0, List.of(), null);
    }

    public boolean exists() {
        return !token.isEmpty();
    }

    /** Whether a cluster has written this record, as opposed to {@link #NONE} and one that {@link #impliedByBackups backups imply}. */
    public boolean wasWritten() {
        return counter > 0;
    }

    public boolean wasImplied() {
        return exists() && !wasWritten();
    }

    /** Returns how long this record must stay unchanged to show that its cluster has stopped. */
    public long msUntilSilent(long nowMs) {
        long silenceMs = 2 * Math.min(periodMs, Long.MAX_VALUE / 4) + LATE_MS;
        // The leaders compare their logs with the uploads while the backups are watched.
        return nowMs - renewedMs > OLD_MS && !wasImplied() ? 0 : silenceMs;
    }

    Optional<String> run() {
        return Optional.ofNullable(descent).map(Descent::run);
    }

    /** Returns by undo period the token of the record before it, as far as that is known. */
    Map<Long, String> replaced() {
        return descent == null ? Map.of() : descent.replaced();
    }

    /** Returns this record for a recovered cluster, which has other metadata indexes and has seen that its writer is silent. */
    OwnerRecord inherited() {
        return new OwnerRecord(counter, token, renewedMs, periodMs, nodes, -1, undoPeriods, descent);
    }

    boolean wasInherited() {
        return index < 0;
    }
}
