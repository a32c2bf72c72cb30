package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answer to a {@link Hello} that was accepted. Releases before feature level 7 send an empty one, and do not read it.
 *
 * @param address where the node that answers is reached
 * @param process the id of its process
 * @param members the addresses of the other members that it is connected to, by node id
 * @param recovery its {@link RecoveryEpoch}; empty, and left out, in a cluster that was never recovered
 */
record Welcome(String address, String process, Map<String, String> members, String recovery) {

    static final Welcome EMPTY = new Welcome("", "", Map.of());

    Welcome(String address, String process, Map<String, String> members) {
        this(address, process, members, "");
    }

    void writeTo(ByteBuf out) {
        if (equals(EMPTY)) {
            return;
        }
        Frames.writePart(out, address);
        Frames.writePart(out, process);
        out.writeInt(members.size());
        new TreeMap<>(members).forEach((node, reached) -> {
            Frames.writePart(out, node);
            Frames.writePart(out, reached);
        });
        if (!recovery.isEmpty()) {
            Frames.writePart(out, recovery);
        }
    }

    static Welcome read(Frame frame) throws GarbageException {
        if (!frame.hasMore()) {
            return EMPTY;
        }
        String address = Frame.text(frame.part());
        String process = Frame.text(frame.part());
        Map<String, String> members = new TreeMap<>();
        for (int left = frame.number4(); left > 0; left--) {
            members.put(Frame.text(frame.part()), Frame.text(frame.part()));
        }
        return new Welcome(address, process, members, frame.hasMore() ? Frame.text(frame.part()) : "");
    }
}
