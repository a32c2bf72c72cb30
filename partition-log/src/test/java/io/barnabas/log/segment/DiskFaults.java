package io.barnabas.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A real disk with faults that are switched on and off while a replica runs on it: writes, reads or syncs fail, or
 * syncs take as long as it pleases. Any thread may switch.
 */
public final class DiskFaults extends ForwardingFiles {

    private final AtomicReference<IOException> writes = new AtomicReference<>();
    private final AtomicReference<IOException> reads = new AtomicReference<>();
    private final AtomicReference<IOException> syncs = new AtomicReference<>();
    private volatile Predicate<Path> where = file -> true;
    private final AtomicLong synced = new AtomicLong();
    private final AtomicLong segmentReads = new AtomicLong();
    private final AtomicLong refusedOpens = new AtomicLong();
    private volatile boolean hasDescriptors = true;
    private boolean holding;
    private volatile Predicate<Path> heldFiles = file -> true;
    private int held;
    private int releases;
    private volatile boolean holdsReads;

    public DiskFaults() {
        super(SegmentFiles.direct());
    }

    /** Only files below a directory have faults. */
    public void only(Path directory) {
        where = file -> file.startsWith(directory);
    }

    /** Only one file or directory has faults, and nothing below it. */
    public void onlyAt(Path path) {
        where = path::equals;
    }

    /** From now on writes fail; {@code null} heals them. */
    public void failWrites(IOException fault) {
        writes.set(fault);
    }

    /** From now on reads fail; {@code null} heals them. */
    public void failReads(IOException fault) {
        reads.set(fault);
    }

    /** From now on syncs fail; {@code null} heals them. */
    public void failSyncs(IOException fault) {
        syncs.set(fault);
    }

    /** Whether files and directories can be opened, or the process has too many open files. */
    public void haveDescriptors(boolean have) {
        hasDescriptors = have;
    }

    /** Opens that failed for want of a descriptor. */
    public long refusedOpens() {
        return refusedOpens.get();
    }

    private void takeDescriptor(Path file) throws IOException {
        if (!hasDescriptors && where.test(file)) {
            refusedOpens.incrementAndGet();
            throw new FileSystemException(file.toString(), null, "Too many open files");
        }
    }

    /** From now on syncs of files wait for {@link #releaseSyncs}. */
    public synchronized void holdSyncs() {
        holding = true;
    }

    /** As {@link #holdSyncs}, only below a directory. */
    public void holdSyncsIn(Path directory) {
        heldFiles = file -> file.startsWith(directory);
        holdSyncs();
    }

    /** As {@link #holdSyncsIn}. Reads wait too, and count among the {@link #heldSyncs}. */
    public void holdReadsAndSyncsIn(Path directory) {
        holdSyncsIn(directory);
        holdsReads = true;
    }

    public synchronized void releaseSyncs() {
        holding = false;
        notifyAll();
    }

    /** Lets the syncs that wait now continue. Later ones wait again. */
    public synchronized void releaseHeldSyncs() {
        releases++;
        notifyAll();
    }

    /** Syncs that wait now. */
    public synchronized int heldSyncs() {
        return held;
    }

    /** Syncs of files that were done. */
    public long syncs() {
        return synced.get();
    }

    /** Reads from segment files. */
    public long segmentReads() {
        return segmentReads.get();
    }

    private synchronized void waitWhileHeld() throws IOException {
        held++;
        int before = releases;
        try {
            while (holding && releases == before) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            held--;
        }
    }

    private void fail(AtomicReference<IOException> fault, Path file) throws IOException {
        Optional<IOException> failure = Optional.ofNullable(fault.get());
        if (failure.isPresent() && where.test(file)) {
            throw new IOException(failure.get().getMessage());
        }
    }

    @Override
    public FileChannel open(Path file) throws IOException {
        takeDescriptor(file);
        return new Channel(super.open(file), file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        takeDescriptor(directory);
        fail(syncs, directory);
        super.syncDirectory(directory);
    }

    private final class Channel extends ForwardingChannel {

        private final Path path;

        Channel(FileChannel file, Path path) {
            super(file);
            this.path = path;
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            if (holdsReads && heldFiles.test(path)) {
                waitWhileHeld();
            }
            fail(reads, path);
            if (path.toString().endsWith(".log")) {
                segmentReads.incrementAndGet();
            }
            return super.read(dst, position);
        }

        @Override
        public int write(ByteBuffer src) throws IOException {
            fail(writes, path);
            return super.write(src);
        }

        @Override
        public void force(boolean metaData) throws IOException {
            if (heldFiles.test(path)) {
                waitWhileHeld();
            }
            fail(syncs, path);
            super.force(metaData);
            synced.incrementAndGet();
        }
    }
}
