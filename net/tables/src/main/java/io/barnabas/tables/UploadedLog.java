package io.barnabas.tables;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.DamagedObjectException;
import io.barnabas.log.tier.RemoteBatches;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.AbortedLookup;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.TableState.Mark;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The committed records of one partition in the remote storage, as one manifest lists them. It includes expired segments. */
final class UploadedLog {
    private static final int ATTEMPTS = 5;

    private final StoredPartition stored;
    private final Manifest manifest;
    private final boolean hasLostPages;
    private final RemoteBatches batches;

    /** The relation between a table's position and the log. */
    enum Agreement {
        /** The log has the records that were converted, or has forgotten them. */
        SAME,
        /** The log ends before the position. It may be uploaded again. */
        SHORTER,
        DIFFERENT
    }

    interface Records {
        /** Takes a record. After an exception, the cursor stands at it. */
        void accept(LogRecord record) throws IOException;
    }

    UploadedLog(StoredPartition stored) throws IOException {
        StoredPartition.Current current =
                stored.manifest().orElseThrow(() -> new IOException("its manifest is missing from the remote storage"));
        this.stored = stored;
        this.manifest = current.manifest();
        this.hasLostPages = !current.lost().isEmpty();
        this.batches = new RemoteBatches(stored, manifest);
    }

    /** Begins the first download of a later {@link #read} from an offset. */
    void preload(long offset) {
        batches.seek(offset);
        batches.preload();
    }

    Manifest manifest() {
        return manifest;
    }

    /** @param isCompacted whether compaction may change a batch at any time, so that only its leader epoch identifies it */
    Agreement compareWith(Position position, boolean isCompacted) throws IOException {
        Mark last = position.last();
        if (last != null
                && last.epoch() != null
                && manifest.epochOf(last.offset()) > last.epoch()
                && last.offset() < manifest.endOffset()
                && (isCompacted || manifest.cleanedTo() > 0)) {
            return Agreement.DIFFERENT;
        }
        Optional<RemoteSegment> segment = Optional.ofNullable(last)
                .filter(mark -> !isCompacted && mark.offset() >= manifest.cleanedTo())
                .flatMap(mark -> manifest.segmentAt(mark.offset()))
                .filter(found -> !found.isPlaceholder());
        // No name is used for two contents, so only a segment that was uploaded again is downloaded.
        if (last != null
                && segment.isPresent()
                && !segment.get().name().toString().equals(last.segment())) {
            batches.seek(last.offset());
            Optional<ByteBuffer> found = download(segment.get(), 0);
            if (found.isPresent()
                    && (!found.get().hasRemaining()
                            || BatchHeader.parse(found.get(), 0).crc() != last.crc())) {
                return Agreement.DIFFERENT;
            }
        }
        return manifest.endOffset() < position.nextOffset() ? Agreement.SHORTER : Agreement.SAME;
    }

    /**
     * Reads from a cursor up to an offset, and moves it.
     *
     * @param goesOn is asked before each record, and never returns true after false
     * @throws IOException also at records that are missing, but that the log may get back
     */
    void read(Cursor cursor, long end, Records records, BooleanSupplier goesOn) throws IOException {
        // A segment may be cut within a batch, which is then read from the next one.
        long seek = cursor.next();
        while (cursor.next() < end && goesOn.getAsBoolean()) {
            seek = Math.max(seek, cursor.next());
            RemoteSegment segment = manifest.segmentAt(seek).orElse(null);
            if (segment == null) {
                skipHole(cursor, seek, end);
            } else if (segment.isPlaceholder()) {
                cursor.skipTo(Math.min(segment.toOffset(), end), "given up by a recovery");
            } else {
                batches.seek(seek);
                Optional<ByteBuffer> chunk = download(segment, end);
                if (chunk.isEmpty()) {
                    cursor.skipTo(Math.min(segment.toOffset(), end), "expired, and missing or damaged");
                } else if (chunk.get().hasRemaining()) {
                    readChunk(chunk.get(), new AbortedLookup(batches.aborted()), segment, cursor, end, records, goesOn);
                } else if (segment.toOffset() == segment.name().nextOffset()) {
                    cursor.noteHole();
                    cursor.advanceTo(Math.min(segment.toOffset(), end));
                } else {
                    seek = segment.toOffset();
                }
            }
        }
    }

