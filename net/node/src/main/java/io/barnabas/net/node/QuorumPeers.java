package io.barnabas.net.node;

import io.barnabas.metadata.KnownPeers;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.node.data.FoundingFile;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.recovery.StoredIdentity;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.raft.AddressBook;
import io.barnabas.net.raft.PeerDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link PeerDirectory} of the metadata transport to the node: stores its addresses, shows them to the quorum's
 * admission, and stops a node that turns out to be a duplicate of another, or to have founded its cluster a second time.
 */
final class QuorumPeers implements KnownPeers, PeerDirectory.Events, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumPeers.class);

    /** Longer than members that run take to dial a node again: a pause of 500 ms, and one address that does not answer. */
    private static final Duration LISTEN = Duration.ofSeconds(2);

    /** How long a call of another cluster keeps this node from founding one; such calls repeat much more often. */
    private static final Duration CALL_COUNTS = Duration.ofSeconds(5);

    private final PeersFile file;
    private final FoundingFile foundingFile;
    private final Path duplicateMark;
    private final PeerDirectory directory;
    private final BooleanSupplier isEstablished;
    private final Consumer<String> stop;
    private final boolean listensFirst;
    private final NodeIdentity identity;
    private final AtomicBoolean stops = new AtomicBoolean();
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("peers-file").factory());

    /** Used by the writer only. */
    private AddressBook stored;
    /** When the admission first wanted to found a cluster; the port is open by then. Used by its thread only. */
    private @Nullable Long listensSinceNs;

    private volatile @Nullable Call foreignCall;

    private volatile MetadataImage image = MetadataImage.EMPTY;

    private record Call(String node, String clusterId, long atNs) {}

    /**
     * Reads the stored addresses.
     *
     * @param isEstablished whether the node has registered and knows a leader; it is not the duplicate then
     * @param stop stops the node, with the reason
     */
    QuorumPeers(
            NodeConfig config,
            NodeIdentity identity,
            UUID incarnation,
            BooleanSupplier isEstablished,
            Consumer<String> stop)
            throws IOException {
        this.file = new PeersFile(config.metadataDir());
        this.foundingFile = new FoundingFile(config.metadataDir());
        this.duplicateMark = StoredIdentity.duplicateMark(config.metadataDir());
        this.isEstablished = isEstablished;
        this.stop = stop;
        // A cluster that a program makes for itself on the loopback address starts without a delay.
        this.listensFirst = file.exists() || !config.raft().metadataAddress().isLoopback();
        this.identity = identity;
        this.stored = file.read();
        Map<String, String> voters = config.raft().voters().stream()
                .collect(Collectors.toMap(voter -> Integer.toString(voter.nodeId()), QuorumPeers::address));
        this.directory = new PeerDirectory(
                config.nodeId(),
                config.raft().metadataAddress().toString(),
                incarnation.toString(),
                stored.atStart(voters),
                this);
        directory.setFoundingId(identity.origin().foundingId());
        changed();
    }

    private static String address(Voter voter) {
        return voter.address().toString();
    }

    PeerDirectory directory() {
        return directory;
    }

    /** Takes the newest metadata. */
    void follow(MetadataImage newest) {
        image = newest;
        if (newest.index() >= 0) {
            directory.logApplied();
        }
    }

    @Override
    public boolean isRegistered(int node) {
        return image.node(node).isPresent();
    }

    @Override
    public Map<Integer, String> members() {
        return directory.book().members().entrySet().stream()
                .collect(Collectors.toMap(
                        member -> Integer.parseInt(member.getKey()), Map.Entry::getValue, (first, second) -> first));
    }

    @Override
    public Optional<String> obstacleToFounding() {
        long now = System.nanoTime();
        Call call = foreignCall;
        if (call != null && now - call.atNs() < CALL_COUNTS.toNanos()) {
            return Optional.of("This node does not create a new cluster, because node " + call.node() + " of cluster "
                    + call.clusterId()
                    + " expects it at this address. If this node's disk is not mounted, mount it. If the disk is"
                    + " lost, move the contents of the data directories elsewhere, and run"
                    + " 'barnabas quorum format --join'. To create a new cluster, stop the nodes"
                    + " of the old cluster, or choose another Raft address");
        }
        if (listensSinceNs == null) {
            listensSinceNs = now;
        }
        return listensFirst && now - listensSinceNs < LISTEN.toNanos()
                ? Optional.of(
                        "This node is listening for members of an existing cluster before it creates a new cluster")
                : Optional.empty();
    }

    @Override
    public NodeIdentity identity(int nodeId) {
        return identity;
    }

    @Override
    public void beforeFounding() throws IOException {
        String id = UUID.randomUUID().toString();
        directory.setFoundingId(id);
        foundingFile.write(id);
    }

    @Override
    public void foundedTwice(String node) {
        inBackground(() -> stop.accept("this node has created a new cluster, but node " + node
                + " expects it in an older cluster with the same id. Its data directories hold the only copy of"
                + " what clients have written since. To return to the old cluster, move their contents elsewhere;"
                + " see docs/operate/recover/nodes.md#the-nodes-have-created-a-second-cluster. To keep the new cluster instead, stop the"
                + " nodes of the old cluster"));
    }

    @Override
    public void calledByOtherCluster(String node, String clusterId) {
        foreignCall = new Call(node, clusterId, System.nanoTime());
    }

    @Override
    public void changed() {
        inBackground(() -> {
            AddressBook book = directory.book();
            try {
                if (!book.equals(stored)) {
                    file.write(book);
                    stored = book;
                }
                String id = directory.foundingId();
                if (!id.isEmpty() && !id.equals(foundingFile.read())) {
                    foundingFile.write(id);
                }
            } catch (IOException e) {
                LOG.warn("cannot store the addresses of the other nodes: {}", e.toString());
            }
        });
    }

    /** Stops the node, and keeps a service manager from starting it again until it finds the other process stopped. */
    @Override
    public void duplicate(String reason) {
        inBackground(() -> {
            if (isEstablished.getAsBoolean() || !stops.compareAndSet(false, true)) {
                return;
            }
            try {
                DurableFile.replace(duplicateMark, reason + "\n");
            } catch (IOException e) {
                LOG.warn("cannot write {}: {}", duplicateMark, e.toString());
            }
            stop.accept(StoredIdentity.duplicateAdvice(reason, duplicateMark));
        });
    }

    private void inBackground(Runnable task) {
        try {
            writer.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("this node is stopping", e);
        }
    }

    /** Waits until the addresses are stored. */
    @Override
    public void close() {
        writer.close();
    }
}
