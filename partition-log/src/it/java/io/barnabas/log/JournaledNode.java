package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with one partition, whose records a, b and c are in the journal, and in a segment that was never synced. */
abstract class JournaledNode {

    static final int NODE = 1;
    static final JournalConfig NO_CHECKPOINTS =
            new JournalConfig(1 << 20, 1 << 20, 64 << 10, TimeUnit.HOURS.toMillis(1), 200);

    @SuppressWarnings("StaticAssignmentOfThrowable") // Tests compare it by identity.
    static final IOException BROKEN = new IOException("Input/output error");

    @TempDir
    Path directory;

    final DiskFaults disk = new DiskFaults();
    LocalHosts hosts;
    UUID partition;

    @BeforeEach
    void start() throws Exception {
        hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> disk);
        hosts.journal(NO_CHECKPOINTS);
        hosts.stop(NODE);
        hosts.start(NODE);
        partition = hosts.create("t", LogConfig.DEFAULT);
        for (String value : List.of("a", "b", "c")) {
            assertThat(append(partition, value)).isInstanceOf(AppendOutcome.Appended.class);
        }
        // No test waits for a checkpoint, so this is the periodic write of buffered batches.
        await().atMost(Duration.ofMinutes(3))
                .until(() -> segmentBytes(partition) == 3L * Batches.of("a").remaining());
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    static String segmentName(int base) {
        return String.format(Locale.ROOT, "%020d.log", base);
    }

    AppendOutcome append(UUID to, String value) throws Exception {
        return hosts.leader(to).append(Batches.of(value), Acks.MAJORITY).get();
    }

    Optional<String> failure(UUID of) {
        return hosts.host(NODE).replica(of).orElseThrow().status().failure();
    }

    long segmentBytes(UUID of) {
        return logOf(of).resolve(segmentName(0)).toFile().length();
    }

    Path logOf(UUID of) {
        return logOf(hosts, of);
    }

    static Path logOf(LocalHosts on, UUID of) {
        return on.directory(NODE).resolve("partitions").resolve(of.toString()).resolve("log");
    }

    /** Leaves the node's files as they are now, but for the first partition's log, of which nothing was synced. */
    void losePower() throws IOException {
        losePower(hosts, partition);
    }

    /** Returns the directory of the log that is lost. */
    Path losePower(LocalHosts of, UUID unsynced) throws IOException {
        Path image = directory.resolve("image");
        TestFolders.copy(of.directory(NODE), image);
        of.stop(NODE);
        TestFolders.delete(of.directory(NODE));
        Files.move(image, of.directory(NODE));
        Path log = logOf(of, unsynced);
        if (Files.exists(log)) {
            TestFolders.delete(log);
        }
        return log;
    }
}
