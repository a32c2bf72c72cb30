package io.barnabas.net.admin.message.find;

import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search in some partitions.
 *
 * @param records the matches, newest first: by offset within a partition, and by timestamp between partitions
 * @param scannedBytes the bytes of batches that were read
 * @param skippedBytes an estimate of the bytes that key filters have ruled out
 * @param notes sentences for people, on reasons for a missing record that lie outside the partitions
 */
public record Findings(
        List<Match> records, List<Partition> partitions, long scannedBytes, long skippedBytes, List<String> notes) {

    public static final Findings NONE = new Findings(List.of(), List.of(), 0, 0, List.of());

    /** The most bytes of records in an answer, unless it has only one. */
    public static final int MAX_BYTES = 4 << 20;

    public Findings {
        // Earlier releases send no notes.
        notes = Objects.requireNonNullElse(notes, List.of());
    }

    /** The reasons why records may be missing from an answer. */
    public enum Reason {
        /** The answer has as many records or bytes as it may have. Only older records are missing. */
        LIMIT,
        TIMEOUT,
        QUOTA,
        BUSY,
        NO_LEADER,
        EARLIER_RELEASE,
        REMOTE_STORAGE,
        UNREADABLE,
        /** A committed record matches, but cannot be read yet since it follows the start of an open transaction. */
        OPEN_TRANSACTION
    }

    /** The reason why a partition was not searched completely, with a message for people. */
    public record Problem(Reason reason, String message) {}

    /**
     * The progress in one partition.
     *
     * @param below the offset below which the search continues; 0 when the partition is finished
     * @param matched whether the partition has a match, even one that the answer had no room for
     * @param heldBack whether records at the end were not searched because they follow the start of an open transaction
     */
    public record Partition(
            int partition,
            long below,
            boolean matched,
            boolean heldBack,
            @Nullable Problem problem) {}

    /** A problem with the partitions that have it. */
    public record Omission(Reason reason, String message, List<Integer> partitions) {
        /** Returns the message after the partitions. */
        public String inWords() {
            return Words.partitions(partitions) + ": " + message;
        }
    }

    /** Returns the result for partitions that were not searched, from their positions. */
    public static Findings failed(Map<Integer, Long> positions, Reason reason, String message) {
        Problem problem = new Problem(reason, message);
        return new Findings(
                List.of(),
                positions.entrySet().stream()
                        .map(at -> new Partition(at.getKey(), at.getValue(), false, false, problem))
                        .toList(),
                0,
                0,
                List.of());
    }

    /**
     * Merges the results of different partitions, and keeps the newest records. The search continues at those that are left
     * out. A record ranks by the lowest timestamp among itself and the later matches of its partition, so that the order of
     * offsets holds whatever the timestamps are.
     */
    public Findings merge(Findings other, int limit) {
        record Ranked(long rank, Match match) {}
        Map<Integer, Long> lowest = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (Match match : concat(records, other.records)) {
            ranked.add(new Ranked(lowest.merge(match.partition(), match.timestamp(), Math::min), match));
        }
        // The sort is stable, and each partition's matches are in order already.
        ranked.sort(Comparator.comparingLong(Ranked::rank)
                .reversed()
                .thenComparingInt(one -> one.match().partition()));

        List<Match> kept = new ArrayList<>();
        Map<Integer, Long> leftOut = new HashMap<>();
        long bytes = 0;
        for (Ranked one : ranked) {
            bytes += one.match().size();
            if (kept.isEmpty() || (kept.size() < limit && bytes <= MAX_BYTES)) {
                kept.add(one.match());
            } else {
                leftOut.putIfAbsent(one.match().partition(), one.match().offset() + 1);
            }
        }
        List<Partition> progress = concat(partitions, other.partitions).stream()
                .map(one -> new Partition(
                        one.partition(),
                        leftOut.getOrDefault(one.partition(), one.below()),
                        one.matched(),
                        one.heldBack(),
                        one.problem()))
                .sorted(Comparator.comparingInt(Partition::partition))
                .toList();
        return new Findings(
                kept,
                progress,
                scannedBytes + other.scannedBytes,
                skippedBytes + other.skippedBytes,
                concat(notes, other.notes));
    }

    public Findings withNote(String note) {
        return new Findings(records, partitions, scannedBytes, skippedBytes, concat(notes, List.of(note)));
    }

    /** Returns these findings with a problem in each partition that has none. */
    public Findings withProblem(Problem problem) {
        List<Partition> affected = partitions.stream()
                .map(one -> one.problem() != null
                        ? one
                        : new Partition(one.partition(), one.below(), one.matched(), one.heldBack(), problem))
                .toList();
        return new Findings(records, affected, scannedBytes, skippedBytes, notes);
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns why records may be missing; empty when the answer is complete. */
    public List<Omission> omissions() {
        Map<Problem, List<Integer>> byProblem = new LinkedHashMap<>();
        Problem limit =
                new Problem(Reason.LIMIT, "the response has reached its size limit, and older records may also match");
        for (Partition one : partitions) {
            if (one.problem() != null || one.below() > 0) {
                byProblem
                        .computeIfAbsent(one.problem() == null ? limit : one.problem(), _ -> new ArrayList<>())
                        .add(one.partition());
            }
        }
        return byProblem.entrySet().stream()
                .map(one -> new Omission(one.getKey().reason(), one.getKey().message(), one.getValue()))
                .toList();
    }

    /** Whether records may be missing for another reason than the limit, so that the first one may not be the newest. */
    public boolean mayLackNewer() {
        return partitions.stream().anyMatch(one -> one.problem() != null);
    }

    public List<Integer> matchedPartitions() {
        return partitions.stream()
                .filter(Partition::matched)
                .map(Partition::partition)
                .toList();
    }

    public List<Integer> heldBackPartitions() {
        return partitions.stream()
                .filter(Partition::heldBack)
                .map(Partition::partition)
                .toList();
    }

    /** Returns the {@link Cursor} at which the search continues; empty when all partitions are finished. */
    public Optional<String> cursor() {
        return Optional.of(Cursor.text(partitions.stream()
                        .filter(one -> one.below() > 0)
                        .collect(Collectors.toMap(Partition::partition, Partition::below))))
                .filter(text -> !text.isEmpty());
    }
}
