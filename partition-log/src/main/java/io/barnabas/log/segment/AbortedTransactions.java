package io.barnabas.log.segment;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
 * <p>One thread writes at a time, any may read. A reader takes a missing entry for a commit, so an open log never removes an
 * entry, not even briefly, while the transaction's records can be read.
 */
public final class AbortedTransactions implements Closeable {

    public static final String NAME = "aborted-transactions";
    private static final int ENTRY = 4 * Long.BYTES;
    private static final int MARKER_AT = 2 * Long.BYTES;

    /** The number of useless entries that are worth rewriting the file for, when they are most of it. */
    private static final int MANY = 1_024;

    private final SegmentFiles files;
    private final Path directory;
    private final Path file;
    /** Null until there is an entry to write. */
    private volatile @Nullable SegmentFile entries;

    private boolean isNamed = true;
    private boolean closed;
    private int count;

    /** Changes when entries are removed. */
    private final AtomicInteger version = new AtomicInteger();
    /** The number of the last entries that were added since the last sync, and a hash of them. */
    private int unsynced;

    private int unsyncedHash;
    private volatile long newestMarker = -1;

    private AbortedTransactions(SegmentFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
        this.file = directory.resolve(NAME);
    }

    private record Entry(AbortedTransaction transaction, long laterBeginFrom) {
        int hashAfter(int earlier) {
            return 31 * earlier + hashCode() + 1;
        }
    }

    /** Opens the file of a log's directory, if it has one. */
    public static AbortedTransactions open(SegmentFiles files, Path directory) throws IOException {
        AbortedTransactions opened = new AbortedTransactions(files, directory);
        if (files.list(directory).contains(opened.file)) {
            opened.resize(Math.toIntExact(opened.opened().size() / ENTRY));
            opened.isNamed = true;
        }
        return opened;
    }

    /** Whether the log has such a file. */
    public boolean exists() {
        return entries != null;
    }

    private SegmentFile opened() throws IOException {
        SegmentFile present = entries;
        if (present == null) {
            present = new SegmentFile(files, file);
            present.closeWhenCold();
            isNamed = false;
            entries = present;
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
        Entry entry = new Entry(aborted, laterBeginFrom);
        write(bytes, entry);
        opened().write(new ByteBuffer[] {bytes.flip()}, (long) count * ENTRY);
        unsynced++;
        unsyncedHash = entry.hashAfter(unsyncedHash);
        synchronized (this) {
            count++;
            newestMarker = aborted.lastOffset();
        }
    }

    /**
     * Removes the transactions whose markers are at an offset or above. A power cut may have left zeros in place of any of them
     * that were not synced, so they are read one by one; no marker is at offset 0.
     */
    public void truncateTo(long endOffset) throws IOException {
        int kept = count;
        while (kept > 0 && !isBetween(markerOf(kept - 1), 0, endOffset)) {
            kept--;
        }
        if (kept < count) {
            forceAdded();
            // In this order, no reader looks for an entry that is gone.
            resize(kept);
            opened().truncate((long) kept * ENTRY);
        }
    }

    private static boolean isBetween(long offset, long above, long below) {
        return offset > above && offset < below;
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
        forceAdded();
        ByteBuffer block = ByteBuffer.allocate(0);
        ByteBuffer bytes = ByteBuffer.allocate(count * ENTRY);
        for (int i = 0; i < count; i++) {
            // Appends wait meanwhile, so one read serves many entries.
            block = block.hasRemaining() ? block : read((long) i * ENTRY, Math.min(MANY, count - i) * ENTRY);
            Entry entry = parse(block);
            if (stays.test(entry.transaction())) {
                write(bytes, entry);
            }
        }
        int kept = bytes.position() / ENTRY;
        if (kept == count) {
            return;
        }
        Path draft = file.resolveSibling(NAME + ".new");
        SegmentFile old = opened();
        SegmentFile next = new SegmentFile(files, draft);
        try {
            next.truncate(0);
            next.write(new ByteBuffer[] {bytes.flip()}, 0);
            next.force();
            // Readers are kept out, since the old file would be opened again by its name.
            synchronized (this) {
                next.rename(file);
                entries = next;
                resize(kept);
            }
        } finally {
            (old.equals(entries) ? next : old).release();
        }
        next.closeWhenCold();
        files.syncDirectory(directory);
    }

    /** Returns the written part of the file. For the thread that writes. */
    public FilePrefix prefix() {
        int seen = version.get();
        return new FilePrefix(file, (long) count * ENTRY, () -> version.get() == seen);
    }

    /** Syncs the file. */
    public void force() throws IOException {
        SegmentFile present = entries;
        if (present == null) {
            return;
        }
        if (!present.force()) {
            readBack(present);
        }
        unsynced = 0;
        unsyncedHash = 0;
        if (!isNamed) {
            files.syncDirectory(directory);
            isNamed = true;
        }
    }

    private void forceAdded() throws IOException {
        if (unsynced > 0) {
            force();
        }
    }

    /** Checks the entries that were not synced when the file was closed; see {@link SegmentFile#force}. */
    private void readBack(SegmentFile present) throws IOException {
        try {
            int hash = 0;
            for (int i = count - unsynced; i < count; i++) {
                hash = read(i).hashAfter(hash);
            }
            if (hash != unsyncedHash) {
                throw new IOException("they differ");
            }
        } catch (IOException e) {
            throw present.lost(new IOException("written entries cannot be read back: " + e.getMessage(), e));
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

    private synchronized void resize(int size) throws IOException {
        version.incrementAndGet();
        count = size;
        newestMarker = size == 0 ? -1 : markerOf(size - 1);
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
        return parse(read((long) entry * ENTRY, ENTRY));
    }

    private static Entry parse(ByteBuffer bytes) {
        return new Entry(new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong()), bytes.getLong());
    }

    private ByteBuffer read(long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        if (opened().read(bytes, position) < size) {
            throw new EOFException(file + " is shorter than it was");
        }
        return bytes.flip();
    }

    private static void write(ByteBuffer into, Entry entry) {
        into.putLong(entry.transaction().producerId())
                .putLong(entry.transaction().firstOffset())
                .putLong(entry.transaction().lastOffset())
                .putLong(entry.laterBeginFrom());
    }

    @Override
    public synchronized void close() throws IOException {
        SegmentFile present = entries;
        if (present != null && !closed) {
            closed = true;
            present.release();
        }
    }
}
