package io.barnabas.log.tier;

import io.barnabas.log.filter.KeyFilter;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.tier.RemoteReader.Attempt;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One step of a search by key or header in the remote segments of a partition. It downloads a segment's index, and one shard of
 * each of its filters; those of the next older segments are downloaded meanwhile.
 *
 * @param hash the hash of the term
 */
record RemoteFilterSearch(RemoteReader reader, Manifest manifest, long hash) {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteFilterSearch.class);
    private static final int SEGMENTS_AHEAD = 8;

    /** Returns the newest offsets that may have the term; those whose filter cannot be read by the deadline are among them. */
    OffsetRange lastCandidates(OffsetRange within, long deadlineNs) {
        Optional<RemoteSegment> holder = manifest.segmentAt(within.to() - 1);
        if (holder.isEmpty()) {
            return within;
        }
        RemoteSegment segment = holder.get();
        OffsetRange part = within.between(segment.fromOffset(), within.to());
        if (segment.filterBytes() == 0) {
            return part;
        }
        readAhead(segment, within.from());
        try {
            return search(segment, part, deadlineNs);
        } catch (IOException e) {
            LOG.debug("{} is searched without its key filters", segment.name(), e);
            return part;
        }
    }

    private OffsetRange search(RemoteSegment segment, OffsetRange within, long deadlineNs) throws IOException {
        RemoteIndex index = RemoteSeek.await(() -> reader.index(segment, false), deadlineNs);
        for (int i = index.filters().size() - 1; i >= 0; i--) {
            KeyFilter filter = index.filters().get(i);
            if (filter.fromOffset() >= within.to()) {
                continue;
            } else if (filter.toOffset() < within.to()) {
                return within.between(filter.toOffset(), within.to());
            }
            int number = i;
            byte[] shard = RemoteSeek.await(() -> shard(segment, index, number, false), deadlineNs);
            OffsetRange candidates = filter.lastCandidates(hash, shard, within);
            if (candidates.isEmpty() && candidates.from() == within.from()) {
                reader.usedUp(segment);
            }
            return candidates;
        }
        return within;
    }

    private Attempt<byte[]> shard(RemoteSegment segment, RemoteIndex index, int filter, boolean isAhead) {
        KeyFilter.Shard shard = index.filters().get(filter).shardOf(hash);
        long before = index.filters().stream()
                .limit(filter)
                .mapToLong(KeyFilter::sizeInBytes)
                .sum();
        return reader.shard(segment, segment.recordBytes() + before + shard.position(), shard.sizeInBytes(), isAhead);
    }

    private void readAhead(RemoteSegment newest, long fromOffset) {
        Optional<RemoteSegment> next = Optional.of(newest);
        for (int left = SEGMENTS_AHEAD;
                left > 0 && next.isPresent() && next.get().toOffset() > fromOffset;
                left--) {
            RemoteSegment segment = next.get();
            if (segment.filterBytes() > 0
                    && reader.index(segment, true) instanceof Attempt.Ready<RemoteIndex>(RemoteIndex index)) {
                for (int i = 0; i < index.filters().size(); i++) {
                    shard(segment, index, i, true);
                }
            }
            next = manifest.segmentAt(segment.fromOffset() - 1);
        }
    }
}
