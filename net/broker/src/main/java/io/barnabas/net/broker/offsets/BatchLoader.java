package io.barnabas.net.broker.offsets;

import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.metadata.GroupLog;
import io.barnabas.metadata.GroupLog.Entry;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.NotAvailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread and the memory of the view while clients read it. The thread encodes new entries as they are applied. For positions
 * that no cache has, it scans the group store, once for all of them. The caches may lose anything: a scan brings it back.
 *
 * <p>This object's monitor guards the state, and is never held while the store is read or batches are encoded.
 */
final class BatchLoader {

    private static final Logger LOG = LoggerFactory.getLogger(BatchLoader.class);

    /** The most positions in one scan. Readers of further ones ask again. */
    private static final int MAX_PAGES = 1_024;

    private static final int MAX_TIME_SEARCHES = 10_000;
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    private final GroupLog log;
    private final OffsetsView.Limits limits;
    private final Semaphore work = new Semaphore(0);

    /** Two caches, so that readers that catch up and readers at the end do not displace each other's batches. */
    private final BatchCache recent;

    private final BatchCache scanned;
    private final BitSet readPartitions = new BitSet();
    private final Set<Position> missed = new LinkedHashSet<>();
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private final List<TimeSearch> searches = new ArrayList<>();
    private long usedNanos = System.nanoTime();
    private boolean hasEnded;

    private BatchLoader(GroupLog log, OffsetsView.Limits limits) {
        this.log = log;
        this.limits = limits;
        // A further eighth is for the tail, and a quarter for the pages of a scan.
        this.recent = new BatchCache(limits.memoryBytes() / 4);
        this.scanned = new BatchCache(limits.memoryBytes() * 3 / 8);
    }

    static BatchLoader start(GroupLog log, OffsetsView.Limits limits) {
        BatchLoader loader = new BatchLoader(log, limits);
        Thread.ofPlatform().daemon().name("offsets-view").start(loader::run);
        return loader;
    }

    /** Postpones the end for want of readers; returns false when it has come already. */
    synchronized boolean keepAlive() {
        usedNanos = System.nanoTime();
        return !hasEnded;
    }

    /** Returns the cached batches from a position on, until they have at least {@code bytes}. Missing ones are loaded for later. */
    synchronized List<OffsetsBatch> batches(Position from, int bytes) {
        readPartitions.set(from.partition());
        List<OffsetsBatch> batches = new ArrayList<>();
        Position next = from;
        int size = 0;
        do {
            Optional<OffsetsBatch> batch = find(next);
            if (batch.isEmpty()) {
                request(next);
                break;
            }
            batches.add(batch.get());
            size += batch.get().sizeInBytes();
            next = batch.get().next();
        } while (size < bytes);
        return batches;
    }

    private Optional<OffsetsBatch> find(Position position) {
        return recent.find(position).or(() -> scanned.find(position));
    }

    private void request(Position position) {
        if (isBeforeEnd(position) && missed.size() < MAX_PAGES && missed.add(position)) {
            work.release();
        }
    }

    private boolean isBeforeEnd(Position position) {
        return position.offset() < log.end(position.partition()).offset();
    }

    /** Calls {@code wake} once, when a cache has the position. */
    synchronized Registration whenCached(Position position, Runnable wake) {
        Waiter waiter = new Waiter(position, wake);
        if (find(position).isPresent()) {
            wake.run();
        } else {
            waiters.add(waiter);
            request(position);
        }
        return waiter;
    }

    synchronized void add(TimeSearch search) {
        if (hasEnded || searches.size() >= MAX_TIME_SEARCHES) {
            search.result()
                    .completeExceptionally(new NotAvailableException(
                            "too many searches by time are waiting, or the node is stopping"));
        } else {
            searches.add(search);
            work.release();
        }
    }

    synchronized long sizeInBytes() {
        return recent.sizeInBytes() + scanned.sizeInBytes();
    }

    /** Has the thread end, without waiting for it. */
    synchronized void stop() {
        hasEnded = true;
        work.release();
    }

