package io.barnabas.metadata.group;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.group.SpaceCensus.Count;
import io.barnabas.metadata.group.SpaceCensus.Question;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Space.Total;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits new groups and transactional ids while their space has room. Only the coordinator's thread uses this class.
 *
 * <p>A node that has all shards counts them itself. Any other reserves the id, and then asks the other coordinators for their ids and
 * reservations. Of two ids that are admitted at the same time, the one that was reserved later therefore counts the other.
 */
final class SpaceTotals {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceTotals.class);

    /** A full space is not counted again for this long, so that its clients cannot keep the coordinator busy. */
    private static final long REFUSED_FOR_MS = 1_000;

    private static final long LOG_EVERY_MS = 60_000;
    private static final Optional<Shard.Rejection> UNDECIDED = Optional.of(new Shard.Rejection(
            GroupError.COORDINATOR_LOAD_IN_PROGRESS, "the coordinators are counting the ids of the space; try again"));

    private final Set<Integer> shards;
    private final ToLongBiFunction<Integer, Question> ids;
    private final Shard.Moment moment;
    private final Executor thread;
    private final Map<Limit, Refused> refused = new HashMap<>();
    /** The requests that wait for a census, by their ids. */
    private final Map<Question, Map<String, List<Consumer<Optional<Shard.Rejection>>>>> reserved = new HashMap<>();

    private volatile SpaceCensus census = SpaceCensus.NONE;

    private record Limit(Space space, Total total) {

        long size() {
            return space.limit(total).orElseThrow();
        }

        Question question() {
            return new Question(space.prefix(), total);
        }
    }

    private record Refused(String reason, long countedMs, long loggedMs) {}

    SpaceTotals(Map<Integer, Shard> shards, GroupRecords records, Shard.Moment moment, Executor thread) {
        this(
                shards.keySet(),
                (number, question) -> count(shards.get(number), number, question, records),
                moment,
                thread);
    }

    /**
     * @param shards a view of those that this node coordinates
     * @param ids counts the ids in any shard, as far as this node knows them
     */
    SpaceTotals(Set<Integer> shards, ToLongBiFunction<Integer, Question> ids, Shard.Moment moment, Executor thread) {
        this.shards = shards;
        this.ids = ids;
        this.moment = moment;
        this.thread = thread;
    }

    /** For any thread. */
    void setCensus(SpaceCensus others) {
        census = others;
    }

    /**
     * Decides on a new id.
     *
     * @param now takes the decision if there is one at once
     * @param later takes it otherwise, and must have added an admitted id when it returns
     */
    void admit(
            Total total,
            String id,
            Consumer<Optional<Shard.Rejection>> now,
            Consumer<Optional<Shard.Rejection>> later) {
        Limit limit = moment.image()
                .spaces()
                .of(id)
                .filter(space -> space.limit(total).isPresent())
                .map(space -> new Limit(space, total))
                .orElse(null);
        if (limit == null) {
            now.accept(Optional.empty());
            return;
        }
        Question question = limit.question();
        List<Consumer<Optional<Shard.Rejection>>> waiting =
                reserved.getOrDefault(question, Map.of()).get(id);
        if (waiting != null) {
            waiting.add(later);
            return;
        }
        Optional<Shard.Rejection> rejection =
                recentRefusal(limit).or(() -> decide(limit, estimate(question), reservations(question)));
        if (rejection.isPresent() || shards.size() == GroupShards.COUNT) {
            now.accept(rejection);
            return;
        }
        reserved.computeIfAbsent(question, _ -> new HashMap<>()).put(id, new ArrayList<>(List.of(later)));
        Callbacks.whenComplete(
                CompletableFuture.completedFuture(question).thenCompose(census::ask),
                (others, _) -> thread.execute(() -> finish(limit, id, others == null ? List.of() : others)));
    }

    private void finish(Limit limit, String id, List<Count> others) {
        Map<String, List<Consumer<Optional<Shard.Rejection>>>> asked =
                Objects.requireNonNull(reserved.get(limit.question()));
        List<Consumer<Optional<Shard.Rejection>>> waiting = Objects.requireNonNull(asked.remove(id));
        reserved.values().removeIf(Map::isEmpty);
        Optional<Shard.Rejection> rejection = UNDECIDED;
        try {
            List<Count> all = Stream.concat(others.stream(), Stream.of(count(limit.question())))
                    .toList();
            List<Integer> counted =
                    all.stream().flatMap(count -> count.shards().stream()).toList();
            // A shard that is moving has no coordinator, or two.
            if (counted.size() == GroupShards.COUNT && Set.copyOf(counted).size() == GroupShards.COUNT) {
                rejection = decide(
                        limit,
                        all.stream().mapToLong(Count::used).sum(),
                        all.stream().mapToLong(Count::reserved).sum());
            }
        } finally {
            for (Consumer<Optional<Shard.Rejection>> request : waiting) {
                request.accept(rejection);
            }
        }
    }

    private Optional<Shard.Rejection> recentRefusal(Limit limit) {
        long nowMs = moment.nowMs();
        refused.values().removeIf(one -> Math.abs(nowMs - one.loggedMs()) >= LOG_EVERY_MS);
        return Optional.ofNullable(refused.get(limit))
                .filter(last -> Math.abs(nowMs - last.countedMs()) < REFUSED_FOR_MS)
                .map(last -> new Shard.Rejection(GroupError.POLICY_VIOLATION, last.reason()));
    }

    /** Many responses have no message, so a refusal is logged too. */
    private Optional<Shard.Rejection> decide(Limit limit, long used, long reservations) {
        if (used < limit.size()) {
            return used + reservations < limit.size() ? Optional.empty() : UNDECIDED;
        }
        String reason = limit.space().refusal(limit.total(), used, used + 1);
        Refused last = refused.get(limit);
        if (last == null) {
            LOG.warn("new {} are rejected: {}", limit.total().noun(), reason);
        }
        long nowMs = moment.nowMs();
        refused.put(limit, new Refused(reason, nowMs, last == null ? nowMs : last.loggedMs()));
        return Optional.of(new Shard.Rejection(GroupError.POLICY_VIOLATION, reason));
    }

    /** Counts this node's shards. */
    Count count(Question question) {
        return new Count(
                List.copyOf(shards),
                shards.stream()
                        .mapToLong(number -> ids.applyAsLong(number, question))
                        .sum(),
                reservations(question));
    }

    private long reservations(Question question) {
        return reserved.getOrDefault(question, Map.of()).size();
    }

    /** Counts all shards, without what other nodes have not stored yet. */
    private long estimate(Question question) {
        return IntStream.range(0, GroupShards.COUNT)
                .mapToLong(number -> ids.applyAsLong(number, question))
                .sum();
    }

    private static long count(@Nullable Shard shard, int number, Question question, GroupRecords records) {
        boolean ofTransactions = question.total() == Total.TRANSACTIONAL_IDS;
        return shard == null || shard.isLoading()
                ? records.count(number, question.prefix(), ofTransactions)
                : shard.count(question.prefix(), ofTransactions);
    }
}
