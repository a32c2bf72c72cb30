package io.barnabas.net.link.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The services of this node that report on links. Each gets the name of a link, and must not block. */
public final class LinkReporters {

    private volatile Function<String, List<PartitionReport>> partitions = _ -> List.of();
    private volatile Function<String, Optional<SyncReport>> sync = _ -> Optional.empty();

    public void reportPartitionsWith(Function<String, List<PartitionReport>> reporter) {
        partitions = reporter;
    }

    public void reportSyncWith(Function<String, Optional<SyncReport>> reporter) {
        sync = reporter;
    }

    /** Returns the partitions of a link that this node fetches. */
    public List<PartitionReport> partitions(String link) {
        return partitions.apply(link);
    }

    /** Returns the synchronizer's report; empty unless this node synchronizes the link. */
    public Optional<SyncReport> sync(String link) {
        return sync.apply(link);
    }
}
