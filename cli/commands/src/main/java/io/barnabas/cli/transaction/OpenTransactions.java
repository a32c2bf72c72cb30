package io.barnabas.cli.transaction;

import io.barnabas.cli.shared.ClusterClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Finds the open transactions that hold back the last stable offset, and their transactional ids. */
final class OpenTransactions {

    private final ClusterClient cluster;
    private final Admin admin;

    OpenTransactions(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /**
     * A transaction that is open in a partition.
     *
     * @param heldBack the number of records that consumers of committed records do not see yet
     * @param owner the transactional id, when its coordinator knows that the transaction is under way here
     */
    record Open(TopicPartition partition, ProducerState producer, long heldBack, Optional<Owner> owner) {

        long startOffset() {
            return producer.currentTransactionStartOffset().orElseThrow();
        }
    }

    /** The transactional id whose coordinator will end an open transaction. */
    record Owner(String transactionalId, TransactionDescription transaction) {

        private boolean hasOpen(TopicPartition partition) {
            return transaction.topicPartitions().contains(partition);
        }
    }

    /** Returns the open transactions in all partitions whose last stable offset is below the end offset. */
    List<Open> find() {
        Map<TopicPartition, Long> heldBack = heldBack(partitions());
        if (heldBack.isEmpty()) {
            return List.of();
        }
        Map<TopicPartition, PartitionProducerState> states =
                cluster.get(admin.describeProducers(heldBack.keySet()).all());
        // After the partitions: coordinators know a transaction before a partition has records of it.
        Map<Long, Owner> owners = owners(new ListTransactionsOptions());
        List<Open> open = new ArrayList<>();
        states.forEach((partition, state) -> {
            for (ProducerState producer : state.activeProducers()) {
                if (producer.currentTransactionStartOffset().isPresent()) {
                    Optional<Owner> owner = Optional.ofNullable(owners.get(producer.producerId()))
                            .filter(known -> known.hasOpen(partition));
                    open.add(new Open(partition, producer, Objects.requireNonNull(heldBack.get(partition)), owner));
                }
            }
        });
        return open;
    }

    /** The transactional id whose coordinator knows that a producer's transaction is under way in a partition. */
    Optional<Owner> owner(TopicPartition partition, long producer) {
        return Optional.ofNullable(owners(new ListTransactionsOptions().filterProducerIds(Set.of(producer)))
                        .get(producer))
                .filter(known -> known.hasOpen(partition));
    }

    private Collection<TopicPartition> partitions() {
        List<TopicPartition> partitions = new ArrayList<>();
        cluster.allTopics(admin)
                .forEach((name, topic) -> topic.partitions().stream()
                        .filter(partition -> partition.leader() != null)
                        .forEach(partition -> partitions.add(new TopicPartition(name, partition.partition()))));
        return partitions;
    }

    private Map<TopicPartition, Long> heldBack(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, ListOffsetsResultInfo> stable =
                cluster.get(admin.listOffsets(latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .all());
        Map<TopicPartition, Long> behind = new HashMap<>();
        cluster.get(admin.listOffsets(latest).all()).forEach((partition, end) -> {
            long records =
                    end.offset() - Objects.requireNonNull(stable.get(partition)).offset();
            if (records > 0) {
                behind.put(partition, records);
            }
        });
        return behind;
    }

    private Map<Long, Owner> owners(ListTransactionsOptions which) {
        List<String> ids = cluster.get(admin.listTransactions(which).all()).stream()
                .map(TransactionListing::transactionalId)
                .toList();
        Map<Long, Owner> owners = new HashMap<>();
        cluster.get(admin.describeTransactions(ids).all())
                .forEach((id, transaction) -> owners.put(transaction.producerId(), new Owner(id, transaction)));
        return owners;
    }
}
