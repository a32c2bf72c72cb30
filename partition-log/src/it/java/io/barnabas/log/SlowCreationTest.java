package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node asks for a replica again before its creation has ended. */
@Tag("cluster")
class SlowCreationTest {

    @TempDir
    Path directory;

    @Test
    void aReplicaIsMadeOnceHoweverOftenItIsAskedFor() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {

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

            CompletableFuture<PartitionReplica> again = hosts.host(1).add(spec);
            hosts.host(1).add(spec).completeExceptionally(new TimeoutException("the caller gives up"));
            CompletableFuture<Void> removed = hosts.host(1).remove(spec.partitionId());

            assertThat(again.get(60, TimeUnit.SECONDS)).isSameAs(first.get(60, TimeUnit.SECONDS));

            removed.get(60, TimeUnit.SECONDS);
            assertThat(hosts.host(1).replicas()).isEmpty();
        }
    }
}
