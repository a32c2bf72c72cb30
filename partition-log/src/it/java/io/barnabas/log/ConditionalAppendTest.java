package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ConditionalAppendTest {
    @Test
    void ofTwoBatchesForOneOffsetOnlyTheFirstIsStored(@TempDir Path directory) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));

            List<CompletableFuture<AppendOutcome>> outcomes = Stream.of(0, 0, 3, 2)
                    .map(offset -> leader.append(
                            io.barnabas.log.rules.Batches.at(CompressionType.NONE, 10, 1, 2),
                            PartitionReplica.Acks.MAJORITY,
                            ProducerContext.at(offset),
                            () -> {}))
                    .toList();

            assertThat(outcomes.stream().map(outcome -> outcome.join() instanceof AppendOutcome.Appended))
                    .containsExactly(true, false, false, true);
            assertThat(leader.offsets().highWatermark()).isEqualTo(4);
        }
    }
}
