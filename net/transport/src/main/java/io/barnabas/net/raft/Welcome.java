package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answer to a {@link Hello} that was accepted. Fields may be missing at the end, and unknown ones are skipped there.
 *
 * @param address where the node that answers is reached
 * @param process the id of its process
 * @param members the addresses of the other members that it is connected to, by node id
 * @param recovery its {@link RecoveryEpoch}; empty in a cluster that was never recovered
 * @param newestLevel the newest feature level that its release supports; see {@link ReleaseCheck}
 */
record Welcome(String address, String process, Map<String, String> members, String recovery, int newestLevel) {

    static final Welcome EMPTY = new Welcome("", "", Map.of());

    Welcome(String address, String process, Map<String, String> members) {
        this(address, process, members, "", ReleaseCheck.UNANNOUNCED);
    }

    Welcome withLevel(int level) {
        return new Welcome(address, process, members, recovery, level);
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
        if (newestLevel != ReleaseCheck.UNANNOUNCED) {
            Frames.writePart(out, recovery);
            out.writeInt(newestLevel);
        } else if (!recovery.isEmpty()) {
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
        String recovery = frame.hasMore() ? Frame.text(frame.part()) : "";
        return new Welcome(
                address, process, members, recovery, frame.hasMore() ? frame.number4() : ReleaseCheck.UNANNOUNCED);
    }
}
