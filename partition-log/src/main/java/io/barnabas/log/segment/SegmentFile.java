package io.barnabas.log.segment;

import io.barnabas.log.MemoryShare;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One file with a count of its holders: the log, and each slice or scan. It is closed for good when the last of them releases
 * it.
 *
 * <p>After {@link #closeWhenCold} the file may be closed while only the log holds it. An interrupt also closes a {@link
 * FileChannel}, for all threads that use it. In both cases the file is opened again on demand, and never created again: a
 * file that has vanished meanwhile is lost data.
 *
 * <p>The last bytes may wait in a {@link WriteBuffer}. All methods act as if they were in the file, and {@link #force} writes
 * them first. Only {@link #channel} shows the file as it is.
 */
final class SegmentFile {

    private static final int STAGING_BYTES = 512 << 10;
    private static final int SMALL = 16 << 10;

    /** Buffers for the batches that disk threads write, one for each thread at most. The last one used is still in the cache. */
    private static final Deque<ByteBuffer> STAGING = new ConcurrentLinkedDeque<>();

    private final SegmentFiles files;
    private volatile Path path;
    private final AtomicInteger holders = new AtomicInteger(1);
    private final WriteBuffer buffer = new WriteBuffer();

    /** Held while the file is written or truncated, since the buffer is also written by other threads than the appending one. */
    private final Object writing = new Object();
    /** Null while the file is cold, or not created yet. */
    private volatile @Nullable FileChannel channel;

    private volatile OpenSegments openSegments = OpenSegments.UNLIMITED;
    private volatile boolean created;
    private volatile boolean used;
    private volatile boolean unsynced;
    private volatile boolean closedUnsynced;
    private volatile boolean deleted;
    private volatile @Nullable IOException syncFailure;

    /** Opens a file, and creates it when it is missing. */
    SegmentFile(SegmentFiles files, Path path) throws IOException {
        this(files, path, false);
        this.channel = open(files.openSegments());
    }

    private SegmentFile(SegmentFiles files, Path path, boolean closeWhenCold) {
        this.files = files;
        this.path = path;
        if (closeWhenCold) {
            this.openSegments = files.openSegments();
        }
    }

    /** Returns an empty file that is created by its first write, and closed when it is cold. */
    static SegmentFile onFirstWrite(SegmentFiles files, Path path) {
        return new SegmentFile(files, path, true);
    }

    /** Lets the file be closed when other files need its descriptor. */
    synchronized void closeWhenCold() {
        openSegments = files.openSegments();
        if (channel != null) {
            openSegments.opened(this);
        }
    }

    Path path() {
        return path;
    }

    boolean isOpen() {
        return channel != null;
    }

    /** Whether the file was ever created. */
    boolean isCreated() {
        return created;
    }

    /** Holds the file; returns false when it was released by all its holders, or was deleted while it was closed. */
    boolean retain() {
        return hold() && keepHeld(!deleted || channel != null);
    }

    /** Holds the file if it need not be opened to be read from a position on, for a thread that must not wait for the disk. */
    boolean retainIfOpen(long position) {
        return hold() && keepHeld(position >= buffer.start() || channel != null);
    }

    private boolean keepHeld(boolean keep) {
        try {
            if (!keep) {
                release();
            }
            return keep;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hold() {
        return holders.getAndUpdate(n -> n == 0 ? 0 : n + 1) > 0;
    }

    /** Holds the file for one operation, so that it is not closed meanwhile. */
    private void pin() throws ClosedChannelException {
        if (!hold()) {
            throw new ClosedChannelException();
        }
    }

    void release() throws IOException {
        int left = holders.decrementAndGet();
        if (left == 0) {
            close();
        } else if (left < 0) {
            throw new IllegalStateException(path + " was released more often than held");
        }
    }

    private synchronized void close() throws IOException {
        buffer.truncate(0);
        buffer.freeIfEmpty();
        FileChannel current = channel;
        if (current != null) {
            openSegments.closed(this);
            current.close();
        }
    }

    /** Whether the file was used since the last call. */
    boolean wasUsed() {
        boolean was = used;
        used = false;
        return was;
    }

    /** Closes the file until its next use, unless it is in use or could not be opened again. */
    void closeUnlessHeld() {
        // Checked without the lock too: a thread that opens a file holds that lock while it closes others.
        if (holders.get() != 1) {
            return;
        }
        synchronized (this) {
            FileChannel current = channel;
            if (current == null || deleted) {
                return;
            }
            // A user counts itself and then reads the channel. With the opposite order here, one sees the other.
            channel = null;
            if (holders.get() != 1) {
                channel = current;
                return;
            }
            openSegments.closed(this);
            try {
                current.close();
            } catch (IOException e) {
                // Some file systems report a failed write-back only here.
                lost(e);
            }
        }
    }

    /** Whether the file is open, or can be opened within the limit of open segments. */
    boolean hasDescriptor() {
        return channel != null || !created || openSegments.makeRoom();
    }

    /** The position below which all bytes are in the file, and can be read from its {@link #channel}. */
    long writtenEnd() {
        return buffer.start();
    }

    /** Returns the channel, which stays open as long as the caller holds the file. */
    FileChannel channel() throws IOException {
        return channel(false);
    }

    private FileChannel channel(boolean toWrite) throws IOException {
        if (!used) {
            used = true;
        }
        FileChannel current = channel;
        return current != null && current.isOpen() ? current : reopen(toWrite);
    }

    private synchronized FileChannel reopen(boolean toWrite) throws IOException {
        FileChannel current = channel;
        if (current != null && current.isOpen()) {
            return current;
        }
        // Another file may have the name by now.
        if (deleted || holders.get() == 0 || !(created || toWrite)) {
            throw new ClosedChannelException();
        }
        return openNow();
    }

    private FileChannel openNow() throws IOException {
        FileChannel opened;
        try {
            opened = open(openSegments);
        } catch (NoSuchFileException e) {
            throw created ? lost(e) : DiskFault.of(path, e);
        } catch (IOException e) {
            throw DiskFault.of(path, e);
        }
        closedUnsynced |= unsynced;
        channel = opened;
        openSegments.opened(this);
        return opened;
    }

    private FileChannel open(OpenSegments others) throws IOException {
        others.makeRoom();
        try {
            return openOrCreate();
        } catch (IOException e) {
            // Java has no exception of its own for "too many open files".
            if (e instanceof NoSuchFileException || !others.giveUpSome()) {
                throw e;
            }
            return openOrCreate();
        }
    }

    private FileChannel openOrCreate() throws IOException {
        FileChannel opened = created ? files.openExisting(path) : files.open(path);
        created = true;
        return opened;
    }

    /** Opens another channel for reading, which the caller closes; fails when the file has lost its name. */
    FileChannel openAgain() throws IOException {
        writeBuffered();
        FileChannel another = FileChannel.open(path, StandardOpenOption.READ);
        if (deleted) {
            another.close();
            throw new NoSuchFileException(path.toString());
        }
        return another;
    }

    private interface Operation<T> {
        T on(FileChannel channel) throws IOException;
    }

    /** Runs an operation, and repeats it if the interrupt of another thread closes the channel under it. */
    private <T> T run(boolean toWrite, Operation<T> operation) throws IOException {
        while (true) {
            FileChannel used = channel(toWrite);
            try {
                return operation.on(used);
            } catch (ClosedChannelException e) {
                if (used.isOpen() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    long size() throws IOException {
        pin();
        try {
            return Math.max(buffer.end(), created ? run(false, FileChannel::size) : 0);
        } finally {
            release();
        }
    }

    /** Fills {@code into} from {@code position} as far as the file goes, and returns the number of bytes read. */
    int read(ByteBuffer into, long position) throws IOException {
        int start = into.position();
        pin();
        try {
            for (long at = position; into.hasRemaining(); at = position + (into.position() - start)) {
                if (buffer.read(into, at) || !readWritten(into, at)) {
                    break;
                }
            }
            return into.position() - start;
        } catch (IOException e) {
            throw DiskFault.of(path, e);
        } finally {
            release();
        }
    }

    /** Reads some of the bytes before the buffered ones, whose place in the file may hold zeros; returns false at its end. */
    private boolean readWritten(ByteBuffer into, long position) throws IOException {
        if (!created) {
            return false;
        }
        int length = Math.clamp(buffer.start() - position, 0, into.remaining());
        int read = run(false, from -> from.read(into.slice(into.position(), length), position));
        into.position(into.position() + Math.max(0, read));
        return read >= 0;
    }

    /** As {@link #write}, but the bytes wait in the buffer while it and a share of the memory have room for them. */
    void writeLater(ByteBuffer[] bytes, long position, MemoryShare memory) throws IOException {
        if (!buffer.add(bytes, position, memory)) {
            write(bytes, position);
        }
    }

    /** Returns a copy of the buffered bytes. */
    ByteBuffer buffered() {
        synchronized (writing) {
            ByteBuffer bytes = buffer.contents();
            return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        }
    }

    /** Writes the buffered bytes, and frees their memory. After a failure they are still buffered. */
    void writeBuffered() throws IOException {
        if (buffer.start() != WriteBuffer.EMPTY) {
            write(new ByteBuffer[0], WriteBuffer.EMPTY);
        }
        buffer.freeIfEmpty();
    }

    /**
     * Writes the buffered bytes, and behind them these at {@code position}. They pass through a buffer outside the heap that is
     * used again; the JDK would allocate and zero new ones for most writes of several buffers. Small writes of virtual threads do
     * not, since thousands of replicas may write their small files at the same time.
     */
    void write(ByteBuffer[] bytes, long position) throws IOException {
        pin();
        try {
            synchronized (writing) {
                ByteBuffer[] all = new ByteBuffer[1 + bytes.length];
                all[0] = buffer.contents();
                System.arraycopy(bytes, 0, all, 1, bytes.length);
                long from = all[0].hasRemaining() ? buffer.start() : position;
                if (from != WriteBuffer.EMPTY) {
                    try {
                        run(true, to -> write(all, from, to));
                    } finally {
                        unsynced = true;
                    }
                    buffer.written(all[0].remaining());
                }
            }
            for (ByteBuffer part : bytes) {
                part.position(part.limit());
            }
        } finally {
            release();
        }
    }

    /** Leaves the buffers as they are, and returns their size. */
    private int write(ByteBuffer[] bytes, long position, FileChannel to) throws IOException {
        int size = 0;
        for (ByteBuffer part : bytes) {
            size += part.remaining();
        }
        ByteBuffer staging = size <= SMALL && Thread.currentThread().isVirtual()
                ? ByteBuffer.allocate(size)
                : Objects.requireNonNullElseGet(STAGING.poll(), () -> ByteBuffer.allocateDirect(STAGING_BYTES));
        try {
            long next = position;
            for (ByteBuffer part : bytes) {
                for (int at = part.position(); at < part.limit(); ) {
                    int length = Math.min(part.limit() - at, staging.remaining());
                    staging.put(staging.position(), part, at, length);
                    staging.position(staging.position() + length);
                    at += length;
                    if (!staging.hasRemaining()) {
                        next = writeOut(staging, to, next);
                    }
                }
            }
            writeOut(staging, to, next);
            return size;
        } catch (IOException e) {
            throw DiskFault.of(path, e);
        } finally {
            if (staging.isDirect()) {
                STAGING.push(staging.clear());
            }
        }
    }

    /** Returns the position after the written bytes. */
    private static long writeOut(ByteBuffer staging, FileChannel to, long position) throws IOException {
        long next = position;
        for (staging.flip(); staging.hasRemaining(); ) {
            next += to.write(staging, next);
        }
        staging.clear();
        return next;
    }

    void truncate(long size) throws IOException {
        pin();
        try {
            synchronized (writing) {
                buffer.truncate(size);
                if (created) {
                    run(false, open -> open.truncate(size));
                }
            }
        } catch (IOException e) {
            throw DiskFault.of(path, e);
        } finally {
            release();
        }
    }

    /**
     * Syncs the file.
     *
     * @return false when the file was closed between a write and this sync. The system may then have forgotten a failed
     *     write-back, together with the file's pages, so the caller must read back what it wrote
     * @throws IOException when the disk failed now or at an earlier call: the system then may have dropped the pages and
     *     call the file clean, so that another attempt would succeed without having written them
     */
    boolean force() throws IOException {
        IOException earlier = syncFailure;
        if (earlier != null) {
            throw earlier;
        }
        writeBuffered();
        pin();
        try {
            return !created || run(false, this::force);
        } finally {
            release();
        }
    }

    private boolean force(FileChannel open) throws IOException {
        unsynced = false;
        try {
            open.force(false);
        } catch (ClosedChannelException e) {
            unsynced = true;
            throw e;
        } catch (IOException e) {
            throw lost(e);
        }
        boolean stayedOpen = !closedUnsynced;
        closedUnsynced = false;
        return stayedOpen;
    }

    /** As {@link SegmentFiles#evict}. */
    void evict(long bytes) {
        files.evict(path, bytes);
    }

    /** Notes that written bytes may be lost; every later sync fails with the exception that is returned. */
    IOException lost(IOException cause) {
        IOException loss = DiskFault.ofSync(path, cause);
        syncFailure = loss;
        return loss;
    }

    /** Renames the file; a file that has the new name is replaced. */
    void rename(Path to) throws IOException {
        // Keeps the threads of other disks, which close cold files, from waiting for this lock.
        pin();
        try {
            synchronized (this) {
                files.rename(path, to);
                path = to;
            }
        } finally {
            release();
        }
    }

    void delete() throws IOException {
        supersede();
        files.delete(path);
    }

    /**
     * Checks that the file still has its name: an open file outlasts its deletion.
     *
     * @throws CorruptLogException when the file was deleted by another process
     */
    synchronized void expectThere() throws IOException {
        // A segment is always in the directory of its log.
        Path directory = Objects.requireNonNull(path.getParent());
        if (created && !deleted && !files.list(directory).contains(path) && !deleted) {
            throw new CorruptLogException(path, 0, "the file is missing");
        }
    }

    /** Notes that another file takes this one's name: holders read on, but the file is not opened again. */
    synchronized void supersede() throws IOException {
        boolean hadName = !deleted;
        deleted = true;
        // Readers that hold the file may not have opened it yet.
        if (hadName && created && channel == null && holders.get() > 1 && hold()) {
            try {
                openNow();
            } finally {
                release();
            }
        }
    }
}
