package io.barnabas.log.producer;

import io.barnabas.log.producer.EvictionFiles.Stored;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerMerges;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The producer entries that a log has evicted from the heap, in files beside its segments.
 *
 * <p>An entry describes batches of the log, and the entries of a producer can be {@linkplain ProducerEntry#join joined} in any
 * order. So a surplus entry does no harm, as long as its batches are not truncated.
 *
 * <p>For any thread; only {@link #add}, {@link #expire}, {@link #find} and {@link #mayHave} do not block.
 */
public final class EvictedProducers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EvictedProducers.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Path directory;
    /** Guarded by this object's monitor. */
    private final EvictionFiles files;

    private final ProducerThreads threads;
    private final Log log;
    private final Queue<List<ProducerEntry>> unwritten = new ConcurrentLinkedQueue<>();
    private final AtomicLong lowestId = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong highestId = new AtomicLong(-1);
    private final AtomicBoolean isMergeDue = new AtomicBoolean();
    /** Held during a merge, and taken before this object's monitor. */
    private final Object merging = new Object();

    private volatile boolean closed;
    private volatile long warnedNs = System.nanoTime() - WARNING_INTERVAL_NS;
    private @Nullable IOException failure;

    /**
     * The log that the entries belong to.
     *
     * @param expiredBeforeMs returns the time before which an idle producer is forgotten
     * @param failed is told of a failure in the background
     */
    public record Log(LongSupplier highWatermark, LongSupplier expiredBeforeMs, Consumer<IOException> failed) {}

    /** Receives entries. */
    public interface Sink {
        void accept(ProducerEntry entry) throws IOException;
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private EvictedProducers(EvictionFiles files, Path directory, ProducerThreads threads, Log log) {
        this.files = files;
        this.directory = directory;
        this.threads = threads;
        this.log = log;
        files.summaries().forEach(file -> cover(file.lowestId(), file.highestId()));
    }

    /** Opens the files of a log, and deletes those that are temporary, damaged or already merged. */
    public static EvictedProducers open(SegmentFiles files, Path directory, ProducerThreads threads, Log log)
            throws IOException {
        return new EvictedProducers(new EvictionFiles(files, directory), directory, threads, log);
    }

    /** Keeps later evictions from taking the number of a file that a snapshot needs, and that may be missing. */
    public synchronized void reserve(long needed) {
        files.reserve(needed);
    }

    /** Whether {@link #find} may return an entry. */
    public boolean mayHave(long producerId) {
        return producerId <= highestId.get() && producerId >= lowestId.get();
    }

    private void cover(long lowest, long highest) {
        lowestId.accumulateAndGet(lowest, Math::min);
        highestId.accumulateAndGet(highest, Math::max);
    }

    /** Takes the entries of different producers, and writes them in the background. */
    public void add(List<ProducerEntry> entries) {
        if (enqueue(entries)) {
            CompletableFuture<Boolean> _ = inBackground(this::writeUnwritten);
            mergeSoon();
        }
    }

    /** Writes the entries of different producers on the caller's thread. */
    public void write(List<ProducerEntry> entries) throws IOException {
        enqueue(entries);
        locked(this::writeUnwritten);
    }

    private boolean enqueue(List<ProducerEntry> entries) {
        if (entries.isEmpty()) {
            return false;
        }
        var ids = entries.stream().mapToLong(ProducerEntry::producerId).summaryStatistics();
        cover(ids.getMin(), ids.getMax());
        return unwritten.add(entries);
    }

    private boolean writeUnwritten() throws IOException {
        while (!unwritten.isEmpty()) {
            List<ProducerEntry> sorted = unwritten.element().stream()
                    .sorted(Comparator.comparingLong(ProducerEntry::producerId))
                    .toList();
            files.add(ProducerFile.Source.of(sorted));
            unwritten.remove();
        }
        return true;
    }

    /**
     * Returns what all evictions have stored about a producer that has not expired. Other threads read it, so that an interrupt of
     * the caller closes no file. A damaged file also fails the log; after other failures the lookup may be repeated.
     */
    public CompletableFuture<Optional<ProducerEntry>> find(long producerId) {
        return inBackground(() -> {
            long expiredBeforeMs = log.expiredBeforeMs().getAsLong();
            List<ProducerEntry> found = new ArrayList<>();
            unwritten.stream()
                    .flatMap(List::stream)
                    .filter(entry -> entry.producerId() == producerId)
                    .forEach(found::add);
            found.addAll(files.find(producerId));
            return ProducerEntry.joinAll(found.stream().filter(entry -> entry.seenMs() >= expiredBeforeMs));
        });
    }

    /** Passes one entry for each producer that has not expired. */
    public void forEach(Sink sink) throws IOException {
        locked(() -> {
            writeUnwritten();
            try (MergedEntries all = new MergedEntries(log.expiredBeforeMs().getAsLong())) {
                files.openAll(all);
                for (ProducerEntry entry = all.next(); entry != null; entry = all.next()) {
                    sink.accept(entry);
                }
            }
            return true;
        });
    }

    /** Makes all entries durable, and returns the number of the last eviction. Only if the feature level allows that. */
    public long sync() throws IOException {
        return locked(() -> {
            writeUnwritten();
            long last = files.sync();
            if (!files.summaries().isEmpty()) {
                mergeSoon();
            }
            return last;
        });
    }

    /**
     * Deletes the files that describe a batch at or above an offset, for good.
     *
     * @param needed the last eviction whose entries are not in the snapshot
     * @return whether the needed entries are all left; if not, the caller writes them again before {@link #closeGaps}
     */
    public boolean keepBelow(long endOffset, long needed) throws IOException {
        return locked(() -> {
            writeUnwritten();
            return files.keepBelow(endOffset, needed);
        });
    }

    /** Deletes all entries, for good. */
    public void clear() throws IOException {
        locked(() -> {
            writeUnwritten();
            files.clear();
            return true;
        });
    }

    /** Writes empty files in place of the deleted ones, once their entries have been restored from the log. */
    public void closeGaps() throws IOException {
        locked(() -> {
            if (files.hasGaps()) {
                sync();
            }
            files.closeGaps();
            return true;
        });
    }

    /** Empties the files whose producers have all expired, in the background. */
    public void expire() {
        if (highestId.get() >= 0) {
            mergeSoon();
        }
    }

    private void mergeSoon() {
        if (isMergeDue.compareAndSet(false, true)) {
            threads.merges().execute(() -> {
                isMergeDue.set(false);
                try {
                    // Other logs get their turn between two merges.
                    if (merge()) {
                        mergeSoon();
                    }
                } catch (IOException e) {
                    report(e);
                }
            });
        }
    }

    /** Merges some files if that is due. Lookups and evictions go on meanwhile. */
    private boolean merge() throws IOException {
        synchronized (merging) {
            try (MergedEntries entries = new MergedEntries(log.expiredBeforeMs().getAsLong())) {
                List<Stored> inputs = repeatable(() -> openInputs(entries));
                if (inputs.isEmpty()) {
                    return false;
                }
                Stored merged = files.writeDraft(inputs, () -> closed ? null : entries.next());
                return locked(() -> files.replace(inputs, merged));
            }
        }
    }

    private List<Stored> openInputs(MergedEntries entries) throws IOException {
        writeUnwritten();
        long highWatermark = log.highWatermark().getAsLong();
        long expiredBeforeMs = log.expiredBeforeMs().getAsLong();
        // A truncation deletes whole files, so uncommitted entries stay apart from the others.
        List<ProducerMerges.File> committed = files.summaries().stream()
                .takeWhile(file -> file.endOffset() <= highWatermark)
                .map(file -> new ProducerMerges.File(file.blocks(), file.seenMs() < expiredBeforeMs))
                .toList();
        Optional<ProducerMerges.Range> range = ProducerMerges.next(committed);
        // A merged file would hide that entries are missing.
        return range.isEmpty() || files.hasGaps()
                ? List.of()
                : files.open(range.get().from(), range.get().to(), entries);
    }

    /** Runs work whose failure may lose entries. After one, nothing is answered or stored any more. */
    private synchronized <T> T locked(Work<T> work) throws IOException {
        try {
            return repeatable(work);
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** Runs work that changes nothing if it fails, for example for lack of file descriptors or disk space. */
    private synchronized <T> T repeatable(Work<T> work) throws IOException {
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        } else if (closed) {
            throw new IOException("the log is closed");
        }
        try {
            return work.run();
        } catch (RuntimeException e) {
            throw fail(new IOException(e.toString(), e));
        }
    }

    private synchronized IOException fail(IOException cause) {
        if (failure == null) {
            failure = cause;
            if (cause instanceof ProducerFile.DamagedException damaged && !closed) {
                try {
                    files.discard(damaged);
                    failure = new IOException(
                            cause.getMessage() + "; restart the node to restore it from the segments", cause);
                } catch (IOException e) {
                    cause.addSuppressed(e);
                }
            }
        }
        return failure;
    }

    private <T> CompletableFuture<T> inBackground(Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.io().execute(() -> {
            try {
                result.complete(repeatable(work));
            } catch (IOException e) {
                report(e);
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Fails the log if entries may be lost. Other work is repeated with the next eviction or snapshot. */
    private void report(IOException cause) {
        IOException lasting;
        synchronized (this) {
            lasting = cause instanceof ProducerFile.DamagedException ? fail(cause) : failure;
        }
        if (closed) {
            return;
        } else if (lasting != null) {
            log.failed().accept(lasting);
        } else if (System.nanoTime() - warnedNs >= WARNING_INTERVAL_NS) {
            warnedNs = System.nanoTime();
            LOG.warn("the evicted producers in {} cannot be used now: {}", directory, DiskFault.reasonOf(cause));
        }
    }

    /** Returns when no thread uses the files any more. The next {@link #open} deletes the temporary ones. */
    @Override
    public void close() {
        closed = true;
        synchronized (merging) {
            synchronized (this) {
                unwritten.clear();
            }
        }
    }
}
