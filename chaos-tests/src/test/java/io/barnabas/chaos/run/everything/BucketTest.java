package io.barnabas.chaos.run.everything;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.directory.PartitionProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketTest {

    private static void write(Path file, long baseOffset, String... keys) throws IOException {
        SimpleRecord[] records = Stream.of(keys)
                .map(key -> new SimpleRecord(1, key.getBytes(StandardCharsets.UTF_8), new byte[1]))
                .toArray(SimpleRecord[]::new);
        Files.createDirectories(file.getParent());
        Files.write(
                file,
                Utils.toArray(MemoryRecords.withRecords(baseOffset, Compression.NONE, records)
                        .buffer()));
    }

    @Test
    void theTieredRecordsOfANodeAreThoseBelowTheFirstSegmentsOfItsOwnReplicas(@TempDir Path disk, @TempDir Path objects)
            throws IOException {
        Path replica = disk.resolve("partitions", new UUID(0, 1).toString());
        write(replica.resolve("log/00000000000000000001.log"), 1, "local");
        write(replica.resolve("log/00000000000000000002.log"), 2, "not uploaded");
        new PartitionProperties("visits", 5).write(replica);
        write(objects.resolve("topics/visits/id/5/first.segment"), 0, "tiered", "local");
        write(objects.resolve("topics/visits/id/6/first.segment"), 0, "other partition");
        write(objects.resolve("topics/orders/id/5/first.segment"), 0, "other topic");
        Bucket bucket = new Bucket(objects);

        assertThat(bucket.keysBelow(StoredKeys.localStarts(disk))).containsExactly("tiered");
        assertThat(bucket.keys()).containsExactlyInAnyOrder("tiered", "local", "other partition", "other topic");
    }
}
