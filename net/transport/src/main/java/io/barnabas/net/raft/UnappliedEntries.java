package io.barnabas.net.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Limits the entries that a follower has received and not yet applied, which Ratis keeps in the heap. A follower that is far
 * behind may receive entries faster than it applies them. For one thread at a time.
 */
final class UnappliedEntries {

    static final long MAX_BYTES = 16 << 20;

    /** The objects of an entry and of its transaction in Ratis. */
    static final int ENTRY_BYTES = 500;

    private final Deque<Request> requests = new ArrayDeque<>();
    private long bytes;

    private record Request(long lastIndex, long bytes) {}

    /** Counts the entries of a request, and returns false instead if the follower has to apply others first. */
    boolean admit(List<LogEntryProto> entries, long appliedIndex, long commitIndex) {
        while (!requests.isEmpty() && requests.getFirst().lastIndex() <= appliedIndex) {
            bytes -= requests.removeFirst().bytes();
        }
        if (entries.isEmpty()) {
            return true;
        }
        // Uncommitted entries may need later ones to be committed. The leader limits them.
        if (bytes >= MAX_BYTES && appliedIndex < commitIndex) {
            return false;
        }
        // The leader sends entries again, or replaces them.
        while (!requests.isEmpty()
                && requests.getLast().lastIndex() >= entries.getFirst().getIndex()) {
            bytes -= requests.removeLast().bytes();
        }
        long size = 0;
        for (LogEntryProto entry : entries) {
            size += ENTRY_BYTES + entry.getSerializedSize();
        }
        requests.add(new Request(entries.getLast().getIndex(), size));
        bytes += size;
        return true;
    }
}
