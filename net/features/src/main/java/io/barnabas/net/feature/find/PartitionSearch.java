package io.barnabas.net.feature.find;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.net.admin.message.find.Cursor;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Findings.Problem;
import io.barnabas.net.admin.message.find.Findings.Reason;
import io.barnabas.net.admin.message.find.Match;
import io.barnabas.net.common.text.Causes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Searches one partition from its last stable offset back. Key filters name the ranges that may match. A log can only be read
 * forwards, so each range is scanned in windows, the newest first; the matches of a window count once it is finished.
 */
final class PartitionSearch {

    /** Windows have a number of offsets that is adjusted so that they have about this many bytes. */
    private static final long WINDOW_BYTES = 16 << 20;

    private static final long FIRST_WINDOW = 256;
    private static final int GROWTH = 4;

    private final PartitionReplica replica;
    private final FindRequest request;
    private final BatchScanner scanner;
    private final CommittingProducers committing;

    /** A record must have one of these to match; empty when filters are not asked. */
    private final List<SearchTerm> terms;

    /** The last answer of the filters for each term. */
    private final @Nullable OffsetRange[] candidates;

    private final List<Match> found = new ArrayList<>();
    private long foundBytes;
    private boolean isFull;
    private boolean heldBack;
    private long below;
    private long windowOffsets = FIRST_WINDOW;
    private long scannedBytes;
    private long skippedOffsets;
    private @Nullable Problem problem;

    PartitionSearch(
            PartitionReplica replica,
            FindRequest request,
            List<byte[]> keys,
            BatchScanner scanner,
            CommittingProducers committing) {
        this.replica = replica;
        this.request = request;
        this.scanner = scanner;
        this.committing = committing;
        this.terms = request.options().fullScan() ? List.of() : terms(request, keys);
        this.candidates = new OffsetRange[terms.size()];
    }

    private static List<SearchTerm> terms(FindRequest request, List<byte[]> keys) {
        List<SearchTerm> terms = new ArrayList<>();
        keys.forEach(key -> terms.add(new SearchTerm.Key(ByteBuffer.wrap(key))));
        for (Match.Header header : request.headers()) {
            if (terms.isEmpty() && header.value() != null) {
                terms.add(new SearchTerm.Header(header.name(), ByteBuffer.wrap(header.value())));
            }
        }
        return terms;
    }

    /** Searches the records below an offset. */
    Findings run(long position) {
        Offsets offsets = replica.offsets();
        long end = Math.min(position, offsets.highWatermark());
        below = end;
        try {
            long top = stableEnd(offsets.lastStableOffset(), end);
            below = top;
            searchDownTo(firstOffset());
            // Compaction may have removed the latest record meanwhile, because of one that was appended during the
            // search.
            while (position == Cursor.END && found.isEmpty() && replica.compactionLimit() > top) {
                long searched = top;
                top = replica.offsets().lastStableOffset();
                below = top;
                Arrays.fill(candidates, null);
                searchDownTo(searched);
            }
        } catch (SearchStoppedException e) {
            problem = problem == null ? e.problem() : problem;
        }
        return new Findings(
                found,
                List.of(new Findings.Partition(replica.partition(), below, !found.isEmpty(), heldBack, problem)),
                scannedBytes,
                skippedOffsets == 0 ? 0 : (long) (skippedOffsets * bytesPerOffset()),
                List.of());
    }

    /** Returns the offset below which records can be searched, and notes a problem if a committed match is beyond it. */
    private long stableEnd(long stable, long end) throws SearchStoppedException {
        if (stable >= end) {
            return end;
        }
        heldBack = true;
        HeldBackMatches matches = new HeldBackMatches(end);
        try {
            scanner.scan(replica, firstCandidate(stable, end), end, IsolationLevel.READ_UNCOMMITTED, matches);
            if (matches.hasUndecided()) {
                // A commit is acknowledged before its markers are written. If that happened before the search,
                // the producer is still committing, or else its marker is in the log by now.
                Set<Long> committed = committing.ids();
                scanner.scan(replica, end, replica.offsets().highWatermark(), IsolationLevel.READ_UNCOMMITTED, matches);
                committed.forEach(producer -> matches.transactionEnded(producer, false));
            }
        } finally {
            scannedBytes += matches.scannedBytes();
        }
        if (matches.lastCommitted() < 0) {
            return stable;
        }
        scanner.awaitStable(replica, matches.lastCommitted());
        long top = Math.min(end, replica.offsets().lastStableOffset());
        heldBack = top < end;
        if (top <= matches.lastCommitted()) {
            problem = new Problem(
                    Reason.OPEN_TRANSACTION,
                    "an open transaction at offset " + top + " holds back a committed match at offset "
                            + matches.lastCommitted());
        }
        return top;
    }

