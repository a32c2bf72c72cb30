package io.barnabas.net.feature.share.rules;

import io.barnabas.net.admin.message.share.GivenUp;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses which given-up records of a partition are written to the dead letter topic next. A record that is refused stays given
 * up in the {@link ShareLedger}, so it is not lost, and the records behind it overtake it.
 */
public final class UnwrittenLetters {

    /** The pause after a failure that is not caused by a record. */
    public static final long RETRY_MS = 5_000;

    /** The time after which refused records are tried again although no setting has changed. */
    private static final long REFUSED_RETRY_MS = 600_000;

    /** Shorter failures, such as those during an election, are not reported. */
    private static final long REPORTED_AFTER_MS = 10_000;

    /** The reason for each refused offset. */
    private final NavigableMap<Long, String> refused = new TreeMap<>();

    /** The refused offsets that are not tried now. */
    private final Set<Long> skipped = new HashSet<>();

    private String circumstances = "";
    private long retriedMs;
    private Optional<Failure> failure = Optional.empty();

    private record Failure(String reason, long firstMs, long lastMs) {}

    /** Records that cannot be written, with the offset and the reason of the first. */
    public record Obstacle(long offset, long records, String reason) {}

    /** Returns the first records to write now; empty when all have to wait. */
    public Optional<GivenUp> next(List<GivenUp> given, long nowMs) {
        if (failure.filter(last -> nowMs - last.lastMs() < RETRY_MS).isPresent()) {
            return Optional.empty();
        }
        for (GivenUp run : given) {
            long first = run.firstOffset();
            while (skipped.contains(first)) {
                first++;
            }
            if (first <= run.lastOffset()) {
                Long nextRefused = refused.higherKey(first);
                long last = nextRefused == null ? run.lastOffset() : Math.min(run.lastOffset(), nextRefused - 1);
                return Optional.of(new GivenUp(first, last, run.deliveries(), run.reason()));
            }
        }
        return Optional.empty();
    }

    public void written(GivenUp records) {
        refused.subMap(records.firstOffset(), records.lastOffset() + 1).clear();
        failure = Optional.empty();
    }

    /** Notes that a record cannot be written with the present settings. */
    public void refused(long offset, String reason) {
        refused.put(offset, reason);
        skipped.add(offset);
        failure = Optional.empty();
    }

    /** Notes that no record can be written now. */
    public void failed(String reason, long nowMs) {
        failure = Optional.of(new Failure(reason, failure.map(Failure::firstMs).orElse(nowMs), nowMs));
    }

    /**
     * Lets the refused records be tried again, if that is worthwhile.
     *
     * @param inForce the settings that decide whether a record is refused, as text
     * @param logStartOffset the dead letter of a record below it has no content, and so may be accepted
     */
    public void reconsider(String inForce, long logStartOffset, long nowMs) {
        String now = inForce + " " + refused.headMap(logStartOffset).size();
        if (!now.equals(circumstances) || nowMs - retriedMs >= REFUSED_RETRY_MS) {
            circumstances = now;
            retriedMs = nowMs;
            skipped.clear();
        }
    }

    /** Forgets what is no longer given up, as when the group has no dead letter topic any more; returns the number of refused records among it. */
    public int retain(List<GivenUp> given) {
        int before = refused.size();
        long from = Long.MIN_VALUE;
        for (GivenUp run : given) {
            refused.subMap(from, run.firstOffset()).clear();
            from = run.lastOffset() + 1;
        }
        refused.tailMap(from).clear();
        skipped.retainAll(refused.keySet());
        failure = given.isEmpty() ? Optional.empty() : failure;
        return before - refused.size();
    }

    /** Returns what an operator has to know; empty when there is nothing. */
    public Optional<Obstacle> obstacle(List<GivenUp> given) {
        return failure.filter(last -> last.lastMs() - last.firstMs() >= REPORTED_AFTER_MS && !given.isEmpty())
                .map(last -> new Obstacle(
                        given.getFirst().firstOffset(),
                        given.stream()
                                .mapToLong(run -> run.lastOffset() - run.firstOffset() + 1)
                                .sum(),
                        last.reason()))
                .or(() -> Optional.ofNullable(refused.firstEntry())
                        .map(first -> new Obstacle(first.getKey(), refused.size(), first.getValue())));
    }
}
