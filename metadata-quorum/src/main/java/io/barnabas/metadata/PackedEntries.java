package io.barnabas.metadata;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/** A list of Raft log entries, serialized into one array. An entry takes 4 bytes more than its serialized size. */
public final class PackedEntries {

    /** This object, the headers of its arrays, and the block that refers to it. */
    private static final int FIXED_BYTES = 128;

    private byte[] bytes = new byte[0];

    /** Where each entry starts, and after them where the last one ends. */
    private int[] starts = new int[2];

    private int count;

    public synchronized void add(LogEntryProto entry) {
        int start = starts[count];
        int size = entry.getSerializedSize();
        if (start + size > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(start + size, 2 * bytes.length));
        }
        if (count + 1 == starts.length) {
            starts = Arrays.copyOf(starts, 2 * starts.length);
        }
        try {
            entry.writeTo(CodedOutputStream.newInstance(bytes, start, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        starts[++count] = start + size;
    }

    /** Returns a copy of the entry at a position in the list. */
    public synchronized LogEntryProto get(int position) {
        int start = starts[position];
        try {
            return LogEntryProto.parser().parseFrom(bytes, start, starts[position + 1] - start);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Frees the room for further entries. */
    public synchronized void trim() {
        if (bytes.length > starts[count]) {
            bytes = Arrays.copyOf(bytes, starts[count]);
        }
        starts = Arrays.copyOf(starts, count + 1);
    }

    public synchronized long heapBytes() {
        return FIXED_BYTES + (long) bytes.length + (long) Integer.BYTES * starts.length;
    }
}
