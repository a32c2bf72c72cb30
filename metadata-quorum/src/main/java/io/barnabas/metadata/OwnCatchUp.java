package io.barnabas.metadata;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until this node has caught up with the metadata log; see {@link MetadataQuorum#fetchMetadata}. The leader commits an empty
 * command, and this node applies it. If that took long, more was committed meanwhile, so the round is repeated.
 */
final class OwnCatchUp {

    private static final Logger LOG = LoggerFactory.getLogger(OwnCatchUp.class);

    private static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_MS = 100;
    private static final long REPORT_EVERY_NS = TimeUnit.SECONDS.toNanos(10);

    private final RatisMetadataQuorum quorum;
    private final Admission admission;
    private final MetadataQuorumConfig config;
    private volatile boolean isFetching;

    OwnCatchUp(RatisMetadataQuorum quorum, Admission admission, MetadataQuorumConfig config) {
        this.quorum = quorum;
        this.admission = admission;
        this.config = config;
    }

    boolean isFetching() {
        return isFetching;
    }

    /** Blocks. A node that is always more than a second late, as on a slow disk, may lag by a session timeout. */
    void await() throws MetadataUnavailableException, InterruptedException, ExecutionException {
        try {
            long beforeNs = Long.MAX_VALUE;
            for (long lagNs = round();
                    lagNs > CLOSE_NS
                            && (lagNs < beforeNs || lagNs > config.nodeTimeout().toNanos());
                    lagNs = round()) {
                beforeNs = lagNs;
            }
        } finally {
            isFetching = false;
        }
    }

    /** Returns how long after its commit this node has applied a new entry. */
    private long round() throws MetadataUnavailableException, InterruptedException, ExecutionException {
        long index = quorum.commitNothing(config.proposalTimeout());
        long committedNs = System.nanoTime();
        long reportedNs = committedNs;
        CompletableFuture<Long> appliedNs = quorum.reached(index).thenApply(_ -> System.nanoTime());
        while (true) {
            try {
                return appliedNs.get(POLL_MS, TimeUnit.MILLISECONDS) - committedNs;
            } catch (TimeoutException e) {
                isFetching = true;
                askForLog();
            }
            long applied = quorum.appliedIndex();
            if (applied < index && System.nanoTime() - reportedNs > REPORT_EVERY_NS) {
                reportedNs = System.nanoTime();
                LOG.info("fetching the metadata: this node has applied entry {} of {}", applied, index);
            }
        }
    }

    /** A new node gets no entries before it is a listener, and neither does one that was removed while it was away. */
    private void askForLog() throws InterruptedException, ExecutionException {
        // The leader keeps a listener that has not registered only while it sends heartbeats. This fails without a
        // leader.
        quorum.heartbeat(-1).get();
        try {
            RaftServer.Division division = quorum.division();
            if (!DivisionStatus.hearsLeader(division)) {
                admission.isInConfiguration();
            }
        } catch (IOException e) {
            LOG.debug("the division is being opened again", e);
        }
    }
}
