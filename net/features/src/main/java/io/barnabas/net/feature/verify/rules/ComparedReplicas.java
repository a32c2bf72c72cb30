package io.barnabas.net.feature.verify.rules;

import io.barnabas.log.rules.DigestPage;
import io.barnabas.log.rules.DigestPage.Detail;
import io.barnabas.log.rules.DigestPage.Fingerprint;
import io.barnabas.log.rules.DigestPage.Query;
import io.barnabas.log.rules.DigestPage.State;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.message.Verification;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Reads the replicas of a comparison in step. One that fails or is stuck drops out, and the others are still compared. */
final class ComparedReplicas {
    /** The number of {@linkplain ReplicaComparison.Source#pause pauses} in which a replica must catch up. */
    private static final int MAX_PAUSES = 100;

    private final ReplicaComparison.Source source;
    private final List<ReplicaName> names;
    private final Map<Integer, State> states = new HashMap<>();
    private final Map<Integer, String> problems = new HashMap<>();
    private final Set<Integer> stuck = new HashSet<>();
    private final Set<Set<Integer>> differingPairs = new HashSet<>();
    private List<Integer> active;
    private long startOffset;
    private boolean isCompacted;

    /** Takes the records that replicas have at one offset, by node. */
    interface Visitor {
        void visit(long offset, Map<Integer, Fingerprint> records);
    }

    ComparedReplicas(List<ReplicaName> names, ReplicaComparison.Source source) {
        this.names = names;
        this.source = source;
        this.active = names.stream().map(ReplicaName::node).toList();
    }

    /** The nodes that have not dropped out. */
    List<Integer> active() {
        return active;
    }

    /** The highest start of a local log so far. Retention or tiering explains every record that is missing below it. */
    long startOffset() {
        return startOffset;
    }

    boolean isCompacted() {
        return isCompacted;
    }

    /**
     * Returns the highest last stable offset of this moment, when all replicas have reached it. A replica that has reached the
     * highest high watermark has all markers that the others had, so its last stable offset is stuck if it is still lower.
     */
    long awaitStableOffset() {
        await(
                _ -> states().anyMatch(State::knowsHighWatermark),
                "the partition has no leader that knows the high watermark");
        long generation = highest(State::generation);
        long highWatermark = highest(State::highWatermark);
        long stable = highest(State::lastStableOffset);
        await(
                state -> state.generation() >= generation
                        && Math.min(state.highWatermark(), state.writtenOffset()) >= highWatermark,
                "it has not caught up to offset " + highWatermark);
        for (int node : active) {
            if (Math.max(state(node).lastStableOffset(), startOffset) < stable) {
                stuck.add(node);
                states.keySet().stream().filter(other -> other != node).forEach(other -> differ(node, other));
                drop(node);
            }
        }
        return stable;
    }

    private void await(Predicate<State> condition, String problem) {
        active.forEach(node -> read(node, Query.STATE));
        for (int pauses = 0; pauses < MAX_PAUSES && !states().allMatch(condition); pauses++) {
            source.pause();
            active.forEach(node -> read(node, Query.STATE));
        }
        active.stream().filter(node -> !condition.test(state(node))).toList().forEach(node -> fail(node, problem));
    }

    private State state(int node) {
        return Objects.requireNonNull(states.get(node));
    }

    private Stream<State> states() {
        return active.stream().map(this::state);
    }

    private long highest(ToLongFunction<State> value) {
        return states().mapToLong(value).max().orElse(0);
    }

    /**
     * Visits the offsets of a range at which any replica has a record.
     *
     * @param skipsEqual whether pages with equal digests are left out
     */
    void scan(long from, long to, boolean skipsEqual, Visitor visitor) {
        long first = Math.max(from, startOffset);
        long next = first;
        boolean wantsRecords = !skipsEqual;
        while (next < to && active.size() > 1) {
            source.progress(next - first, to - first);
            Map<Integer, DigestPage> pages = new HashMap<>();
            long end = to;
            for (int node : active) {
                Optional<DigestPage> page =
                        read(node, new Query(next, end, wantsRecords ? Detail.FINGERPRINTS : Detail.DIGEST));
                if (page.isPresent()) {
                    pages.put(node, page.get());
                    end = page.get().nextOffset();
                }
            }
            boolean skips = skipsEqual
                    && pages.values().stream()
                                    .map(DigestPage::digest)
                                    .distinct()
                                    .count()
                            == 1;
            if (wantsRecords && !skips) {
                byOffset(pages, end).forEach(visitor::visit);
            }
            next = Math.max(wantsRecords || skips ? end : next, startOffset);
            wantsRecords = !skips;
        }
    }

    private Map<Long, Map<Integer, Fingerprint>> byOffset(Map<Integer, DigestPage> pages, long end) {
        Map<Long, Map<Integer, Fingerprint>> records = new TreeMap<>();
        pages.forEach((node, page) -> page.fingerprints().stream()
                .filter(record -> record.offset() >= startOffset && record.offset() < end)
                .forEach(record -> records.computeIfAbsent(record.offset(), _ -> HashMap.newHashMap(pages.size()))
                        .put(node, record)));
        return records;
    }

    private Optional<DigestPage> read(int node, Query query) {
        try {
            DigestPage page = source.read(node, query);
            State before = states.put(node, page.state());
            if (before != null && before.logId() != page.state().logId()) {
                throw new IOException("its log was truncated or opened again meanwhile");
            }
            startOffset = Math.max(startOffset, page.state().startOffset());
            isCompacted |= page.state().isCompacted();
            return Optional.of(page);
        } catch (IOException e) {
            fail(node, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    Optional<DigestPage.Preview> preview(int node, long offset) {
        return read(node, new Query(offset, offset + 1, Detail.PREVIEW)).map(DigestPage::preview);
    }

    private void fail(int node, String problem) {
        problems.put(node, problem);
        drop(node);
    }

    private void drop(int node) {
        active = active.stream().filter(other -> other != node).toList();
    }

    void differ(int node, int other) {
        differingPairs.add(Set.of(node, other));
    }

    List<Verification.Replica> results() {
        return names.stream()
                .map(name -> result(name.node(), name.incarnation()))
                .toList();
    }

    private Verification.Replica result(int node, long incarnation) {
        State state = states.get(node);
        List<Integer> differsFrom = states.keySet().stream()
                .filter(other -> other != node && differingPairs.contains(Set.of(node, other)))
                .sorted()
                .toList();
        return new Verification.Replica(
                node,
                incarnation,
                state == null ? -1 : state.lastStableOffset(),
                state == null ? -1 : state.highWatermark(),
                stuck.contains(node),
                differsFrom,
                problems.get(node));
    }
}
