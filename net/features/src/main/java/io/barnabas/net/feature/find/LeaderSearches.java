package io.barnabas.net.feature.find;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.HangGuard;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.net.admin.message.find.FindQuestion.LeaderPart;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Findings.Reason;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.security.QuotaKey;
import io.barnabas.net.feature.find.rules.RecordMatcher;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Searches the partitions that this node leads. Searches have threads of their own, which exist only while they are used. They
 * take turns to scan, so that together they occupy at most a quarter of the processors, or one.
 */
final class LeaderSearches {

    private static final int MAX_RUNNING = 4;
    private static final int MAX_WAITING = 32;
    private static final long IDLE_S = 10;

    private final ReplicaAccess broker;
    private final PartitionHost host;
    private final CurrentMetadata metadata;
    private final DecompressionBudget decompression;
    private final ClientQuotas quotas;
    private final HangGuard guard = new HangGuard("find-scan");
    private final Semaphore turns =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 4), true);

    /** Never interrupted, since that would close the segment file that a thread reads. A search ends with its replicas. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            MAX_RUNNING,
            MAX_RUNNING,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("find-", 0).factory());

    LeaderSearches(
            ReplicaAccess broker,
            PartitionHost host,
            CurrentMetadata metadata,
            DecompressionBudget decompression,
            ClientQuotas quotas) {
        this.broker = broker;
        this.host = host;
        this.metadata = metadata;
        this.decompression = decompression;
        this.quotas = quotas;
        threads.allowCoreThreadTimeOut(true);
    }

    /** @param positions the partitions, each with the offset below which it is searched */
    CompletableFuture<Findings> search(
            UUID topicId, Map<Integer, Long> positions, FindRequest request, LeaderPart part, String principal) {
        BatchScanner scanner = new BatchScanner(
                System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(request.options().timeoutMs()),
                bytes -> quotas.use(QuotaKey.CONSUMED, principal, part.clientId(), (double) bytes),
                turns,
                decompression,
                new RecordMatcher(request, part.keys()));
        try {
            return CompletableFuture.supplyAsync(
                    () -> run(topicId, positions, request, part, scanner),
                    guard.around(threads, host::hungDirectories));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(Findings.failed(
                    positions, Reason.BUSY, "too many searches are waiting on node " + broker.nodeId()));
        }
    }

    private Findings run(
            UUID topicId, Map<Integer, Long> positions, FindRequest request, LeaderPart part, BatchScanner scanner) {
        CommittingProducers committing = new CommittingProducers(metadata::committingProducers);
        Findings all = Findings.NONE;
        for (Map.Entry<Integer, Long> at : positions.entrySet()) {
            Findings found = broker.replica(topicId, at.getKey())
                    .filter(replica -> replica.leadership().local() && replica.knowsHighWatermark())
                    .map(replica -> isDiskHung(replica)
                            ? Findings.failed(
                                    Map.ofEntries(at),
                                    Reason.UNREADABLE,
                                    "its disk on node " + broker.nodeId() + " hangs")
                            : new PartitionSearch(replica, request, part.keys(), scanner, committing)
                                    .run(at.getValue()))
                    .orElseGet(() -> Findings.failed(
                            Map.ofEntries(at),
                            Reason.NO_LEADER,
                            "node " + broker.nodeId() + " is no longer the leader, or too few replicas are in sync"));
            all = all.merge(found, request.options().limit());
        }
        return all;
    }

    private boolean isDiskHung(PartitionReplica replica) {
        return host.directoryOf(replica.partitionId()).filter(host::isHung).isPresent();
    }
}
