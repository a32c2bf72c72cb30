package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.TIMEOUT;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three replicas, some of whose nodes see another store than the leader on node 1. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class UnseenUploadsTest {

    private static final int RECORDS = 40;

    @TempDir
    Path directory;

    private final MemoryStore other = new MemoryStore();
    private TieredPartition partition;

    @BeforeEach
    void start() throws IOException {
        partition = new TieredPartition(directory, 3, CONFIG);
    }

    @AfterEach
    void stop() {
        partition.close();
    }

    private void useOtherStoreOn(Integer... nodes) {
        partition.hosts.remote(node -> new RemoteStorageConfig(
                List.of(nodes).contains(node) ? other : partition.store,
                200,
                0,
                64 << 20,
                -1,
                Long.MAX_VALUE,
                partition.starts,
                TieredPartition.MAX_BACKOFF_MS));
    }

    private PartitionReplica replica(int node) {
        return partition.hosts.host(node).replica(partition.id).orElseThrow();
    }

    private void awaitWithheld(int node, String cause) {
        until(() -> assertThat(replica(node).unseenUploads().orElse("")).contains(cause));
        until(() -> assertThat(replica(node).offsets().highWatermark()).isEqualTo(partition.written.size()));
        assertThat(replica(node).status().sizeInBytes()).isGreaterThan(partition.written.size() * 108L);
    }

    private void awaitErased(int node) {
        until(() -> assertThat(replica(node).status().segments()).isOne());
        until(() -> assertThat(replica(node).unseenUploads()).isEmpty());
    }

    @Test
    void aStoreThatOnlyTheLeaderSeesGetsNoOnlyCopy() throws IOException {
        useOtherStoreOn(2, 3);
        partition.write(RECORDS);

        awaitWithheld(2, "is missing");
        awaitWithheld(3, "is missing");
        assertThat(replica(1).offsets().localStartOffset()).isZero();

        other.fail("get", "put", "replace", "read", "list");
        partition.hosts.stop(1);
        partition.write(1);
        until(() -> assertThat(partition.leader().offsets().localStartOffset()).isZero());
        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void aFollowerWithoutTheMountKeepsItsRecordsAcrossARestartAndErasesThemWhenItIsBack() throws IOException {
        other.objects().remove(ObjectStore.MARKER);
        useOtherStoreOn(3);
        partition.write(RECORDS);
        awaitErased(1);
        awaitErased(2);
        awaitWithheld(3, "must be mounted");

        // It follows its leader before the metadata says that the topic is tiered.
        partition.hosts.stop(3);
        partition.hosts.open(3, LogConfig.DEFAULT);
        partition.write(1);
        until(() -> assertThat(replica(3).offsets().highWatermark()).isEqualTo(RECORDS + 1));
        partition.hosts.configure(partition.id, CONFIG);
        awaitWithheld(3, "must be mounted");

        useOtherStoreOn();
        awaitErased(3);
    }

    @Test
    void aManifestWithoutItsObjectsIsNoUpload() throws IOException {
        useOtherStoreOn(3);
        partition.write(RECORDS);
        partition.awaitTiered();

        other.objects().put(TieredPartition.MANIFEST, partition.store.objects().get(TieredPartition.MANIFEST));

        awaitWithheld(3, partition.manifest().live().getFirst().name() + " is missing");
    }

    @Test
    void anOutdatedCopyOfTheStoreCountsOnlyAsFarAsItGoes() throws IOException {
        partition.write(RECORDS);
        awaitErased(3);
        partition.awaitIntactBucket();
        Map<String, byte[]> copy = new HashMap<>(partition.store.objects());
        other.objects().putAll(copy);
        useOtherStoreOn(3);

        partition.write(RECORDS);

        partition.awaitTiered();
        until(() -> assertThat(replica(3).unseenUploads().orElse("")).contains("lists no upload"));
        until(() -> assertThat(replica(3).status().sizeInBytes()).isGreaterThan(RECORDS * 108L));
    }

    @Test
    void aFollowerThatWithholdsStillElectsCommitsChangesMembersAndFollowsDeletions() throws IOException {
        useOtherStoreOn(3);
        partition.write(RECORDS);
        awaitErased(2);
        awaitWithheld(3, "is missing");
        // Node 3 may lead for a moment. It would upload its records to its own store, and then withhold nothing.
        other.fail("put", "replace");

        partition.hosts.stop(1);
        partition.write(1);
        partition.hosts.change(partition.id, Set.of(new ReplicaId(2, 1), new ReplicaId(3, 1)));
        if (replica(3).leadership().local()) {
            partition.hosts.handOver(partition.id, 3, 2);
        }
        partition.write(1);
        long before = replica(3).status().sizeInBytes();

        until(() -> assertThat(partition.leader().trimTo(25))
                .succeedsWithin(TIMEOUT)
                .isEqualTo(new TrimOutcome.Trimmed(25)));
        until(() -> assertThat(replica(3).status().sizeInBytes()).isLessThan(before));
        assertThat(partition.readAll()).isEqualTo(partition.written.subList(25, RECORDS + 2));
    }
}
