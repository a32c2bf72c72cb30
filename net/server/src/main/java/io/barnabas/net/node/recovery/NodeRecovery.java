package io.barnabas.net.node.recovery;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.raft.RecoveryEpoch;
import io.barnabas.net.raft.RecoveryGate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's recovery epoch, and what the node does when it meets another one. It changes its epoch only at a start, so that no
 * connection and no leadership outlasts the change.
 */
public final class NodeRecovery implements RecoveryGate {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);
    private static final Duration REPORT_EVERY = Duration.ofMinutes(10);
    private static final int MOST_REPORTED = 1_000;

    private final int nodeId;
    private final RecoveryFiles files;
    private final Runnable restart;
    private final CompletableFuture<MetadataQuorum> quorum = new CompletableFuture<>();
    private final AtomicBoolean isSuperseded = new AtomicBoolean();
    /** When other nodes were last reported, by {@link System#nanoTime}. */
    private final Map<Integer, Long> reportedNs = new ConcurrentHashMap<>();

    private volatile RecoveryEpoch own;

    private NodeRecovery(DataDirectories directories, RecoveryEpoch own, Runnable restart) {
        this.nodeId = directories.metadata().identity().nodeId();
        this.files = RecoveryFiles.of(directories);
        this.own = own;
        this.restart = restart;
    }

    /**
     * Finds the epoch in which a node starts, before anything else is opened.
     *
     * @param restart has the node stop and start again; called once, when the node has heard of a later epoch
     * @throws IOException when a recovery has shut the node out, or a file cannot be read
     */
    public static NodeRecovery open(DataDirectories directories, Runnable restart) throws IOException {
        return new NodeRecovery(directories, settle(directories), restart);
    }

    /** Finishes what an earlier run has begun, and returns the node's epoch. */
    static RecoveryEpoch settle(DataDirectories directories) throws IOException {
        RecoveryFiles files = RecoveryFiles.of(directories);
        files.finishCommit();
        RecoveryEpoch own = files.epoch();
        boolean isBlank = !StoredMetadata.exists(directories.metadata().metadata())
                && WrittenReplica.allIn(directories).isEmpty();
        int nodeId = directories.metadata().identity().nodeId();
        RecoveryEpoch heard = files.pending().orElse(own);
        if (heard.isAfter(own)) {
            if (!isBlank && !heard.admits(nodeId, own)) {
                throw new IOException(shutOut(nodeId, heard));
            }
            LOG.info("node {} continues after {} of the metadata quorum", nodeId, heard);
            own = heard;
        }
        if (!own.isRecovered()) {
            return isBlank ? RecoveryEpoch.BLANK : own;
        }
        files.adopt(own);
        return own;
    }

    static String shutOut(int nodeId, RecoveryEpoch by) {
        return "node " + nodeId + " was excluded from its cluster by " + by + ", in which nodes " + by.survivors()
                + " continued without it. Its data predates the recovery and will not be served again; the"
                + " files are unchanged, and 'barnabas log dump' can read them. To use this machine again,"
                + " empty its data directories, and run 'barnabas quorum format --join'; see"
                + " docs/operate/recover/majority-lost.md";
    }

    @Override
    public RecoveryEpoch own() {
        return own;
    }

    /** Follows the node's metadata, and reports to it from now on. */
    public void attach(MetadataQuorum opened) {
        quorum.complete(opened);
        opened.subscribe(image -> {
            if (own.equals(RecoveryEpoch.BLANK) && !image.clusterId().isEmpty()) {
                own = RecoveryEpoch.NONE;
            }
        });
    }

    @Override
    public void met(int node, RecoveryEpoch other) {
        RecoveryEpoch now = own;
        if (other.isAfter(now)) {
            if (isSuperseded.compareAndSet(false, true)) {
                Thread.ofPlatform().name("recovery-epoch").start(() -> giveWayTo(node, other));
            }
        } else if (!now.admits(node, other) && isReportDue(node)) {
            report(node, other);
        }
    }

    private synchronized void giveWayTo(int node, RecoveryEpoch later) {
        LOG.warn("node {} reports {} of the metadata quorum, which this node has not applied; stopping", node, later);
        try {
            files.setPending(later);
        } catch (IOException e) {
            LOG.error(
                    "cannot write {}; the node will learn of the recovery again at the next start",
                    files.pendingFile(),
                    e);
        }
        restart.run();
    }

    private boolean isReportDue(int node) {
        long nowNs = System.nanoTime();
        reportedNs.values().removeIf(last -> nowNs - last > REPORT_EVERY.toNanos());
        return reportedNs.size() < MOST_REPORTED && reportedNs.putIfAbsent(node, nowNs) == null;
    }

    private void report(int node, RecoveryEpoch other) {
        LOG.warn(
                "node {} is rejected because its data does not belong to {} (it reports {}). It may have"
                        + " served clients as a second cluster; see docs/operate/recover/majority-lost.md",
                node,
                own,
                other);
        MetadataCommand note = new MetadataCommand.AlterConfigs(
                RecoveryState.RESOURCE, RecoveryState.ofReturn(node, System.currentTimeMillis()), List.of());
        quorum.thenCompose(opened -> opened.propose(note)).exceptionally(error -> {
            // The next refusal tries again.
            reportedNs.remove(node);
            return null;
        });
    }

    /** Notes that the node has registered in its recovery epoch, which is then no longer pending. */
    public synchronized void registered() throws IOException {
        if (files.pending().equals(Optional.of(own))) {
            files.clearPending();
        }
    }
}
