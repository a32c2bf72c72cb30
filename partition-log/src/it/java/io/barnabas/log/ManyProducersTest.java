package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.compact.LastOffsets;
import io.barnabas.log.inspect.Finding;
import io.barnabas.log.inspect.LogVerifier;
import io.barnabas.log.inspect.ReplicaPaths;
import io.barnabas.log.replication.ProducerSnapshot;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.upkeep.KeptReplica;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions with many times more producers than fit into the heap, with real replicas and real files. */
@Tag("cluster")
class ManyProducersTest {

    private static final int PRODUCERS = 300;
    private static final int LIMIT = 16;

    @TempDir
    Path directory;

    @Test
    void everyLeaderRecognizesTheRetriesOfEvictedProducers() throws Exception {
        try (LocalHosts hosts = start(3)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            // The followers learn each sequence in another eviction.
            write(hosts.leader(partition), 0);
            write(hosts.leader(partition), 1);
            for (int node = 1; node <= 3; node++) {
                int id = node;
                await().until(() -> hosts.producersInHeap(id) <= 2 * LIMIT);
            }
            int leader = hosts.leader(partition).leadership().leader();
            hosts.stop(leader);
            assertDuplicates(hosts.leader(partition), 2);

            hosts.start(leader);
            write(hosts.leader(partition), 2);
            assertDuplicates(hosts.leader(partition), 3);
            assertThat(Batches.readAll(hosts.leader(partition))).hasSize(3 * PRODUCERS);
        }
    }

