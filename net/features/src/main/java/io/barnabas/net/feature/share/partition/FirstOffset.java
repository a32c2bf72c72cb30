package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.GroupConfigs;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds the offset at which a share group without stored progress begins, by its {@code share.auto.offset.reset}. */
final class FirstOffset {

    private FirstOffset() {}

    static CompletableFuture<Long> of(ReplicaAccess broker, PartitionReplica replica, String group) {
        ShareSettings settings = ShareSettings.of(broker, group);
        OffsetQuery query = switch (settings.reset()) {
            case "earliest" -> new OffsetQuery.Earliest();
            case "latest" -> new OffsetQuery.Latest();
            default ->
                new OffsetQuery.AtOrAfter(broker.nowMs()
                        - TimeUnit.MILLISECONDS.convert(
                                Duration.parse(settings.reset().substring(GroupConfigs.BY_DURATION.length()))));
        };
        long committed = replica.offsets().highWatermark();
        if (!(query instanceof OffsetQuery.Earliest)
                && !replica.knowsHighWatermark()
                && replica.leadership().local()) {
            // The start offset is stored for good, so it waits for the high watermark.
            CompletableFuture<Void> moved = new CompletableFuture<>();
            replica.whenAbove(committed, () -> moved.complete(null));
            return moved.thenComposeAsync(_ -> of(broker, replica, group));
        }
        // Read before the search, which does not see the records that arrive meanwhile.
        long searchedTo = replica.offsets().highWatermark();
        return replica.offsetFor(query).thenApply(found -> found.offset() >= 0 ? found.offset() : searchedTo);
    }
}
