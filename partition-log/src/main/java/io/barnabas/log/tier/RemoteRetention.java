package io.barnabas.log.tier;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.TieredRetention;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the log start by retention. A record without a timestamp ages from its upload, and no manifest says which segments have
 * such records. So a segment whose timestamps have expired before its upload time, as in a backfill, is read before it is
 * deleted. For one thread at a time.
 */
final class RemoteRetention {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteRetention.class);

    /** A segment is not read if its upload time expires within this part of the retention time, as that of most segments does. */
    private static final int WAIT_DIVISOR = 100;

    private final StoredPartition stored;
    /** The segment at which the last search has stopped. It stays until its upload time expires. */
    private @Nullable SegmentName kept;

    /** @param isComplete false if the time of one step has not sufficed to read the segments */
    record Start(long offset, boolean isComplete) {}

    RemoteRetention(StoredPartition stored) {
        this.stored = stored;
    }

    /** See {@link TieredRetention#logStart}. */
    Start logStart(RetentionRule rule, Manifest manifest, List<SegmentFacts> pending, long highWatermark, long nowMs) {
        long bySize =
                TieredRetention.logStart(new RetentionRule(-1, rule.bytes()), manifest, pending, highWatermark, nowMs);
        long wanted = TieredRetention.logStart(rule, manifest, pending, highWatermark, nowMs);
        long deadlineNs = System.nanoTime() + LogUploader.STEP_NS;
        long start = bySize;
        for (RemoteSegment segment : manifest.between(bySize, wanted)) {
            if (segment.isPlaceholder()) {
                continue;
            }
            long leftMs = segment.name().uploadedMs() - (nowMs - rule.ms());
            if (leftMs >= 0) {
                if (start > bySize && System.nanoTime() - deadlineNs > 0) {
                    return new Start(start, false);
                } else if (leftMs <= rule.ms() / WAIT_DIVISOR || mayHaveUntimed(manifest, segment)) {
                    return new Start(start, true);
                }
            }
            start = segment.toOffset();
        }
        return new Start(wanted, true);
    }

    private boolean mayHaveUntimed(Manifest manifest, RemoteSegment segment) {
        try {
            if (!segment.name().equals(kept) && !hasUntimed(manifest, segment)) {
                return false;
            }
            kept = segment.name();
        } catch (IOException e) {
            LOG.warn(
                    "retention keeps {}{}, which cannot be read: {}",
                    stored.directory(),
                    segment.name(),
                    e.getMessage());
        }
        return true;
    }

    private boolean hasUntimed(Manifest manifest, RemoteSegment segment) throws IOException {
        RemoteBatches batches = new RemoteBatches(stored, manifest);
        batches.seek(segment.fromOffset());
        for (ByteBuffer chunk = batches.next(segment.toOffset(), segment.toOffset());
                chunk.hasRemaining();
                chunk = batches.next(segment.toOffset(), segment.toOffset())) {
            for (int position = 0; position < chunk.limit(); ) {
                BatchHeader header = BatchHeader.parse(chunk, position);
                if (header.lacksTimestamp()) {
                    return true;
                }
                position += header.sizeInBytes();
            }
        }
        return false;
    }
}
