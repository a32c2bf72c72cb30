package io.barnabas.net.broker.health;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.security.access.Access;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/** Finds the idle transactions of the partitions that a node leads, for its DescribeLogDirs response. */
public final class IdleTransactions {

    /** Almost all transactions end sooner, so a healthy cluster seldom has to ask its coordinators. */
    private static final long IDLE_MS = 10_000;

    private static final int MAX_REPORTED = 100;

    /** A busy replica must not make its node look silent. */
    private static final long TIMEOUT_MS = 500;

    private record Found(IdleTransaction transaction, long seenMs) {}

    private IdleTransactions() {}

    /** Completes with the response when it has the transactions that have been idle longest. */
    public static CompletableFuture<DescribeLogDirsResponseData> addTo(
            DescribeLogDirsResponseData response,
            List<PartitionReplica> replicas,
            Access access,
            long nowMs,
            int version) {
        // The transactions in a mirror belong to the coordinators of another cluster.
        List<CompletableFuture<List<Found>>> asked = replicas.stream()
                .filter(replica -> version >= ReplicaCondition.FIRST_VERSION && holdsBack(replica) && !replica.isCopy())
                .filter(replica -> access.allowsTopic(Operation.READ, replica.topic()))
                .map(replica -> replica.producers()
                        .thenApply(producers -> idle(replica, producers, nowMs))
                        .exceptionally(_ -> List.of())
                        .completeOnTimeout(List.of(), TIMEOUT_MS, TimeUnit.MILLISECONDS))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(_ -> {
            List<IdleTransaction> oldest = asked.stream()
                    .flatMap(answer -> answer.join().stream())
                    .sorted(Comparator.comparingLong(Found::seenMs))
                    .limit(MAX_REPORTED)
                    .map(Found::transaction)
                    .toList();
            NodeReports.addIdleTransactions(response, oldest);
            return response;
        });
    }

    private static boolean holdsBack(PartitionReplica replica) {
        PartitionReplica.Offsets offsets = replica.offsets();
        return replica.leadership().local() && offsets.lastStableOffset() < offsets.highWatermark();
    }

    private static List<Found> idle(PartitionReplica replica, Collection<ProducerEntry> producers, long nowMs) {
        // After a restart, the time may be that of a record, which its producer can set in the future.
        return producers.stream()
                .filter(producer -> producer.isInTransaction() && Math.abs(nowMs - producer.seenMs()) >= IDLE_MS)
                .map(producer -> new Found(
                        new IdleTransaction(
                                replica.topic(),
                                replica.partition(),
                                producer.producerId(),
                                producer.transactionStart()),
                        producer.seenMs()))
                .toList();
    }
}
