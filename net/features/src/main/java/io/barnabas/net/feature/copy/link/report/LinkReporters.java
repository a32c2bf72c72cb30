package io.barnabas.net.feature.copy.link.report;

import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** The services of this node that report on links. Each gets the name of a link, and must not block. */
public final class LinkReporters {

    private volatile Function<String, List<PartitionReport>> partitions = _ -> List.of();
    private volatile Function<String, CatchUp.Trend> catchUps = _ -> CatchUp.Trend.NONE;
    private final List<Function<String, Optional<SyncReport>>> syncs = new CopyOnWriteArrayList<>();

    public void reportPartitionsWith(
            Function<String, List<PartitionReport>> reporter, Function<String, CatchUp.Trend> trends) {
        partitions = reporter;
        catchUps = trends;
    }

    /** Adds a service of the quorum's leader. At most one of them works for a link, depending on its state. */
    public void reportSyncWith(Function<String, Optional<SyncReport>> reporter) {
        syncs.add(reporter);
    }

    /** Returns the partitions of a link that this node fetches. */
    public List<PartitionReport> partitions(String link) {
        return partitions.apply(link);
    }

    /** Returns the trend of the records that this node has yet to fetch for lagging partitions. */
    public CatchUp.Trend catchUp(String link) {
        return catchUps.apply(link);
    }

    /** Returns the report on all but records; empty unless this node synchronizes or reverses the link. */
    public Optional<SyncReport> sync(String link) {
        return syncs.stream().flatMap(reporter -> reporter.apply(link).stream()).findFirst();
    }
}
