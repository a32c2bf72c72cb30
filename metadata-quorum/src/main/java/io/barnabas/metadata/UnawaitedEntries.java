package io.barnabas.metadata;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Marks the entries that no follower waits to apply. The leader needs only a majority for them at once, and brings the other
 * nodes up to date in bulk. The mark is a bit of the proposal's call id, which earlier releases never set and do not read.
 */
public final class UnawaitedEntries {

    private static final long MARK = 1L << 48;

    private UnawaitedEntries() {}

    /** Returns a call id with the mark. */
    public static long mark(long callId) {
        return callId | MARK;
    }

    static long unmark(long callId) {
        return callId & ~MARK;
    }

    public static boolean includes(LogEntryProto entry) {
        return (entry.getStateMachineLogEntry().getCallId() & MARK) != 0;
    }
}
