package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** The end of a run with a bucket: all nodes lose their disks, a new cluster is restored, and the two are compared. */
final class ClusterLoss {
    private static final Duration UPLOADING = Duration.ofSeconds(90);
    private static final Duration RESTORING = Duration.ofMinutes(10);

    private final ChaosCluster cluster;
    private final S3Bucket bucket;
    private final Commentary commentary;
    private final Findings records = new Findings("a restored cluster has each record at its offset");
    private final Findings positions = new Findings("a restored cluster has each group's offsets");

    ClusterLoss(ChaosCluster cluster, S3Bucket bucket, Commentary commentary) {
        this.cluster = cluster;
        this.bucket = bucket;
        this.commentary = commentary;
    }

    /** Runs after all clients have stopped. The proxy still causes faults. */
    void run(Admin admin, TieredTopics topics) {
        Instant quietSince = Instant.now();
        ClusterContents before = ClusterContents.read(admin, cluster.bootstrap(), topics.partitions());
        Map<TopicPartition, Long> ends = topics.offsets(OffsetSpec.latest());
        if (!BucketTrial.await(UPLOADING, () -> ends.equals(topics.offsets(OffsetSpec.earliestPendingUpload())))) {
            throw new IllegalStateException("the partitions end at " + ends + ", but are uploaded up to "
                    + topics.offsets(OffsetSpec.earliestPendingUpload()));
        }
        if (!BucketTrial.await(UPLOADING, () -> bucket.proxy().newestBackup().isAfter(quietSince))) {
            throw new IllegalStateException(
                    "the newest backup of the metadata is of " + bucket.proxy().newestBackup());
        }
        commentary.say("destroying all nodes and their disks");
        cluster.startAnew(commentary::say);
        commentary.say("restoring into an empty cluster");
        try {
            cluster.command(RESTORING, "restore", bucket.url());
        } catch (HostCommandException e) {
            records.broken(Causes.message(e), Place.of("restore"));
            return;
        }
        try (Admin restored = cluster.admin()) {
            ClusterContents after = ClusterContents.read(restored, cluster.bootstrap(), topics.partitions());
            before.compareRecords(after, records);
            before.comparePositions(after, positions);
        }
    }

    List<Judgement> judgements() {
        return List.of(records.judgement(), positions.judgement());
    }
}
