package io.barnabas.log.upkeep;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.DigestPage;
import io.barnabas.log.rules.DigestPage.Detail;
import io.barnabas.log.rules.DigestPage.Fingerprint;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.BatchReader;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one {@link DigestPage} from a log, which may be written, compacted and trimmed meanwhile. */
public final class DigestReader {
    private static final int MAX_RECORDS = 16_384;
    private static final int PIECE_BYTES = 128 << 10;
    private static final int PREVIEW_BYTES = 100;

    private final SegmentLog segments;
    private final AbortedTransactions aborted;
    private final DecompressionBudget decompression;
    private final DigestPage.Query query;
    private final MessageDigest sha = sha256();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
    private final List<Fingerprint> records = new ArrayList<>();
    private DigestPage.@Nullable Preview preview;
    private long nextOffset;
    private long bytesRead;

    public DigestReader(
            SegmentLog segments,
            AbortedTransactions aborted,
            DecompressionBudget decompression,
            DigestPage.Query query) {
        this.segments = segments;
        this.aborted = aborted;
        this.decompression = decompression;
        this.query = query;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /**
     * Reads batches until the range ends or the page is full.
     *
     * @param stableOffset the offset below which the segments have only decided transactions
     * @param maxBytes the page is full when so many bytes were read
     */
    public void read(long stableOffset, int maxBytes) throws IOException {
        nextOffset = query.fromOffset();
        if (nextOffset >= query.toOffset()) {
            return;
        }
        if (stableOffset < query.toOffset()) {
            throw new IOException("its last stable offset has gone back to " + stableOffset);
        }
        BatchReader reader = new BatchReader(segments, Math.clamp(maxBytes, BatchHeader.SIZE, PIECE_BYTES));
        while (wantsMore() && bytesRead < maxBytes) {
            reader.seek(nextOffset);
            try {
                readPiece(reader.next(stableOffset));
            } catch (IllegalArgumentException e) {
                if (nextOffset >= segments.logStartOffset()) {
                    throw e;
                }
                nextOffset = segments.logStartOffset();
            }
        }
    }

    /** Returns what was read, with a state that was taken afterwards. */
    public DigestPage page(DigestPage.State state) {
        return new DigestPage(
                state,
                Math.min(nextOffset, query.toOffset()),
                records.stream().mapToLong(Fingerprint::content).sum(),
                DigestPage.pack(query.detail() == Detail.FINGERPRINTS ? records : List.of()),
                preview);
    }

    public long bytesRead() {
        return bytesRead;
    }

    private boolean wantsMore() {
        return nextOffset < query.toOffset() && records.size() < MAX_RECORDS;
    }

    private void readPiece(ByteBuffer piece) throws IOException {
        bytesRead += piece.limit();
        if (!piece.hasRemaining()) {
            nextOffset = query.toOffset();
        }
        for (int at = 0; at < piece.limit() && wantsMore(); ) {
            BatchHeader header = BatchHeader.parse(piece, at);
            nextOffset = header.isControl() || header.recordCount() == 0
                    ? header.nextOffset()
                    : readBatch(piece.slice(at, header.sizeInBytes()), header);
            at += header.sizeInBytes();
        }
    }

    /** Returns the offset up to which the batch was read. */
    private long readBatch(ByteBuffer batch, BatchHeader header) throws IOException {
        boolean isAborted = header.isTransactional()
                && aborted.reachesTo(header.baseOffset())
                && aborted.within(header.baseOffset(), header.nextOffset()).stream()
                        .anyMatch(transaction -> transaction.producerId() == header.producerId());
        try {
            return decompression.read(batch, header, record -> {
                while (record.next()) {
                    if (record.offset() >= query.toOffset() || records.size() == MAX_RECORDS) {
                        return record.offset();
                    } else if (record.offset() >= nextOffset) {
                        add(record, isAborted);
                    }
                }
                return header.nextOffset();
            });
        } catch (UnreadableRecordsException e) {
            throw new IOException(
                    "its batch at offset " + header.baseOffset() + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void add(RecordStream record, boolean isAborted) throws UnreadableRecordsException {
        if (isAborted) {
            records.add(new Fingerprint(record.offset(), Fingerprint.NONE, Fingerprint.NONE, false));
        } else if (query.detail() != Detail.PREVIEW) {
            records.add(fingerprint(record));
        } else if (preview == null) {
            ByteBuffer key = ByteBuffer.allocate(PREVIEW_BYTES);
            ByteBuffer value = ByteBuffer.allocate(PREVIEW_BYTES);
            preview = new DigestPage.Preview(
                    record.key(into(key)) < 0 ? null : key.flip(), record.value(into(value)) < 0 ? null : value.flip());
        }
    }

    private static Pieces into(ByteBuffer prefix) {
        return (bytes, from, length) -> prefix.put(bytes, from, Math.min(length, prefix.remaining()));
    }

    /** Each field is followed by its length, so that bytes cannot move between fields unnoticed. */
    private Fingerprint fingerprint(RecordStream record) throws UnreadableRecordsException {
        long key = record.key(sha::update) < 0 ? Fingerprint.NONE : finishHash();
        hash(key);
        hash(record.offset());
        hash(record.timestamp());
        hash(record.value(sha::update));
        for (int left = record.headers(); left > 0; left--) {
            hash(record.headerKey(sha::update));
            hash(record.headerValue(sha::update));
        }
        return new Fingerprint(record.offset(), key, finishHash(), record.hasValue());
    }

    private void hash(long value) {
        sha.update(number.putLong(0, value).array());
    }

    /** Returns a positive number. */
    private long finishHash() {
        return Math.max(1, ByteBuffer.wrap(sha.digest()).getLong() >>> 1);
    }
}
