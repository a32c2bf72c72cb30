package io.barnabas.net.raft;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.tls.RenewedContext;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * The settings and threads that a Raft server and its clients share. The threads run while one of them is open. Ratis
 * creates the transport by its class name, and gets this object through {@link #parameters()}.
 */
public final class RaftTransport {

    private static final String PARAMETER = "io.barnabas.raft.transport";

    /** A hook that leaves connections as they are. */
    static final ConnectionHook NO_HOOK = (pipeline, self, peer, kind) -> {};

    private final RaftTransportConfig config;
    private final ConnectionHook hook;
    private final PeerPolicy peers;
    private final RecoveryCheck recovery;
    private final ReleaseCheck releases;
    private final @Nullable RenewedContext accepting;
    private final @Nullable RenewedContext connecting;
    private volatile Probes probes = Probes.NONE;
    private volatile Supplier<List<Integer>> outdatedVoters = List::of;
    private volatile Supplier<Map<Integer, CatchUp.Trend>> backlogs = Map::of;
    private int users;
    private @Nullable EventLoops loops;

    /**
     * Called for each connection, at both ends, before anything but the handshake has gone over it; it may add handlers next
     * to the socket. Each message that such a handler is asked to write is one whole frame.
     */
    @FunctionalInterface
    interface ConnectionHook {

        /**
         * @param self node at this end
         * @param peer node at the other end
         */
        void connected(ChannelPipeline pipeline, String self, String peer, ChannelKind kind);
    }

    /**
     * Creates the transport, and reads the TLS keys when there are any.
     *
     * @throws IOException when a file of {@code raft.ssl.*} cannot be read or used
     */
    public RaftTransport(RaftTransportConfig config) throws IOException {
        this(config, NO_HOOK);
    }

    /** Creates the transport of the metadata quorum, which finds nodes that have moved. */
    public RaftTransport(RaftTransportConfig config, PeerDirectory peers) throws IOException {
        this(config, NO_HOOK, peers);
    }

    /** Creates the transport of the partitions, which follows the registrations of the nodes. */
    public RaftTransport(RaftTransportConfig config, RegisteredPeers peers) throws IOException {
        this(config, NO_HOOK, peers);
    }

    RaftTransport(RaftTransportConfig config, ConnectionHook hook) throws IOException {
        this(config, hook, new PeerPolicy());
    }

    RaftTransport(RaftTransportConfig config, ConnectionHook hook, PeerPolicy peers) throws IOException {
        this.config = config;
        this.peers = peers;
        this.recovery = new RecoveryCheck(RecoveryGate.NONE);
        this.releases = ReleaseCheck.NONE;
        this.hook = hook;
        if (config.tls().isPresent()) {
            try {
                accepting = config.tls().get().accepting();
                connecting = config.tls().get().connecting();
            } catch (IllegalArgumentException e) {
                throw new IOException("the files of raft.ssl.* cannot be used: " + e.getMessage(), e);
            }
        } else {
            accepting = null;
            connecting = null;
        }
    }

    private RaftTransport(RaftTransport unguarded, RecoveryCheck recovery, ReleaseCheck releases) {
        this.config = unguarded.config;
        this.peers = unguarded.peers;
        this.hook = unguarded.hook;
        this.accepting = unguarded.accepting;
        this.connecting = unguarded.connecting;
        this.recovery = recovery;
        this.releases = releases;
    }

    /** Returns a transport like this one that connects only within the recovery epoch of a gate. */
    public RaftTransport guardedBy(RecoveryGate gate) {
        return new RaftTransport(this, new RecoveryCheck(gate), releases);
    }

    /** Returns a transport like this one that connects only with releases that support a feature level. */
    public RaftTransport requiring(IntSupplier level) {
        return new RaftTransport(this, recovery, new ReleaseCheck(level));
    }

    /** Returns the parameters for the builders of Ratis' servers and clients. */
    public Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(PARAMETER, this, RaftTransport.class);
        return parameters;
    }

    static RaftTransport of(Parameters parameters) {
        return parameters.getNonNull(PARAMETER, RaftTransport.class);
    }

    /** The TLS contexts, which a node has to reload; empty without TLS. */
    public List<RenewedContext> tlsContexts() {
        return accepting == null || connecting == null ? List.of() : List.of(accepting, connecting);
    }

    /** Sets the receiver of other nodes' probes. */
    public void setProbes(Probes receiver) {
        probes = receiver;
    }

    void setOutdatedVoters(Supplier<List<Integer>> source) {
        outdatedVoters = source;
    }

    /** Returns the voters whose outdated disks keep this node from being elected; empty while it knows a leader. */
    public List<Integer> outdatedVoters() {
        return outdatedVoters.get();
    }

    void setBacklogs(Supplier<Map<Integer, CatchUp.Trend>> source) {
        backlogs = source;
    }

    /** On the quorum's leader, the bytes of metadata that the nodes lack that are catching up, by node id. */
    public Map<Integer, CatchUp.Trend> backlogs() {
        return backlogs.get();
    }

    Probes probes() {
        return probes;
    }

    /** Has an open connection with a node reset when it stalls. */
    void watch(Channel channel, String peer) {
        StallWatch.start(channel, () -> {
            if (AddressBook.isNodeId(peer)) {
                probes.stalled(Integer.parseInt(peer));
            }
        });
    }

    RaftTransportConfig config() {
        return config;
    }

    PeerPolicy peers() {
        return peers;
    }

    /** Returns this node's hello to another node. */
    Hello hello(String to, ChannelKind kind, int lane, Map<Byte, String> fields) {
        return new Hello(
                Hello.VERSION,
                config.clusterId(),
                config.nodeId(),
                to,
                config.kind(),
                kind,
                lane,
                ReleaseCheck.withLevel(recovery.withEpoch(fields)));
    }

    /** Returns this node's answer to a hello that it accepts. */
    Welcome welcome() {
        return recovery.withEpoch(peers.welcome()).withLevel(FeatureLevels.NEWEST);
    }

    ReleaseCheck releases() {
        return releases;
    }

    RecoveryCheck recovery() {
        return recovery;
    }

    ConnectionHook hook() {
        return hook;
    }

    /** Adds TLS, if there is any, to a connection of another node. */
    void encryptAccepted(Channel channel) {
        RenewedContext tls = accepting;
        if (tls != null) {
            channel.pipeline()
                    .addLast(
                            isPending(Safeguard.TLS_FROM_NODES)
                                    ? tls.ifClientUsesTls(() -> tls.newHandler(channel))
                                    : tls.newHandler(channel));
        }
    }

    /** Adds TLS, if there is any, to a connection to another node. */
    void encryptDialed(Channel channel) {
        if (connecting != null && !isPending(Safeguard.TLS_TO_NODES)) {
            channel.pipeline().addLast(connecting.newHandler(channel));
        }
    }

    private boolean isPending(Safeguard safeguard) {
        return config.tls().orElseThrow().pending().contains(safeguard);
    }

    /** Returns the threads, to be given back by {@link #release}. */
    synchronized EventLoops acquire() {
        EventLoops running = loops;
        if (running == null) {
            running = new EventLoops(
                    "raft-" + config.kind().name().toLowerCase(Locale.ROOT) + "-" + config.nodeId(),
                    config.dataThreads());
            loops = running;
        }
        users++;
        return running;
    }

    void release() {
        EventLoops unused = null;
        synchronized (this) {
            users--;
            if (users == 0) {
                unused = loops;
                loops = null;
            }
        }
        if (unused != null) {
            unused.close();
        }
    }
}
