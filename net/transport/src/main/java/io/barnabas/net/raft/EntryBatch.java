package io.barnabas.net.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The entries of one append request.
 *
 * @param bytes size of all entries together
 */
record EntryBatch(List<LogEntryProto> entries, int bytes) {

    /**
     * Reads entries from the log, as many as one request may hold, but at least one.
     *
     * @param first index of the first entry
     * @param end the index before which the entries end at the latest
     */
    static EntryBatch gather(Backlog log, RaftTransportConfig config, long first, long end) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        int bytes = 0;
        for (long index = first; index < end; index++) {
            LogEntryProto entry = log.get(index);
            int size = entry.getSerializedSize();
            if (!entries.isEmpty() && bytes + size > config.window().requestBytes()) {
                break;
            }
            entries.add(entry);
            bytes += size;
        }
        return new EntryBatch(entries, bytes);
    }
}
