package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.seeds.RoundTrips;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work of a tiered partition begins far behind, and gains on producers that are faster than one call after the other. */
@Tag("cluster")
class TieredCatchUpTest {

    private static final int BACKLOG = 120;
    private static final int MAX_ROUND_TRIPS = 3_000;
    private static final LogConfig ONE_RECORD_EACH = CONFIG.with(new LogConfig.Segments(250, Long.MAX_VALUE, 500));

    @TempDir
    Path directory;

    @Test
    void uploadsAndTheirChecksGainOnASegmentInEachRoundTrip() throws IOException {
        try (TieredPartition partition = new TieredPartition(directory, 1, ONE_RECORD_EACH);
                RoundTrips latency = new RoundTrips()) {
            partition.store.before((_, _) -> latency.await());
            partition.write(BACKLOG);
            boolean hasUploaded = false;
            boolean hasFreedDisk = false;
            for (int trip = 0; !hasUploaded || !hasFreedDisk; trip++) {
                assertThat(trip).as("round trips").isLessThan(MAX_ROUND_TRIPS);
                partition.write(1);
                latency.pass();
                PartitionReplica.Offsets offsets = partition.leader().offsets();
                hasUploaded |= offsets.highWatermark() - partition.status().endOffset() < BACKLOG / 4;
                hasFreedDisk |= offsets.highWatermark() - offsets.localStartOffset() < BACKLOG;
            }
            partition.store.fail();
            latency.pass();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void compactionInTheBucketGainsOnASegmentInEveryThirdRoundTrip() throws IOException {
        LogConfig rolledByTime = CONFIG.with(new LogConfig.Segments(1 << 20, 1, 500))
                .with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, -1, -1));
        try (TieredPartition partition = new TieredPartition(directory, 1, rolledByTime);
                RoundTrips latency = new RoundTrips()) {
            while (partition.leader().status().segments() < BACKLOG) {
                partition.send(Batches.keyed("key", "old"));
                latency.pass();
            }
            until(() -> assertThat(partition.status().segments()).isGreaterThanOrEqualTo(BACKLOG - 1));
            Thread test = Thread.currentThread();
            partition.store.before((_, _) -> {
                if (!Thread.currentThread().equals(test)) {
                    latency.await();
                }
            });
            partition.hosts.configure(
                    partition.id, rolledByTime.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01)));
            for (int trip = 0; uncleaned(partition) >= BACKLOG / 2; trip++) {
                assertThat(trip).as("round trips").isLessThan(MAX_ROUND_TRIPS);
                if (trip % 3 == 0) {
                    partition.send(Batches.keyed("key", "new"));
                }
                latency.pass();
            }
        }
    }

    private static long uncleaned(TieredPartition partition) throws IOException {
        return partition.leader().offsets().highWatermark()
                - partition.manifest().cleanedTo();
    }

    @Test
    void uploadsThatOvertakeAFailedOneAreNotListedAndLeaveNoObjects() throws IOException {
        try (TieredPartition partition = new TieredPartition(directory, 1, ONE_RECORD_EACH)) {
            partition.store.fail("put");
            partition.write(20);
            StoredPartition stored = partition.stored();
            AtomicBoolean isRefused = new AtomicBoolean(true);
            partition.store.before((call, key) -> {
                if (call.equals("put") && isRefused.get() && baseOffsetOf(stored, key) == 10) {
                    throw new IOException("the bucket is away");
                }
            });
            until(() -> {
                assertThat(stored.objects().keySet()).anyMatch(name -> name.baseOffset() > 10);
                assertThat(partition.status().endOffset()).isEqualTo(10);
            });
            Manifest manifest = partition.manifest();
            assertThat(manifest.endOffset()).isEqualTo(10);
            assertThat(manifest.holes()).isEmpty();

            isRefused.set(false);
            partition.awaitTiered();
            until(() -> assertThat(partition.store.segments()).hasSize(20));
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    private static long baseOffsetOf(StoredPartition stored, String key) {
        return SegmentName.parse(key.substring(stored.directory().length()))
                .map(SegmentName::baseOffset)
                .orElse(-1L);
    }
}
