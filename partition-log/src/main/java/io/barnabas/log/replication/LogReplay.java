package io.barnabas.log.replication;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.producer.EvictedProducers;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the state of producers and the aborted transactions from a log's snapshot and batches. It evicts producers as it
 * reads, so a log with any number of them can be opened.
 */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    private final ReplicaLog.Setting setting;
    private final EvictedProducers evicted;
    private final ProducerLedger producers = new ProducerLedger();
    private final ProducerSnapshot.Header snapshot;

    /** Reads the newest undamaged snapshot, if there is one. */
    LogReplay(ReplicaLog.Setting setting, EvictedProducers evicted) throws IOException {
        this.setting = setting;
        this.evicted = evicted;
        this.snapshot = newestSnapshot(setting.files(), setting.directory());
        evicted.reserve(snapshot.evictions());
        if (snapshot.file().isPresent()) {
            ProducerSnapshot.read(setting.files(), snapshot.file().get(), entry -> {
                producers.put(entry);
                evictIfFull(producers);
            });
        }
    }

    /** Returns the header of the newest undamaged snapshot in a log's directory. */
    static ProducerSnapshot.Header newestSnapshot(SegmentFiles files, Path directory) throws IOException {
        for (Path file : ProducerSnapshot.files(files, directory)) {
            try {
                return ProducerSnapshot.read(files, file, entry -> {});
            } catch (IOException e) {
                LOG.warn("{}; more of the log is read instead", e.getMessage());
            }
        }
        return ProducerSnapshot.Header.NONE;
    }

    ProducerSnapshot.Header snapshot() {
        return snapshot;
    }

    /** Restores the aborted transactions of the whole log, whose file is lost. */
    void restoreAborted(SegmentLog segments, AbortedTransactions aborted) throws IOException {
        aborted.truncateTo(0);
        evicted.keepBelow(segments.logEndOffset(), snapshot.evictions());
        scan(new ProducerLedger(), segments, 0, segments.logEndOffset(), aborted);
    }

    /**
     * Returns the producers of the whole log, and restores the aborted transactions that a crash may have taken. Called once,
     * before the log has readers.
     */
    ProducerLedger finish(SegmentLog segments, AbortedTransactions aborted) throws IOException {
        aborted.truncateTo(snapshot.offset());
        recallUncommittedAborts(aborted);
        return readToEnd(segments, aborted);
    }

    /** Returns the producers of a log that is open, and so has all its aborted transactions. Called once. */
    ProducerLedger producers(SegmentLog segments, AbortedTransactions aborted) throws IOException {
        recallUncommittedAborts(aborted);
        return readToEnd(segments, null);
    }

    /** A snapshot has only the open transactions. But a truncation may still remove a marker, and with it the aborted entry. */
    private void recallUncommittedAborts(AbortedTransactions aborted) throws IOException {
        for (AbortedTransaction transaction : aborted.within(snapshot.highWatermark(), snapshot.offset())) {
            if (transaction.lastOffset() < snapshot.offset()) {
                producers.putEnded(transaction.firstOffset(), transaction.lastOffset());
            }
        }
    }

    private ProducerLedger readToEnd(SegmentLog segments, @Nullable AbortedTransactions aborted) throws IOException {
        if (!evicted.keepBelow(segments.logEndOffset(), snapshot.evictions())) {
            LOG.warn(
                    "{} lacks files of evicted producers, so their state is read from the segments; retries of batches below"
                            + " offset {} may not be recognized",
                    setting.directory(),
                    segments.logStartOffset());
            ProducerLedger earlier = new ProducerLedger();
            scan(earlier, segments, 0, snapshot.offset(), null);
            evicted.write(earlier.evict(0));
        }
        evicted.closeGaps();
        scan(producers, segments, snapshot.offset(), segments.logEndOffset(), aborted);
        if (!setting.producers().memory().hasRoomFor(producers.size())) {
            evicted.write(producers.evict(0));
        }
        return producers;
    }

    private void scan(
            ProducerLedger ledger, SegmentLog segments, long from, long to, @Nullable AbortedTransactions aborted)
            throws IOException {
        long nowMs = setting.clockMs().getAsLong();
        segments.scan(from, to, (header, position) -> {
            if (header.isControl()) {
                Optional<AbortedTransaction> ended =
                        end(header, segments.readBatch(header.baseOffset()), ledger, nowMs);
                if (ended.isPresent() && aborted != null) {
                    aborted.add(ended.get(), ledger.firstUnstable(header.nextOffset()));
                }
            } else {
                ledger.record(header, nowMs);
            }
            // The ledger keeps ended transactions until it is told that their markers are committed.
            ledger.stableOffset(ledger == producers ? snapshot.highWatermark() : header.nextOffset());
            evictIfFull(ledger);
        });
    }

    private void evictIfFull(ProducerLedger ledger) throws IOException {
        if (setting.producers().memory().isReplayFull(ledger.evictable())) {
            evicted.write(ledger.evict(0));
        }
    }

    /** Records a transaction marker; returns the transaction that it aborts, if it aborts one that has records here. */
    static Optional<AbortedTransaction> end(
            BatchHeader marker, ByteBuffer bytes, ProducerLedger producers, long nowMs) {
        long start = producers.transactionStart(marker.producerId());
        TransactionMarker.Content content = TransactionMarker.read(bytes);
        producers.recordEnd(marker, content.number(), nowMs);
        return start != ProducerEntry.NONE && content.aborts()
                ? Optional.of(new AbortedTransaction(marker.producerId(), start, marker.lastOffset()))
                : Optional.empty();
    }
}
