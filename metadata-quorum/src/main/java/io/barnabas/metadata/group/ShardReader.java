package io.barnabas.metadata.group;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.ProducerIds;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads shards from this node's store, on threads of its own. The futures fail if the store cannot be read. */
final class ShardReader {

    private final MetadataQuorum quorum;
    private final GroupRecords records;
    private final GroupCoordinatorConfig config;
    private final ProducerIds producerIds;

    /** Reading does not yield its thread, so all shards at once would keep other virtual threads from running. */
    private final Semaphore turns =
            new Semaphore(Math.max(2, Runtime.getRuntime().availableProcessors() / 2), true);

    ShardReader(MetadataQuorum quorum, GroupRecords records, GroupCoordinatorConfig config) {
        this.quorum = quorum;
        this.records = records;
        this.config = config;
        this.producerIds = new ProducerIds(quorum, config.nodeId());
    }

    CompletableFuture<Shard.Machines> load(int shard) {
        return start(
                "group-shard-" + shard, () -> inTurn(() -> new Shard.Machines(groupsOf(shard), transactionsOf(shard))));
    }

    CompletableFuture<List<GroupSummary>> groups(List<Integer> shards) {
        return list(shards, shard -> groupsOf(shard).list());
    }

    CompletableFuture<List<TransactionSummary>> transactions(List<Integer> shards) {
        return list(shards, shard -> transactionsOf(shard).list());
    }

    /** Only one of the shards is in memory at a time. */
    private <T> CompletableFuture<List<T>> list(List<Integer> shards, Function<Integer, List<T>> read) {
        if (shards.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return start(
                "group-list",
                () -> shards.stream()
                        .flatMap(shard -> inTurn(() -> read.apply(shard)).stream())
                        .toList());
    }

    private GroupMachine groupsOf(int shard) {
        GroupMachine groups = new GroupMachine(config.settings(), records, UUID::randomUUID);
        records.scan(shard, groups::replay);
        return groups;
    }

    private TransactionMachine transactionsOf(int shard) {
        TransactionMachine transactions = new TransactionMachine(
                config.transactionSettings(),
                producerIds::poll,
                producerIds::isCurrent,
                () -> quorum.image().has(FeatureLevels.Feature.OVERLAPPING_TRANSACTIONS));
        records.scanTransactions(shard, transactions::replay);
        return transactions;
    }

    private static <T> CompletableFuture<T> start(String name, Supplier<T> read) {
        return CompletableFuture.supplyAsync(read, Thread.ofVirtual().name(name)::start);
    }

    private <T> T inTurn(Supplier<T> read) {
        turns.acquireUninterruptibly();
        try {
            return read.get();
        } finally {
            turns.release();
        }
    }
}
