package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.DiskFaults;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.Inodes;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.upkeep.KeptReplica;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches that the journal has made durable, and that still wait in memory for their segment. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class LateWritesTest extends JournaledNode {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogWhoseFileWasLeftToTheCheckpointIsReadAndSurvives(boolean crashes) throws Exception {
        hosts.stop(NODE);
        hosts.journal(new JournalConfig(1 << 20, 1 << 20, 64 << 10, NO_CHECKPOINTS.checkpointMs(), 0));
        hosts.start(NODE);
        UUID fresh = hosts.create("fresh", LogConfig.DEFAULT);
        append(fresh, "x");
        append(partition, "d");
        // The file of this partition is open.
        await().atMost(Duration.ofMinutes(3))
                .until(() -> segmentBytes(partition) == 4L * Batches.of("a").remaining());
        assertThat(logOf(fresh).getParent()).doesNotExist();
        assertThat(Batches.readAll(hosts.leader(fresh))).containsExactly("0=x");

        if (crashes) {
            losePower(hosts, fresh);
        } else {
            hosts.stop(NODE);
        }
        hosts.start(NODE);

        assertThat(Batches.readAll(hosts.leader(fresh))).containsExactly("0=x");
    }

    @Test
    void newLogsAreRefusedBeforeTheirFilesUseTheReserveOfInodes(@TempDir Path other) throws Exception {
        DiskFaults slow = new DiskFaults();
        SegmentFiles scarce = new ForwardingFiles(slow) {
            @Override
            public Inodes inodes(Path of) {
                return new Inodes(100_000, 1_010);
            }
        };
        try (LocalHosts one = new LocalHosts(other, 1, FlushMode.SYNC, id -> scarce)) {
            List<PartitionReplica> leaders = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                leaders.add(one.leader(one.create("t" + i, LogConfig.DEFAULT)));
            }
            slow.holdSyncs();
            try {
                List<CompletableFuture<AppendOutcome>> appends = leaders.stream()
                        .map(leader -> leader.append(Batches.of("x"), Acks.MAJORITY))
                        .toList();

                assertThat(appends.getLast().get(3, TimeUnit.MINUTES)).isInstanceOf(AppendOutcome.Refused.class);
            } finally {
                slow.releaseSyncs();
            }
        }
    }

    @Test
    void aStopWritesNoOptionalFilesIntoTheReserveOfInodes(@TempDir Path other) throws Exception {
        AtomicLong free = new AtomicLong(50_000);
        SegmentFiles scarce = new ForwardingFiles(new DiskFaults()) {
            @Override
            public Inodes inodes(Path of) {
                return new Inodes(100_000, free.get());
            }
        };
        try (LocalHosts one = new LocalHosts(other, 1, FlushMode.SYNC, id -> scarce)) {
            UUID id = one.create("t", LogConfig.DEFAULT);
            one.leader(id).append(Batches.of("x"), Acks.MAJORITY).get();
            free.set(900);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> one.leader(id)
                                    .append(Batches.of("y"), Acks.MAJORITY)
                                    .get()
                            instanceof AppendOutcome.Refused);

            one.stop(NODE);
            assertThat(logOf(one, id).resolve("clean-shutdown")).doesNotExist();

            free.set(50_000);
            one.start(NODE);
            assertThat(Batches.readAll(one.leader(id))).startsWith("0=x");
            one.stop(NODE);
            assertThat(logOf(one, id).resolve("clean-shutdown")).exists();
        }
    }

    @Test
    void aMoveLeavesAReplicaRunningWhoseBufferCannotBeWritten(@TempDir Path other) throws Exception {
        DiskFaults full = new DiskFaults();
        try (LocalHosts two = new LocalHosts(other, 1, FlushMode.SYNC, 2, id -> full)) {
            two.journal(new JournalConfig(1 << 20, 1 << 20, 64 << 10, NO_CHECKPOINTS.checkpointMs(), 0));
            two.stop(NODE);
            PartitionHost host = two.start(NODE);
            UUID id = two.create("t", LogConfig.DEFAULT);
            two.leader(id).append(Batches.of("x"), Acks.MAJORITY).get();
            Path target = two.disk(NODE, host.directoryOf(id).orElseThrow().equals(two.disk(NODE, 0)) ? 1 : 0);
            awaitBackgroundWrite(two, host.directoryOf(id).orElseThrow());
            full.failWrites(new IOException("No space left on device"));

            assertThatThrownBy(host.place(id, target)::get).hasMessageContaining("No space left");
            assertThat(host.replica(id).orElseThrow().status().failure()).isEmpty();
            assertThat(Batches.readAll(two.leader(id))).containsExactly("0=x");

            full.failWrites(null);
            host.place(id, target).get();
            assertThat(Batches.readAll(two.leader(id))).containsExactly("0=x");
        }
    }

    /** Waits until a disk's writer has gone through its buffers. It then leaves those of closed files to the checkpoint. */
    private static void awaitBackgroundWrite(LocalHosts hosts, Path disk) throws Exception {
        UUID open = hosts.create("open", LogConfig.DEFAULT);
        hosts.host(NODE).place(open, disk).get();
        hosts.leader(open)
                .append(Batches.of("x".repeat(100_000)), Acks.MAJORITY)
                .get();
        hosts.leader(open).append(Batches.of("buffered"), Acks.MAJORITY).get();
        Path segment = disk.resolve("partitions/" + open + "/log/00000000000000000000.log");
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        Files.readString(segment, StandardCharsets.ISO_8859_1).contains("buffered"));
    }

    @Test
    void aBatchThatItsSegmentRefusesComesBackFromTheJournalAfterAStop() throws Exception {
        failLateWrite(BROKEN);

        hosts.stop(NODE);
        disk.failWrites(null);
        hosts.start(NODE);

        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c", "3=d");
    }

    @Test
    void theSurveyOfAFailedReplicaCountsItsBufferAndAHoleBeforeIt() throws Exception {
        failLateWrite(BROKEN);
        try (FileChannel segment =
                FileChannel.open(logOf(partition).resolve(segmentName(0)), StandardOpenOption.WRITE)) {
            segment.truncate(Batches.of("a").remaining());
        }

        LogRemains remains = hosts.host(NODE).remains(partition).get().orElseThrow();

        assertThat(remains.endOffset()).isEqualTo(4);
        assertThat(remains.lostOffsets()).isEqualTo(2);
    }

    @Test
    void aBatchThatItsSegmentRefusesComesBackWithItsOfflineDirectory() throws Exception {
        KeptReplica other = (KeptReplica) hosts.leader(hosts.create("other", LogConfig.DEFAULT));
        failLateWrite(BROKEN);
        Path away = Files.move(hosts.directory(NODE), directory.resolve("away"));
        other.fail("cannot write", BROKEN);
        await().atMost(Duration.ofMinutes(3)).until(() -> !hosts.failures().isEmpty());
        Files.move(away, hosts.directory(NODE));

        hosts.host(NODE).remove(partition).get();
        hosts.stop(NODE);
        disk.failWrites(null);

        assertThat(hosts.start(NODE).replica(partition).orElseThrow().offsets().logEndOffset())
                .isEqualTo(4);
    }

    @Test
    void aBatchThatItsSegmentRefusesIsSetAsideWithItsReplica() throws Exception {
        failLateWrite(BROKEN);

        hosts.host(NODE).remove(partition).get();

        assertThat(hosts.host(NODE).setAside().list())
                .singleElement()
                .satisfies(log -> assertThat(log.path().resolve(SetAsideLog.JOURNALED))
                        .hasSize(Batches.of("d").remaining()));
    }

    /** Appends a batch that the journal takes and the segment refuses, and waits until that has stopped the replica. */
    private void failLateWrite(IOException fault) throws Exception {
        disk.only(logOf(partition));
        disk.failWrites(fault);
        assertThat(append(partition, "d")).isEqualTo(new AppendOutcome.Appended(3, 0));
        await().atMost(Duration.ofMinutes(3)).until(() -> failure(partition).isPresent());
    }
}
