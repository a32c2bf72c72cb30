package io.barnabas.net.node.recovery;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.identity.RecoveryEpoch.Claim;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.raft.RecoveryGate;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's recovery epoch, and what the node does when it meets another one. It changes its epoch only at a start, so that no
 * connection and no leadership outlasts the change.
 */
public final class NodeRecovery implements RecoveryGate {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);
    private static final Duration REPORT_EVERY = RecoveryFindings.RIVAL_COUNTS_FOR.dividedBy(4);
    private static final int MOST_REPORTED = 1_000;

    private final int nodeId;
    private final NodeIdentity identity;
    private final RecoveryFiles files;
    private final RejoinMark mark;
    private final Runnable restart;

    /** The history that the node has left by a {@link Rejoin}. */
    private final RecoveryEpoch left;

    private final boolean isRejoining;
    private final long rejoinedMs;
    private final CompletableFuture<MetadataQuorum> quorum = new CompletableFuture<>();
    private final AtomicBoolean isSuperseded = new AtomicBoolean();
    /** When other nodes were last reported, by {@link System#nanoTime}. */
    private final Map<Integer, Long> reportedNs = new ConcurrentHashMap<>();

    private volatile RecoveryEpoch own;

    /** The history that another node has left for this one. Its remaining nodes must not stop this node. */
    private volatile RecoveryEpoch givenUp;

    private NodeRecovery(DataDirectories directories, NodeIdentity identity, Runnable restart) throws IOException {
        this.identity = identity;
        this.mark = new RejoinMark(directories);
        this.givenUp = identity.histories().givenUp().orElse(RecoveryEpoch.NONE);
        Optional<RecoveryEpoch> rejoinedFrom = identity.histories().left();
        this.left = rejoinedFrom.orElse(RecoveryEpoch.NONE);
        this.isRejoining = rejoinedFrom.isPresent() && identity.isBlank();
        this.rejoinedMs = mark.timeMs();
        this.nodeId = identity.nodeId();
        this.files = RecoveryFiles.of(directories);
        this.own = IdentityRule.history(identity);
        this.restart = restart;
    }

    /**
     * Finds the epoch in which a node starts, before anything else is opened.
     *
     * @param restart has the node stop and start again; called once, when the node has heard of a later epoch
     * @throws IOException when a recovery has shut the node out, or a file cannot be read
     */
    public static NodeRecovery open(DataDirectories directories, Runnable restart) throws IOException {
        return new NodeRecovery(directories, StoredIdentity.open(directories), restart);
    }

    /** Finishes what an earlier run has begun, and returns the node's epoch. */
    static RecoveryEpoch settle(DataDirectories directories) throws IOException {
        return IdentityRule.history(StoredIdentity.open(directories));
    }

    /** The identity that the node had at its start. */
    public NodeIdentity identity() {
        return identity;
    }

    static boolean isBlank(DataDirectories directories) throws IOException {
        return !StoredMetadata.exists(directories.metadata().metadata())
                && WrittenReplica.allIn(directories).isEmpty();
    }

    static String shutOut(int nodeId, RecoveryEpoch by) {
        return "node " + nodeId + " was excluded from its cluster by " + by + ", in which nodes " + by.survivors()
                + " continued without it. Its files are unchanged, and may hold records that the cluster lacks."
                + " To set them aside and use this node again, run 'barnabas quorum rejoin'; see "
                + RecoveryFindings.RIVALS_PAGE;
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
            RecoveryState.of(image).givenUp().flatMap(RecoveryEpoch::parse).ifPresent(this::noteGivenUp);
        });
    }

    private void noteGivenUp(RecoveryEpoch history) {
        if (history.equals(givenUp)) {
            return;
        }
        givenUp = history;
        try {
            mark.setGivenUp(history);
        } catch (IOException e) {
            LOG.error("cannot store that {} was given up; the next start tries again", history, e);
        }
    }

    @Override
    public void met(int node, RecoveryEpoch other) {
        RecoveryEpoch now = own;
        if (other.claimOn(nodeId, now) != Claim.NONE
                && Stream.of(left, givenUp).noneMatch(history -> RejoinMark.voidsClaim(nodeId, history, now, other))) {
            if (isSuperseded.compareAndSet(false, true)) {
                Thread.ofPlatform().name("recovery-epoch").start(() -> giveWayTo(node, other));
            }
            return;
        }
        Claim claim = now.claimOn(node, other);
        if (claim != Claim.CONTINUES && isReportDue(node)) {
            report(node, other, claim == Claim.NONE);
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

    private void report(int node, RecoveryEpoch other, boolean isRival) {
        if (isRival) {
            LOG.error("{}", rivalry(node, other, own));
        } else {
            LOG.warn(
                    "node {} is rejected because its data does not belong to {} (it reports {}). It may have"
                            + " served clients as a second cluster; see docs/operate/recover/majority-lost.md",
                    node,
                    own,
                    other);
        }
        long nowMs = System.currentTimeMillis();
        MetadataCommand note = new SafetyCommand.ReportRefusedNode(node, isRival, nowMs);
        Callbacks.watch(quorum.thenAccept(opened -> {
            if (own.isRecovered() || opened.image().featureLevel() >= FeatureLevels.PREVIOUS) {
                // If this fails, a later refusal tries again.
                opened.propose(note);
            }
        }));
    }

    static String rivalry(int node, RecoveryEpoch other, RecoveryEpoch own) {
        return "node " + node + " belongs to a rival history of this cluster: it has seen " + other
                + ", and this node " + own + ". Each side may hold records that the other lacks; see "
                + RecoveryFindings.RIVALS_PAGE;
    }

    /** Notes that the node has registered in its recovery epoch, which is then no longer pending. */
    public synchronized void registered() throws IOException {
        if (files.pending().equals(Optional.of(own))) {
            files.clearPending();
        }
        Callbacks.watch(quorum.thenAccept(opened -> {
            RecoveryState state = RecoveryState.of(opened.image());
            boolean wasRefused = isRejoining
                    && (state.rivals().containsKey(nodeId) || state.returned().containsKey(nodeId));
            if (wasRefused || rejoinedMs > state.rejoinedMs()) {
                // If this fails, the findings expire, and the next start reports the rejoin.
                opened.propose(new SafetyCommand.ReportRejoin(
                        Optional.of(nodeId).filter(_ -> wasRefused),
                        rejoinedMs,
                        left.number() > Math.max(own.number(), 0) ? Optional.of(left.text()) : Optional.empty()));
            }
        }));
    }
}
