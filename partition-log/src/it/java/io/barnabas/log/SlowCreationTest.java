package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk takes so long to make a replica that the node asks for it again. */
@Tag("cluster")
class SlowCreationTest {

    @TempDir
    Path directory;

    private final CountDownLatch disk = new CountDownLatch(1);
    private final Set<Thread> makers = ConcurrentHashMap.newKeySet();

    private final SegmentFiles stalling = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public void createDirectory(Path path) throws IOException {
            makers.add(Thread.currentThread());
            try {
                disk.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            super.createDirectory(path);
        }
    };

    @Test
    void aReplicaIsMadeOnceHoweverOftenItIsAskedFor() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> stalling)) {
            hosts.filesOnFirstWrite(false);
            PartitionSpec spec = new PartitionSpec(
                    UUID.randomUUID(),
                    "t",
                    0,
                    List.of(new PartitionSpec.Peer(1, "node-1")),
                    Members.of(1, new ReplicaId(1, 1)),
                    OptionalInt.of(1),
                    0,
                    LogConfig.DEFAULT);
            CompletableFuture<PartitionReplica> first = hosts.host(1).add(spec);
            await().until(() -> !makers.isEmpty());
            CompletableFuture<PartitionReplica> again = hosts.host(1).add(spec);
            hosts.host(1).add(spec).completeExceptionally(new TimeoutException("the caller gives up"));
            CompletableFuture<Void> removed = hosts.host(1).remove(spec.partitionId());
            disk.countDown();
            assertThat(again.get(60, TimeUnit.SECONDS)).isSameAs(first.get(60, TimeUnit.SECONDS));
            assertThat(makers).hasSize(1);
            removed.get(60, TimeUnit.SECONDS);
            assertThat(hosts.host(1).replicas()).isEmpty();
        }
    }
}
