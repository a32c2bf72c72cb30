package io.barnabas.log.tier;

import io.barnabas.log.TrimOutcome;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.segment.Compactable;
import io.barnabas.log.segment.LogSalvage;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.SweepRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The batches without records that a {@link LogSalvage} has put in place of a log's first segments. They show that these offsets
 * were still on the disk, so the store need not have them. A {@link LogRepair} removes them in two steps, each of which can be
 * repeated.
 *
 * <pre>
 *   store:  | objects, or holes        |
 *   gap:             |  dropUploaded   |  uploadRest  |  remaining records
 * </pre>
 */
record LeadingGap(StoredPartition stored, LocalLog local, ManifestWriter writer, LogUploader uploader) {
    private static final Logger LOG = LoggerFactory.getLogger(LeadingGap.class);

    /** Removes the offsets that are known to have been uploaded, so that the gap never replaces a missing or damaged object. */
    void dropUploaded() throws IOException {
        long end = endOffset();
        if (end > local.offsets().localStartOffset()) {
            Manifest manifest = writer.verified();
            long uploadedEnd = SweepRule.uploadedEnd(
                    manifest,
                    stored.objectsBesideManifest(manifest, 0).segments().others());
            trimTo(Math.min(end, uploadedEnd));
        }
    }

    /** Replaces the other offsets by a placeholder in the store, which readers skip. They would wait at a hole. */
    void uploadRest() throws IOException {
        long end = endOffset();
        long uploadedEnd = writer.claimed().endOffset();
        if (uploadedEnd < end) {
            uploader.uploadGapTo(end);
            LOG.warn(
                    "{}: readers skip {}, which neither the disk nor the remote storage has",
                    local.name(),
                    new OffsetRange(uploadedEnd, end));
        }
        trimTo(end);
    }

    /** Returns the local start offset if the log does not begin with such batches. */
    private long endOffset() throws IOException {
        long end = local.offsets().localStartOffset();
        long logEnd = local.offsets().logEndOffset();
        Compactable.Reader reader = local.segments().reader();
        while (end < logEnd) {
            reader.seek(end);
            ByteBuffer batches = reader.next(logEnd);
            if (!batches.hasRemaining()) {
                break;
            }
            BatchHeader first = BatchHeader.parse(batches, batches.position());
            if (first.baseOffset() > end || !LogSalvage.isLeadingGap(first)) {
                break;
            }
            end = first.nextOffset();
        }
        return end;
    }

    private void trimTo(long offset) throws IOException {
        if (offset > local.offsets().localStartOffset()) {
            TrimOutcome outcome = local.trimTo(offset).join();
            if (!(outcome instanceof TrimOutcome.Trimmed)) {
                throw new IOException("the local log cannot be trimmed to offset " + offset + ": " + outcome);
            }
        }
    }
}
