package io.barnabas.metadata.group;

import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The groups and transactions of the shards that have just left this node. A client asks the nodes for their lists at slightly
 * different times. If a shard moves in between, neither node would list it, so the former coordinator does so a little longer.
 */
final class DepartedShards {

    static final long LISTED_MS = 1_000;

    private record Departed(long atMs, List<GroupSummary> groups, List<TransactionSummary> transactions) {}

    private final Map<Integer, Departed> byNumber = new HashMap<>();

    void left(int shard, List<GroupSummary> groups, List<TransactionSummary> transactions, long nowMs) {
        byNumber.put(shard, new Departed(nowMs, groups, transactions));
    }

    void returned(int shard) {
        byNumber.remove(shard);
    }

    void expire(long nowMs) {
        byNumber.values().removeIf(shard -> nowMs - shard.atMs() > LISTED_MS);
    }

    List<GroupSummary> groups() {
        return byNumber.values().stream()
                .flatMap(shard -> shard.groups().stream())
                .toList();
    }

    List<TransactionSummary> transactions() {
        return byNumber.values().stream()
                .flatMap(shard -> shard.transactions().stream())
                .toList();
    }
}