    /** As {@link #read}, for a long time, during which the leader replaces segments. */
    static void readAll(StoredPartition stored, Cursor cursor, long end, Records records) throws IOException {
        for (int failures = 0; cursor.next() < end; ) {
            long before = cursor.next();
            try {
                new UploadedLog(stored).read(cursor, end, records, () -> true);
            } catch (IOException e) {
                failures = cursor.next() > before ? 1 : failures + 1;
                if (failures == ATTEMPTS) {
                    throw new IOException(stored.directory() + " cannot be read: " + e.getMessage(), e);
                }
            }
        }
    }

    private void skipHole(Cursor cursor, long seek, long end) throws IOException {
        List<RemoteSegment> later = manifest.from(seek);
        long to = Math.min(end, later.isEmpty() ? end : later.getFirst().fromOffset());
        if (seek >= manifest.startOffset() || hasLostPages) {
            throw new IOException("the remote storage lacks the offsets from " + cursor.next() + " to " + (to - 1)
                    + "; the table waits until they are repaired or trimmed");
        }
        cursor.skipTo(Math.min(to, manifest.startOffset()), "expired before the conversion");
    }

    /** Returns the next batches of a segment; empty if they are lost for good, because nothing repairs an expired segment. */
    private Optional<ByteBuffer> download(RemoteSegment segment, long aheadTo) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return Optional.of(batches.next(segment.toOffset(), aheadTo));
            } catch (IOException e) {
                boolean isLost = e instanceof DamagedObjectException || Causes.root(e) instanceof NoSuchFileException;
                if (!isLost || segment.toOffset() > manifest.startOffset()) {
                    throw e;
                }
                // A transfer may have damaged it, or the directory may not be mounted.
                ObjectStore.requireMarker(stored.store());
                if (attempt == 3) {
                    return Optional.empty();
                }
            }
        }
    }

    private static void readChunk(
            ByteBuffer chunk,
            AbortedLookup aborted,
            RemoteSegment segment,
            Cursor cursor,
            long end,
            Records records,
            BooleanSupplier goesOn)
            throws IOException {
        String name = segment.name().toString();
        for (int at = 0; at < chunk.limit() && cursor.next() < end && goesOn.getAsBoolean(); ) {
            BatchHeader header = BatchHeader.parse(chunk, at);
            long before = cursor.next();
            long to = Math.min(header.nextOffset(), end);
            if (header.baseOffset() > before || header.recordCount() < header.nextOffset() - header.baseOffset()) {
                cursor.noteHole();
            }
            try {
                boolean hasRows = !header.isControl() && aborted.of(header).isEmpty();
                Records wanted = record -> {
                    if (record.offset() >= cursor.next() && record.offset() < to) {
                        records.accept(record);
                        cursor.advanceTo(record.offset() + 1);
                    }
                };
                ByteBuffer batch = chunk.slice(at, header.sizeInBytes());
                if (hasRows
                        && !BatchRecords.read(
                                batch, header, before, segment.name().uploadedMs(), wanted, goesOn)) {
                    return;
                }
                cursor.advanceTo(to);
            } catch (UnreadableRecordsException e) {
                cursor.skipTo(to, e.isOverLimit() ? "the batch is too large to unpack" : "the batch is malformed");
            } finally {
                if (cursor.next() > Math.max(before, header.baseOffset())) {
                    cursor.mark(name, header.crc(), header.partitionLeaderEpoch());
                }
            }
            at += header.sizeInBytes();
        }
    }
}
