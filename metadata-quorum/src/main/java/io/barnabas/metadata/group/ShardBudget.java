package io.barnabas.metadata.group;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.MetadataFootprint.Growth;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.limit.StateLimit;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds up the sizes of a node's shards for the {@link StateBudget}. Only the coordinator's thread uses this class.
 *
 * <p>A node may have to take over all shards. Groups and transactional ids are spread evenly, so their size in the whole cluster
 * is extrapolated from the shards of this node.
 */
final class ShardBudget {

    private static final List<StateLimit> KINDS = List.of(
            StateLimit.GROUPS,
            StateLimit.MEMBERS,
            StateLimit.SHARED_PARTITIONS,
            StateLimit.TRANSACTIONAL_IDS,
            StateLimit.OPEN_TRANSACTIONS);

    private final StateBudget budget;
    private final Map<Integer, Map<StateLimit, Long>> sizes = new HashMap<>();

    ShardBudget(StateBudget budget) {
        this.budget = budget;
    }

    /** Replaces the sizes of a shard, which include all that was admitted to it. */
    void measured(int shard, Map<StateLimit, Long> ofGroups, Map<StateLimit, Long> ofTransactions) {
        Map<StateLimit, Long> all = new EnumMap<>(ofGroups);
        all.putAll(ofTransactions);
        sizes.put(shard, all);
        report();
    }

    void lost(int shard) {
        sizes.remove(shard);
        report();
    }

    /**
     * Adds a growth to a measured shard, or returns why it is refused.
     *
     * @param isEssential whether existing clients need it, so that it may use a reserve above the limits
     */
    Optional<String> admit(int shard, Map<StateLimit, Long> growth, boolean isEssential) {
        if (growth.isEmpty()) {
            return Optional.empty();
        }
        for (Map.Entry<StateLimit, Long> more : growth.entrySet()) {
            budget.report(more.getKey(), total(more.getKey()));
            Optional<String> refusal = budget.refusal(new Growth(more.getKey(), more.getValue(), isEssential));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        growth.forEach((kind, bytes) -> Objects.requireNonNull(sizes.get(shard)).merge(kind, bytes, Long::sum));
        return Optional.empty();
    }

    /** Returns the largest share of a limit that this node's own shards use. */
    double load() {
        double load = 0;
        for (StateLimit kind : KINDS) {
            load = Math.max(load, own(kind) / (double) kind.bytes(budget.heapBytes()));
        }
        return load;
    }

    private void report() {
        KINDS.forEach(kind -> budget.report(kind, total(kind)));
    }

    private long own(StateLimit kind) {
        return sizes.values().stream()
                .mapToLong(shard -> shard.getOrDefault(kind, 0L))
                .sum();
    }

    private long total(StateLimit kind) {
        long bytes = own(kind);
        boolean isSpread = kind == StateLimit.GROUPS || kind == StateLimit.TRANSACTIONAL_IDS;
        return isSpread ? bytes * GroupShards.COUNT / Math.max(1, sizes.size()) : bytes;
    }
}
