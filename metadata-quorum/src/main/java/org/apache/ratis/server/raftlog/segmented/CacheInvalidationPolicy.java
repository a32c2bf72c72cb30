package org.apache.ratis.server.raftlog.segmented;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache.LogSegmentList;
import org.apache.ratis.util.AutoCloseableLock;

/**
 * Chooses the segments that leave the heap when the log's cache is full. Stands in for Ratis' interface of this name, whose
 * policy spares a segment for each follower that is behind, so that the cache has no bound. A reader of our {@link LogSegment}
 * needs no cached segment.
 */
public interface CacheInvalidationPolicy {

    /**
     * Returns the closed segments to evict.
     *
     * @param safeEvictIndex the index up to which the files of closed segments are complete
     */
    List<LogSegment> evict(
            long[] followerNextIndices,
            long safeEvictIndex,
            long lastAppliedIndex,
            LogSegmentList segments,
            int maxCachedSegments);

    /** Evicts all segments that are on the disk, except the newest, which the followers are about to read. */
    class CacheInvalidationPolicyDefault implements CacheInvalidationPolicy {

        @Override
        public List<LogSegment> evict(
                long[] followerNextIndices,
                long safeEvictIndex,
                long lastAppliedIndex,
                LogSegmentList segments,
                int maxCachedSegments) {
            List<LogSegment> evicted = new ArrayList<>();
            try (AutoCloseableLock _ = segments.readLock()) {
                for (int i = 0; i < segments.size() - 1; i++) {
                    LogSegment segment = segments.get(i);
                    if (segment.hasCache() && segment.getEndIndex() <= safeEvictIndex) {
                        evicted.add(segment);
                    }
                }
            }
            return evicted;
        }
    }
}
