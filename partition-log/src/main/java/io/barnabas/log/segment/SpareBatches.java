package io.barnabas.log.segment;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Second copies of a log's batches, as the journal has them. After a power cut, a segment can lack batches in its middle, since the
 * kernel writes pages in any order.
 */
@FunctionalInterface
public interface SpareBatches {

    SpareBatches NONE = (_, _) -> List.of();

    /** Returns, in their order, at least the batches with offsets from {@code from} to below {@code to}. */
    List<Pending> around(long from, long to) throws IOException;

    /** Returns the batches that fit between two offsets, and between the leader epochs of the batches before and after them. */
    default List<Pending> forGap(long from, long to, int minEpoch, int maxEpoch) throws IOException {
        List<Pending> fitting = new ArrayList<>();
        long next = from;
        int epoch = minEpoch;
        for (Pending batch : around(from, to)) {
            BatchHeader header = batch.header();
            if (header.baseOffset() >= next
                    && header.nextOffset() <= to
                    && header.partitionLeaderEpoch() >= epoch
                    && header.partitionLeaderEpoch() <= maxEpoch) {
                fitting.add(batch);
                next = header.nextOffset();
                epoch = header.partitionLeaderEpoch();
            }
        }
        return fitting;
    }
}
