package io.barnabas.log.segment;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The aborted transactions of one log, in a file beside its segments, in the order of their markers. The writer of the log
 * adds each transaction before its marker is written; entries that a crash takes from the file's end are restored from the
 * log.
 *
 * <pre>
 *   producer id (8)   first offset (8)   marker's offset (8)   below which no later entry begins (8)
 * </pre>
 *
 * <p>One thread writes at a time, any may read.
 */
public final class AbortedTransactions implements Closeable {

    private static final String NAME = "aborted-transactions";
    private static final int ENTRY = 4 * Long.BYTES;
    private static final int MARKER_AT = 2 * Long.BYTES;

    /** The number of useless entries that are worth rewriting the file for, when they are most of it. */
    private static final int MANY = 1_024;

    private final SegmentFiles files;
    private final Path directory;
    private final Path file;
    /** Null until there is an entry to write. */
    private @Nullable FileChannel channel;

    private boolean isNamed = true;
    private int count;
    private volatile long newestMarker = -1;

    private AbortedTransactions(SegmentFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
        this.file = directory.resolve(NAME);
    }

    private record Entry(AbortedTransaction transaction, long laterBeginFrom) {}

    /** Opens the file of a log's directory, if it has one. */
    public static AbortedTransactions open(SegmentFiles files, Path directory) throws IOException {
        AbortedTransactions opened = new AbortedTransactions(files, directory);
        if (files.list(directory).contains(opened.file)) {
            FileChannel channel = files.open(opened.file);
            opened.channel = channel;
            opened.resize(Math.toIntExact(channel.size() / ENTRY));
        }
        return opened;
    }

    /** Whether the log has such a file. */
    public boolean exists() {
        return channel != null;
    }

    private FileChannel opened() throws IOException {
        FileChannel present = channel;
        if (present == null) {
            present = files.open(file);
            isNamed = false;
            channel = present;
        }
        return present;
    }

    /**
     * Adds a transaction whose marker follows all others.
     *
     * @param laterBeginFrom the offset below which no transaction begins that ends later
     */
    public void add(AbortedTransaction aborted, long laterBeginFrom) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(ENTRY);
        write(bytes, new Entry(aborted, laterBeginFrom));
        writeFully(opened(), bytes.flip(), (long) count * ENTRY);
        synchronized (this) {
            count++;
            newestMarker = aborted.lastOffset();
        }
    }

    /** Removes the transactions whose markers are at an offset or above. */
    public void cut(long endOffset) throws IOException {
        if (newestMarker >= endOffset) {
            int kept = firstFrom(endOffset);
            opened().truncate((long) kept * ENTRY);
            resize(kept);
        }
    }

    /** Removes the transactions whose markers are below the log start offset, once they are many. */
    public void trim(long startOffset) throws IOException {
        int gone = firstFrom(startOffset);
        if (gone >= MANY && gone > count / 2) {
            keepOnly(aborted -> aborted.lastOffset() >= startOffset);
        }
    }

    /** Removes the transactions that {@code stays} does not accept, for example because their markers are gone. */
    public void keepOnly(Predicate<AbortedTransaction> stays) throws IOException {
        List<Entry> kept = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Entry entry = read(i);
            if (stays.test(entry.transaction())) {
                kept.add(entry);
            }
        }
        if (kept.size() == count) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(kept.size() * ENTRY);
        kept.forEach(entry -> write(bytes, entry));
        Path draft = file.resolveSibling(NAME + ".new");
        FileChannel next = files.open(draft);
        next.truncate(0);
        writeFully(next, bytes.flip(), 0);
        next.force(true);
        files.rename(draft, file);
        files.syncDirectory(directory);
        FileChannel old = opened();
        synchronized (this) {
            channel = next;
            resize(kept.size());
        }
        old.close();
    }

    /** Syncs the file. */
    public void force() throws IOException {
        if (channel != null) {
            channel.force(false);
            if (!isNamed) {
                files.syncDirectory(directory);
                isNamed = true;
            }
        }
    }

    /** Whether there is a marker at an offset or above. Never waits for a thread that reads the file. */
    public boolean reachesTo(long offset) {
        return newestMarker >= offset;
    }

    /** Returns the result of a read for a {@code read_committed} consumer; releases the records when it cannot. */
    public ReadOutcome.Records committed(LogSlice records, long offset, PartitionReplica.Offsets offsets)
            throws IOException {
        if (records.sizeInBytes() == 0 || !reachesTo(offset)) {
            return new ReadOutcome.Records(records, offsets);
        }
        try {
            return new ReadOutcome.Records(
                    records, offsets, within(offset, records.headers().getLast().nextOffset()));
        } catch (IOException | RuntimeException e) {
            records.release();
            throw e;
        }
    }

    /** Returns the transactions that may have records from one offset on and below another. */
    public synchronized List<AbortedTransaction> within(long fromOffset, long toOffset) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = firstFrom(fromOffset); i < count; i++) {
            Entry entry = read(i);
            if (entry.transaction().firstOffset() < toOffset) {
                found.add(entry.transaction());
            }
            if (entry.laterBeginFrom() >= toOffset) {
                break;
            }
        }
        return found;
    }

    private synchronized void resize(int entries) throws IOException {
        count = entries;
        newestMarker = entries == 0 ? -1 : markerOf(entries - 1);
    }

    /** Returns the first entry whose marker is at an offset or above. */
    private int firstFrom(long offset) throws IOException {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (markerOf(middle) < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long markerOf(int entry) throws IOException {
        return read((long) entry * ENTRY + MARKER_AT, Long.BYTES).getLong();
    }

    private Entry read(int entry) throws IOException {
        ByteBuffer bytes = read((long) entry * ENTRY, ENTRY);
        return new Entry(new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong()), bytes.getLong());
    }

    private ByteBuffer read(long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        while (bytes.hasRemaining()) {
            if (opened().read(bytes, position + bytes.position()) < 0) {
                throw new EOFException(file + " is shorter than it was");
            }
        }
        return bytes.flip();
    }

    private static void write(ByteBuffer into, Entry entry) {
        into.putLong(entry.transaction().producerId())
                .putLong(entry.transaction().firstOffset())
                .putLong(entry.transaction().lastOffset())
                .putLong(entry.laterBeginFrom());
    }

    private static void writeFully(FileChannel to, ByteBuffer bytes, long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += to.write(bytes, at);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
