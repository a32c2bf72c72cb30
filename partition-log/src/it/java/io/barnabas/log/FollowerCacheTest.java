package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.upkeep.KeptReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replicas that remove their records from the page cache. Node 1 leads. */
@Tag("cluster")
class FollowerCacheTest {

    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final int MB = 1 << 20;

    @TempDir
    Path directory;

    /** By node, the bytes at the start of a segment that were evicted. */
    private final Map<Integer, Long> evicted = new ConcurrentHashMap<>();

    private LocalHosts hosts;

    @BeforeEach
    void start() throws IOException {
        hosts = new LocalHosts(directory, 3, FlushMode.SYNC, id -> new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public void evict(Path file, long bytes) {
                evicted.put(id, bytes);
            }
        });
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void followersEvictAllButTheNewestMegabyteAndStillHaveTheRecords() throws Exception {
        UUID partition = hosts.create("t", LogConfig.DEFAULT);
        write(partition, 200_000, 20);

        await().atMost(DEADLINE).until(() -> evicted.size() == 2);
        assertThat(evicted).containsOnlyKeys(2, 3);
        assertThat(evicted.values())
                .allMatch(bytes -> bytes <= replica(1, partition).status().sizeInBytes() - MB);
        hosts.handOver(partition, 1, 2);
        assertThat(Batches.readAll(hosts.leader(partition))).hasSize(20);
    }

    @Test
    void aCheckpointEvictsSmallWritesAndAFollowerWithAConsumerKeepsThem() {
        UUID partition = hosts.create("t", LogConfig.DEFAULT);
        hosts.leader(partition);
        assertThat(replica(2, partition).readAsync(0, MB, true, IsolationLevel.READ_UNCOMMITTED))
                .succeedsWithin(DEADLINE);
        write(partition, 30_000, 80);

        await().atMost(DEADLINE).until(() -> evicted.containsKey(3));
        // This is more than a journal holds, so the leader must also sync what node 3 has evicted.
        write(partition, 30_000, 80);
        // Node 1 keeps running: a node that stops no longer leads, and its last checkpoint may evict.
        hosts.stop(2);
        assertThat(evicted).containsOnlyKeys(3);
    }

    @Test
    void aFollowerEvictsWhatTheScrubberHasRead() {
        UUID partition = hosts.create("t", LogConfig.DEFAULT);
        write(partition, 200_000, 12);
        await().atMost(DEADLINE).until(() -> evicted.size() == 2);
        evicted.clear();

        ((KeptReplica) replica(1, partition)).scrub().runNow();
        ((KeptReplica) replica(2, partition)).scrub().runNow();

        assertThat(evicted).containsOnlyKeys(2);
    }

    @Test
    void aCompactedTopicStaysCached() {
        write(
                hosts.create("t", LogConfig.DEFAULT.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.5))),
                200_000,
                20);

        hosts.close();
        assertThat(evicted).isEmpty();
    }

    private void write(UUID partition, int bytes, int batches) {
        PartitionReplica leader = hosts.leader(partition);
        for (int i = 0; i < batches; i++) {
            assertThat(leader.append(Batches.keyed("k" + i, "v".repeat(bytes)), Acks.MAJORITY))
                    .succeedsWithin(DEADLINE)
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
    }

    private PartitionReplica replica(int node, UUID partition) {
        return hosts.host(node).replica(partition).orElseThrow();
    }
}