    /** Returns the lowest offset of a range that the filters do not rule out; its end when they rule out all. */
    private long firstCandidate(long from, long to) throws SearchStoppedException {
        long first = terms.isEmpty() ? from : to;
        for (SearchTerm term : terms) {
            for (long at = to; at > from; ) {
                scanner.requireTime();
                OffsetRange range = replica.lastCandidates(term, from, at);
                first = range.isEmpty() ? first : Math.min(first, range.from());
                at = range.from();
            }
        }
        return first;
    }

    private void searchDownTo(long first) throws SearchStoppedException {
        while (!isFull && below > start(first)) {
            scanner.requireTime();
            searchNextRange(start(first));
        }
        below = below > start(first) ? below : 0;
    }

    /** The log start offset is read each time, since retention moves it, and so does reading the manifest. */
    private long start(long first) {
        return Math.max(first, replica.offsets().logStartOffset());
    }

    /** Returns the offset below which no record is new enough. */
    private long firstOffset() throws SearchStoppedException {
        if (request.sinceMs() <= 0) {
            return 0;
        }
        try {
            long first = scanner.await(replica.offsetFor(
                            new OffsetQuery.AtOrAfter(request.sinceMs()), IsolationLevel.READ_COMMITTED))
                    .offset();
            return first < 0 ? below : first;
        } catch (ExecutionException e) {
            throw new SearchStoppedException(
                    replica.remoteStatus().isPresent() ? Reason.REMOTE_STORAGE : Reason.UNREADABLE,
                    "cannot find the offset for the given time: " + Causes.message(e));
        }
    }

    private void searchNextRange(long start) throws SearchStoppedException {
        if (start >= below) {
            return;
        }
        OffsetRange range = nextRange(start);
        long top = Math.min(range.to(), below);
        skippedOffsets += below - top;
        below = top;
        while (!isFull && below > range.from()) {
            scanWindow(Math.max(range.from(), below - windowOffsets));
        }
    }

    /** Returns the newest range that may have any of the terms. */
    private OffsetRange nextRange(long start) throws SearchStoppedException {
        OffsetRange newest = null;
        for (int i = 0; i < candidates.length; i++) {
            OffsetRange range = candidates[i];
            if (range == null || range.from() >= below) {
                scanner.requireTime();
                range = replica.lastCandidates(terms.get(i), start, below);
                candidates[i] = range;
            }
            newest = newest == null || range.to() > newest.to() ? range : newest;
        }
        return newest == null ? new OffsetRange(start, below) : newest;
    }

    private void scanWindow(long from) throws SearchStoppedException {
        Window window = new Window();
        long before = scannedBytes;
        scanner.scan(replica, from, below, IsolationLevel.READ_COMMITTED, window);
        if (scannedBytes - before > GROWTH * WINDOW_BYTES) {
            windowOffsets = Math.max(1, windowOffsets / GROWTH);
        } else if (scannedBytes - before < WINDOW_BYTES / 2 && below - from == windowOffsets) {
            windowOffsets *= GROWTH;
        }
        found.addAll(window.matches.reversed());
        foundBytes += window.bytes;
        isFull = window.lastDropped >= 0
                || found.size() >= request.options().limit()
                || foundBytes >= Findings.MAX_BYTES;
        below = Math.max(from, window.lastDropped + 1);
        // Damage below the records of a full answer does not concern that answer.
        if (problem == null && window.lastUnreadable >= (isFull ? lastFound() : 0)) {
            problem = new Problem(
                    Reason.UNREADABLE,
                    "the batch at offset " + window.lastUnreadable + " cannot be read: " + window.unreadableReason);
        } else if (isFull && window.lastUnreadable >= 0) {
            below = lastFound();
        }
    }

    private long lastFound() {
        return found.isEmpty() ? below : found.getLast().offset();
    }

    /** Filters do not know the bytes that they rule out, so these are estimated from the average of the partition. */
    private double bytesPerOffset() {
        Offsets offsets = replica.offsets();
        double bytes = replica.remoteStatus()
                .map(remote -> remote.bytes() + remote.pendingBytes())
                .orElseGet(() -> replica.status().sizeInBytes());
        return bytes / Math.max(1, offsets.logEndOffset() - offsets.logStartOffset());
    }

    /** Keeps the newest matches of a window, as many as the answer still has room for. */
    private final class Window implements BatchScanner.Sink {

        private final Deque<Match> matches = new ArrayDeque<>();
        private long bytes;
        private long lastDropped = -1;
        private long lastUnreadable = -1;
        private String unreadableReason = "";

        @Override
        public void scanned(int count) {
            scannedBytes += count;
        }

        @Override
        public void matched(Match match, BatchHeader batch) {
            matches.add(match);
            bytes += match.size();
            for (int count = found.size() + matches.size();
                    count > 1
                            && !matches.isEmpty()
                            && (count > request.options().limit() || foundBytes + bytes > Findings.MAX_BYTES);
                    count--) {
                Match oldest = matches.remove();
                bytes -= oldest.size();
                lastDropped = oldest.offset();
            }
        }

        @Override
        public void unreadable(long offset, String reason) {
            lastUnreadable = offset;
            unreadableReason = reason;
        }
    }
}
