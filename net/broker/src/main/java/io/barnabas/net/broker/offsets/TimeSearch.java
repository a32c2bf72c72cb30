package io.barnabas.net.broker.offsets;

import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.metadata.GroupLog.Entry;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Finds the first entry of a partition at or after a time, in a scan that finds entries in no order. */
final class TimeSearch implements Consumer<Entry> {

    private final int partition;
    private final long timeMs;
    private final CompletableFuture<TimestampOffset> result = new CompletableFuture<>();
    private TimestampOffset found = TimestampOffset.NONE;

    TimeSearch(int partition, long timeMs) {
        this.partition = partition;
        this.timeMs = timeMs;
    }

    int partition() {
        return partition;
    }

    CompletableFuture<TimestampOffset> result() {
        return result;
    }

    @Override
    public void accept(Entry entry) {
        if (entry.timeMs() >= timeMs && (found.offset() < 0 || entry.offset() < found.offset())) {
            found = new TimestampOffset(entry.offset(), entry.timeMs(), OffsetsTopic.LEADER_EPOCH);
        }
    }

    void finish() {
        result.complete(found);
    }
}