    private void run() {
        try (GroupLog.Tail tail = log.follow(limits.memoryBytes() / 8, work::release)) {
            while (goesOn()) {
                round(tail);
                if (work.tryAcquire(limits.idleTime().toNanos() / 4, TimeUnit.NANOSECONDS)) {
                    work.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            release();
        }
    }

    private synchronized boolean goesOn() {
        hasEnded |= waiters.isEmpty()
                && searches.isEmpty()
                && System.nanoTime() - usedNanos > limits.idleTime().toNanos();
        return !hasEnded;
    }

    private synchronized void release() {
        hasEnded = true;
        recent.clear();
        scanned.clear();
        takeSearches()
                .forEach(search ->
                        search.result().completeExceptionally(new NotAvailableException("the node is stopping")));
    }

    private void round(GroupLog.Tail tail) throws InterruptedException {
        // The positions are taken before the tail, so that none is scanned for only because its entries were still in
        // the tail.
        List<Position> wanted = takeWanted();
        List<TimeSearch> asked = takeSearches();
        try {
            cache(recent, encode(tail.take()));
            List<Position> uncached = uncached(wanted);
            if (!uncached.isEmpty() || !asked.isEmpty()) {
                scan(uncached, asked);
            }
        } catch (RuntimeException e) {
            asked.forEach(search -> search.result().completeExceptionally(e));
            if (goesOn()) {
                InternalErrors.reportIfUnexpected("reading " + OffsetsTopic.NAME, e);
                LOG.warn(
                        "{} cannot be read at the moment, so its readers are waiting: {}",
                        OffsetsTopic.NAME,
                        Causes.message(e));
                TimeUnit.NANOSECONDS.sleep(PAUSE_AFTER_FAILURE.toNanos());
                work.release();
            }
        }
    }

    private synchronized List<Position> takeWanted() {
        for (Waiter waiter : waiters) {
            if (missed.size() < MAX_PAGES && isBeforeEnd(waiter.position)) {
                missed.add(waiter.position);
            }
        }
        List<Position> wanted = List.copyOf(missed);
        missed.clear();
        return wanted;
    }

    private synchronized List<TimeSearch> takeSearches() {
        List<TimeSearch> taken = List.copyOf(searches);
        searches.clear();
        return taken;
    }

    private synchronized List<Position> uncached(List<Position> positions) {
        return positions.stream().filter(position -> find(position).isEmpty()).toList();
    }

    private synchronized BitSet readPartitions() {
        return (BitSet) readPartitions.clone();
    }

    /** Encodes the entries of the partitions that have readers. The tail may have left entries out, so a batch ends at each gap. */
    private List<OffsetsBatch> encode(List<Entry> entries) {
        BitSet wanted = readPartitions();
        List<List<Entry>> runs = new ArrayList<>();
        Map<Integer, List<Entry>> lastRuns = new HashMap<>();
        for (Entry entry : entries) {
            if (wanted.get(entry.partition())) {
                List<Entry> run = lastRuns.get(entry.partition());
                if (run == null || run.getLast().offset() + 1 != entry.offset()) {
                    run = new ArrayList<>();
                    runs.add(run);
                    lastRuns.put(entry.partition(), run);
                }
                run.add(entry);
            }
        }
        List<OffsetsBatch> batches = new ArrayList<>();
        for (List<Entry> run : runs) {
            batches.addAll(OffsetsBatch.of(
                    new Position(run.getFirst().partition(), run.getFirst().offset()), run));
        }
        return batches;
    }

    private void scan(List<Position> positions, List<TimeSearch> asked) {
        long pageBytes = limits.memoryBytes() / 4 / Math.max(1, positions.size());
        List<EntrySelector> pages = positions.stream()
                .map(from -> new EntrySelector(from, pageBytes))
                .toList();
        Map<Integer, List<Consumer<Entry>>> readers = new HashMap<>();
        pages.forEach(page -> readers.computeIfAbsent(page.from().partition(), any -> new ArrayList<>())
                .add(page));
        asked.forEach(search -> readers.computeIfAbsent(search.partition(), any -> new ArrayList<>())
                .add(search));
        List<GroupLog.End> ends = log.scan(readers::containsKey, entry -> {
            for (Consumer<Entry> reader : readers.getOrDefault(entry.partition(), List.of())) {
                reader.accept(entry);
            }
        });
        asked.forEach(TimeSearch::finish);
        List<OffsetsBatch> batches = new ArrayList<>();
        List<Position> withoutEntries = new ArrayList<>();
        for (EntrySelector page : pages) {
            if (!batches.addAll(page.batches())
                    && page.from().offset() < ends.get(page.from().partition()).offset()) {
                withoutEntries.add(page.from());
            }
        }
        cache(scanned, batches);
        if (!withoutEntries.isEmpty()) {
            throw new IllegalStateException("the group store lacks the last entry after " + withoutEntries);
        }
    }

    /** Adds batches, and wakes their readers. */
    private synchronized void cache(BatchCache cache, List<OffsetsBatch> batches) {
        if (batches.isEmpty()) {
            return;
        }
        batches.forEach(cache::add);
        List<Waiter> served = waiters.stream()
                .filter(waiter -> find(waiter.position).isPresent())
                .toList();
        for (Waiter waiter : served) {
            waiters.remove(waiter);
            waiter.wake.run();
        }
    }

    private final class Waiter implements Registration {

        private final Position position;
        private final Runnable wake;

        Waiter(Position position, Runnable wake) {
            this.position = position;
            this.wake = wake;
        }

        @Override
        public void close() {
            synchronized (BatchLoader.this) {
                waiters.remove(this);
            }
        }
    }
}