    @Test
    void idleProducersExpireWithoutFurtherWrites() throws Exception {
        try (LocalHosts hosts = start(1)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 0);
            await().ignoreExceptions().until(() -> evictedBytes() > 5_000);
            hosts.skipTime(Duration.ofHours(23));
            send(leader, PRODUCERS, 0).join();

            hosts.skipTime(Duration.ofHours(25));

            await().ignoreExceptions().untilAsserted(() -> {
                assertThat(hosts.producersInHeap(1)).isOne();
                // One file stays, with only the block of its summary.
                assertThat(evictedBytes()).isEqualTo(4_096);
            });
            assertThat(send(leader, PRODUCERS, 0).join()).isInstanceOf(AppendOutcome.Duplicate.class);
        }
    }

    private long evictedBytes() throws IOException {
        return files("").stream()
                .filter(file -> file.toString().contains(".producers"))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @Test
    void batchesThatWaitForALookupKeepTheirOrder() throws Exception {
        try (LocalHosts hosts = start(1)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 0);
            List<CompletableFuture<AppendOutcome>> sent = new ArrayList<>();
            for (int id = 0; id < PRODUCERS; id++) {
                for (int sequence = 1; sequence <= 5; sequence++) {
                    sent.add(send(leader, id, sequence));
                }
            }
            assertThat(sent).allMatch(outcome -> outcome.join() instanceof AppendOutcome.Appended);
            assertThat(send(leader, 0, 7).get()).as("a skipped sequence").isInstanceOf(AppendOutcome.Refused.class);
        }
    }

    @Test
    void theFilesOutliveARestartAndTheRecords() throws Exception {
        try (LocalHosts hosts = start(1)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            write(hosts.leader(partition), 0);
            hosts.leader(partition).trimTo(PartitionReplica.HIGH_WATERMARK).get();
            hosts.stop(1);
            hosts.start(1);
            assertDuplicates(hosts.leader(partition), 1);
        }
    }

    @Test
    void aLostFileIsRestoredFromTheSegments() throws Exception {
        try (LocalHosts hosts = start(1)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            write(hosts.leader(partition), 0);
            await().until(() -> hosts.producersInHeap(1) <= 2 * LIMIT);
            hosts.stop(1);
            assertThat(files(".producers")).isNotEmpty();
            assertThat(damage()).isEmpty();
            Files.delete(Collections.max(
                    files(".producers"),
                    Comparator.comparingInt(file ->
                            Integer.parseInt(file.getFileName().toString().replaceFirst("-.*", "")))));
            assertThat(damage()).singleElement().asString().contains("is missing");
            // The start then evicts producers while it reads the snapshot, and must not reuse the number of the lost
            // file.
            hosts.producerLimit(1);
            for (int start = 0; start < 2; start++) {
                hosts.start(1);
                assertDuplicates(hosts.leader(partition), 1);
                hosts.stop(1);
            }
        }
    }

    @Test
    void aLookupThatCannotOpenItsFileIsRepeatedByTheProducer() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public FileChannel openExisting(Path file) throws IOException {
                if (fails.get() && file.toString().contains(".producers")) {
                    throw new FileSystemException(file.toString(), null, "Too many open files");
                }
                return super.openExisting(file);
            }
        };
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> files)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 0);
            fails.set(true);
            assertThat(send(leader, 0, 0).get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_LEADER));
            fails.set(false);
            assertDuplicates(leader, 1);
        }
    }

    @Test
    void aSnapshotWithAllProducersOpensWithASmallHeap() throws Exception {
        try (LocalHosts hosts = start(1)) {
            // Releases before 0.3.0 always wrote such snapshots.
            hosts.stop(1);
            hosts.producerLimit(Integer.MAX_VALUE);
            hosts.start(1);
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            write(hosts.leader(partition), 0);
            write(hosts.leader(partition), 1);
            hosts.stop(1);
            assertThat(files(".producers")).isEmpty();
            assertThat(ProducerSnapshot.read(
                                    SegmentFiles.direct(), files(".snapshot").getLast())
                            .producers()
                            .entries())
                    .hasSize(PRODUCERS)
                    .allMatch(entry -> entry.batches().size() == 2);

            hosts.producerLimit(LIMIT);

            hosts.start(1);
            PartitionReplica leader = hosts.leader(partition);
            assertThat(hosts.producersInHeap(1)).isLessThanOrEqualTo(LIMIT);
            assertDuplicates(leader, 2);

            write(leader, 2);
            hosts.stop(1);
            hosts.start(1);
            assertDuplicates(hosts.leader(partition), 3);
        }
    }

    @Test
    void truncatedBatchesAreNotTakenForDuplicates() throws Exception {
        try (LocalHosts hosts = start(1)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            write(hosts.leader(partition), 0);
            write(hosts.leader(partition), 1);
            hosts.stop(1);
            hosts.start(1);
            hosts.leader(partition);
            hosts.seal(partition);
            hosts.truncate(partition, PRODUCERS);
            await().until(() -> hosts.leader(partition).offsets().logEndOffset() == PRODUCERS);
            hosts.configure(partition, LogConfig.DEFAULT);
            assertDuplicates(hosts.leader(partition), 1);
            write(hosts.leader(partition), 1);
        }
    }

    @Test
    void compactionIsToldTheLastBatchOfAnEvictedProducer() throws Exception {
        try (LocalHosts hosts = start(1)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 0);
            write(leader, 1);
            await().until(() -> hosts.producersInHeap(1) <= 2 * LIMIT);
            LastOffsets last = ((KeptReplica) leader).cleanable().orElseThrow().lastOffsets();
            for (int id = 0; id < PRODUCERS; id++) {
                assertThat(last.of(id)).isEqualTo(PRODUCERS + id);
            }
            assertThat(last.of(PRODUCERS)).isEqualTo(ProducerEntry.NONE);
        }
    }

    private LocalHosts start(int count) throws IOException {
        LocalHosts hosts = new LocalHosts(directory, count, FlushMode.SYNC);
        hosts.producerLimit(LIMIT);
        for (int id = 1; id <= count; id++) {
            hosts.stop(id);
            hosts.start(id);
        }
        return hosts;
    }

    private static CompletableFuture<AppendOutcome> send(PartitionReplica leader, long id, int sequence) {
        return leader.append(Batches.idempotent(id, (short) 0, sequence, "v"), Acks.MAJORITY);
    }

    /** Writes one batch of each producer, in the order of their ids. */
    private static void write(PartitionReplica leader, int sequence) {
        for (int id = 0; id < PRODUCERS; id++) {
            assertThat(send(leader, id, sequence).join())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Appended.class,
                            appended -> assertThat(appended.baseOffset() / PRODUCERS)
                                    .isEqualTo(sequence));
        }
    }

    private static void assertDuplicates(PartitionReplica leader, int sequences) {
        for (int sequence = 0; sequence < sequences; sequence++) {
            for (int id = 0; id < PRODUCERS; id++) {
                long offset = (long) sequence * PRODUCERS + id;
                assertThat(send(leader, id, sequence).join())
                        .isInstanceOfSatisfying(
                                AppendOutcome.Duplicate.class,
                                duplicate -> assertThat(duplicate.baseOffset()).isEqualTo(offset));
            }
        }
    }

    private List<Finding> damage() throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (ReplicaPaths replica : ReplicaPaths.at(directory.resolve("node-1"))) {
            LogVerifier.verify(replica, findings::add);
        }
        return findings;
    }

    /** Lists files of the stopped host. */
    private List<Path> files(String ending) throws IOException {
        try (var all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }
}
