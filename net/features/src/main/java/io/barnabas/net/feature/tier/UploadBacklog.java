package io.barnabas.net.feature.tier;

import io.barnabas.log.RemoteStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.tasks.Task;
import java.time.Duration;

/** Watches the bytes that wait in those partitions of this node whose uploads are late. */
final class UploadBacklog {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final PartitionHost host;
    private final CatchUp catchUp = new CatchUp();
    private volatile CatchUp.Trend trend = CatchUp.Trend.NONE;

    UploadBacklog(PartitionHost host) {
        this.host = host;
    }

    Task task() {
        return new Task("estimating when the uploads catch up", INTERVAL, this::observe).delayed();
    }

    CatchUp.Trend trend() {
        return trend;
    }

    private void observe() {
        long bytes = host.replicas().stream()
                .flatMap(replica -> replica.remoteStatus().stream())
                .filter(status -> status.cause() == RemoteStatus.Cause.SLOW_UPLOADS)
                .mapToLong(RemoteStatus::pendingBytes)
                .sum();
        catchUp.observe(ClusterClock.elapsedMs(), bytes);
        trend = catchUp.trend();
    }
}
