package io.barnabas.log.replication;

import io.barnabas.tasks.Callbacks;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops all replicas of a node. A log's snapshot and {@code clean-shutdown} file cost several syncs, and only save the next
 * start the reading of its newest batches. So a node with very many logs writes them only for the larger ones.
 * They never use the reserve of inodes, which the next start needs.
 */
final class ReplicaShutdown {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaShutdown.class);

    /** The number of logs that get these files however small they are. */
    private static final int LARGEST = 250;

    private static final int FILES_PER_LOG = 2;

    /** Reading this much takes no longer than the syncs. */
    private static final long SMALL_BYTES = 1 << 20;

    /** The stop is given up when no replica closes for so long; the next start then recovers the rest as after a crash. */
    private static final long STALL_TIMEOUT_MS = 5_000;

    private record SizedLog(LocalReplica replica, ReplicaLog log, long bytes) {}

    private ReplicaShutdown() {}

    /** Stops the replicas, and waits until their files are closed or the disks stall. */
    static void run(Collection<LocalReplica> running) {
        List<LocalReplica> replicas = List.copyOf(running);
        chooseShutdownFiles(replicas);
        CountDownLatch open = new CountDownLatch(replicas.size());
        replicas.forEach(replica -> Callbacks.whenComplete(replica.stop(), (closed, error) -> open.countDown()));
        try {
            long before = open.getCount();
            while (!open.await(STALL_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                long left = open.getCount();
                if (left == before) {
                    LOG.warn("{} replicas are not closed, and none has closed for {} ms", left, STALL_TIMEOUT_MS);
                    return;
                }
                LOG.info("{} of {} replicas are closed", replicas.size() - left, replicas.size());
                before = left;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void chooseShutdownFiles(List<LocalReplica> replicas) {
        List<SizedLog> largestFirst = replicas.stream()
                .flatMap(replica -> Stream.ofNullable(replica.servedLog())
                        .map(log -> new SizedLog(replica, log, log.segments().sizeInBytes())))
                .sorted(Comparator.comparingLong(SizedLog::bytes).reversed())
                .toList();
        for (int rank = 0; rank < largestFirst.size(); rank++) {
            SizedLog sized = largestFirst.get(rank);
            boolean isWorthIt = rank < LARGEST || sized.bytes() >= SMALL_BYTES;
            if (!isWorthIt || !sized.replica().takeOptionalFiles(FILES_PER_LOG)) {
                sized.log().omitShutdownFiles();
            }
        }
    }
}
