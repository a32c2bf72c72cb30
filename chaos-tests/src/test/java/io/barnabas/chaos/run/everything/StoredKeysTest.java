package io.barnabas.chaos.run.everything;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.directory.SetAsideLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredKeysTest {

    private static final String SEGMENT = "log/00000000000000000000.log";

    @TempDir
    Path logDirectory;

    private void write(String directory, String name, String key) throws IOException {
        Path file = logDirectory.resolve("partitions", directory, name);
        Files.createDirectories(file.getParent());
        SimpleRecord record = new SimpleRecord(1, key.getBytes(StandardCharsets.UTF_8), new byte[1]);
        Files.write(
                file,
                Utils.toArray(
                        MemoryRecords.withRecords(Compression.NONE, record).buffer()));
    }

    @Test
    void recordsThatWereSetAsideFromTheJournalAreOnTheDisk() throws IOException {
        write(new UUID(0, 1).toString(), SEGMENT, "running");
        write(new UUID(0, 2) + ".0.1.recovered.aside", SEGMENT, "aside");
        write(new UUID(0, 2) + ".0.1.recovered.aside", SetAsideLog.JOURNALED, "journaled");
        write(new UUID(0, 3) + ".0.2.recovered.aside", SetAsideLog.JOURNALED, "without a segment");

        assertThat(new StoredKeys().inAllFiles(logDirectory))
                .containsExactlyInAnyOrder("running", "aside", "journaled", "without a segment");
        assertThat(new StoredKeys().inSegments(logDirectory)).containsExactly("running");
    }
}
