package io.barnabas.log.replication;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReplicaStatus.FilterStatus;
import io.barnabas.log.filter.TermHash;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.segment.LogFilters;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.util.Optional;

/** The key filters of a replica: whether it has any, their upkeep, and the search in both parts of a tiered log. */
record ReplicaFilters(LocalReplica replica, ReplicaEnvironment environment) {

    /** Whether the topic asks for filters. */
    boolean isEnabled() {
        return replica.config().segments().keyFilters();
    }

    /** See {@link PartitionReplica#lastCandidates}. */
    OffsetRange lastCandidates(SearchTerm term, OffsetRange within) {
        Optional<SegmentLog> segments = replica.segments();
        if (!isEnabled() || segments.isEmpty()) {
            return within;
        }
        long hash = TermHash.of(term);
        long localStart = replica.localOffsets().localStartOffset();
        return within.to() > localStart
                ? segments.get().filters().lastCandidates(hash, within.between(localStart, within.to()))
                : replica.remote().lastCandidates(hash, within);
    }

    /** Builds one filter, or deletes all if the topic has none any more. Returns whether it built one. */
    boolean update() throws IOException {
        ReplicaDriver running = replica.running();
        // Until the metadata has told of the partition, its settings are the node's defaults and not the topic's.
        if (running == null || replica.preference().isEmpty()) {
            return false;
        }
        LogFilters filters = running.log().segments().filters();
        if (!isEnabled()) {
            filters.clear();
            return false;
        } else if (running.space().volume().stage().isFull()) {
            return false;
        }
        long written = filters.buildNext(replica.highWatermark(), LogFilters.BLOCK_BYTES, environment.decompression());
        running.space().volume().take(written);
        return written > 0;
    }

    Optional<FilterStatus> status() {
        return isEnabled() ? replica.segments().map(open -> open.filters().status()) : Optional.empty();
    }
}
