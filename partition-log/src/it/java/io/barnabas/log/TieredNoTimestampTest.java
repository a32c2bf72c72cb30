package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.DAY_MS;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record without a timestamp does not expire with the old records beside it. */
@Tag("cluster")
class TieredNoTimestampTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackfillExpiresUpToItAndTheRestBySizeOrByItsUploadTime(boolean bySize) throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            int untimed = 45;
            for (int offset = 0; offset < 90; offset++) {
                partition.send(Batches.at(CompressionType.NONE, 100, offset == untimed ? -1 : 1));
            }
            partition.awaitTiered();
            long first = partition.manifest().segmentAt(untimed).orElseThrow().fromOffset();

            retain(partition, DAY_MS, -1);
            until(() -> assertThat(partition.manifest().startOffset()).isGreaterThanOrEqualTo(first));
            assertThat(partition.manifest().startOffset()).isPositive().isEqualTo(first);

            retain(partition, bySize ? DAY_MS : 1, bySize ? 1 : -1);
            until(() -> assertThat(partition.manifest().startOffset()).isGreaterThan(untimed));
        }
    }

    private static void retain(TieredPartition partition, long ms, long bytes) {
        partition.hosts.configure(partition.id, CONFIG.with(new LogConfig.Retention(true, ms, bytes)));
    }
}
