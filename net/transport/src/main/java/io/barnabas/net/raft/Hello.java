package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The first frame of a node that connects. Magic and version come first in every version, new fields last, where nodes that
 * do not know them skip them.
 *
 * @param version of the protocol; see {@link #VERSION}
 * @param clusterId the cluster of the node that connects
 * @param from id of the node that connects
 * @param to id of the node that it expects at the other end
 * @param server the Raft server that it expects there
 * @param kind the kind of the connection
 * @param lane the index of the event loop whose replicas send over the connection; written as one more, and only
 *     if there is one or fields follow
 * @param fields optional texts by their tags; a node ignores those that it does not know
 */
record Hello(
        short version,
        String clusterId,
        String from,
        String to,
        ServerKind server,
        ChannelKind kind,
        int lane,
        Map<Byte, String> fields) {

    /** The tag of the address at which the node that connects is reached. */
    static final byte ADDRESS = 1;

    /** The tag of the id of its process, which is new with each start. */
    static final byte PROCESS = 2;

    /** The tag of its {@link RecoveryEpoch}. */
    static final byte RECOVERY = 3;

    /** The tag of the founding id of its metadata log; see {@link PeerDirectory}. */
    static final byte FOUNDING = 4;

    /** The tag that marks the connection of a {@link ProbeLink}; its text is empty. */
    static final byte PROBES = 5;

    /** The tag of the newest feature level that its release supports; see {@link ReleaseCheck}. */
    static final byte LEVEL = 6;

    /** For a connection that belongs to no lane. */
    static final int NO_LANE = -1;

    Hello(short version, String clusterId, String from, String to, ServerKind server, ChannelKind kind) {
        this(version, clusterId, from, to, server, kind, NO_LANE);
    }

    Hello(short version, String clusterId, String from, String to, ServerKind server, ChannelKind kind, int lane) {
        this(version, clusterId, from, to, server, kind, lane, Map.of());
    }

    /**
     * The protocol version of this program. Two nodes whose versions differ do not talk, so it rises only when older nodes
     * could not read what follows, never for a new message or field, which they skip. Until the cluster has agreed on a
     * level that has the new version, nodes greet each other with the one before.
     */
    static final short VERSION = 1;

    /** The largest hello. A longer first frame is none, and is not read whole. */
    static final int MAX_BYTES = 1_024;

    private static final int MAGIC = 0xBA27ABA5;

    boolean isForProbes() {
        return fields.containsKey(PROBES) && AddressBook.isNodeId(from);
    }

    void writeTo(ByteBuf out) {
        out.writeInt(MAGIC);
        out.writeShort(version);
        for (String text : new String[] {clusterId, from, to}) {
            Frames.writePart(out, text);
        }
        out.writeByte(server.code);
        out.writeByte(kind.code);
        if (lane != NO_LANE || !fields.isEmpty()) {
            out.writeInt(lane + 1);
        }
        new TreeMap<>(fields).forEach((tag, text) -> Frames.writePart(out.writeByte(tag), text));
    }

    static Hello read(Frame frame) throws GarbageException {
        if (frame.type() != FrameType.HELLO || frame.number4() != MAGIC) {
            throw new GarbageException("not a Barnabas handshake");
        }
        short version = (short) (frame.number1() << 8 | frame.number1() & 0xFF);
        if (version != VERSION) {
            return new Hello(version, "", "?", "?", ServerKind.METADATA, ChannelKind.CONTROL);
        }
        return new Hello(
                version,
                Frame.text(frame.part()),
                Frame.text(frame.part()),
                Frame.text(frame.part()),
                constant(ServerKind.values(), kind -> kind.code, frame.number1()),
                constant(ChannelKind.values(), kind -> kind.code, frame.number1()),
                frame.hasMore() ? frame.number4() - 1 : NO_LANE,
                fields(frame));
    }

    /** Reads the fields up to the end of the frame, or up to the tag 0. */
    private static Map<Byte, String> fields(Frame frame) throws GarbageException {
        Map<Byte, String> fields = new TreeMap<>();
        while (frame.hasMore()) {
            byte tag = frame.number1();
            if (tag == 0) {
                break;
            }
            fields.put(tag, Frame.text(frame.part()));
        }
        return fields;
    }

    private static <T> T constant(T[] all, Function<T, Byte> codeOf, byte code) throws GarbageException {
        return Arrays.stream(all)
                .filter(value -> codeOf.apply(value) == code)
                .findFirst()
                // A node that asks for an unknown kind of connection cannot be served by another kind.
                .orElseThrow(() -> new GarbageException("a handshake with the unknown code " + code));
    }

    /** Returns why the node with this configuration refuses the connection; empty when it accepts. */
    Optional<String> refusal(RaftTransportConfig config) {
        if (version != VERSION) {
            return Optional.of("it uses version " + version + " of the Raft transport, but this node uses version "
                    + VERSION + "; run the same release of Barnabas on both nodes, or consecutive releases");
        }
        if (!clusterId.equals(config.clusterId())) {
            return Optional.of(
                    "it belongs to cluster " + clusterId + ", but this node belongs to cluster " + config.clusterId()
                            + "; correct its addresses, or format the new node with the --cluster-id of the existing cluster");
        }
        if (server != config.kind()) {
            return Optional.of("it expects the Raft server of " + server + ", but this is the Raft server of "
                    + config.kind() + "; correct the ports in its configuration");
        }
        if (!to.equals(config.nodeId())) {
            return Optional.of("it expects node " + to + ", but this is node " + config.nodeId()
                    + "; correct the addresses in its configuration");
        }
        return Optional.empty();
    }
}
