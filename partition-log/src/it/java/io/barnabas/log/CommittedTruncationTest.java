package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.inspect.Finding;
import io.barnabas.log.inspect.LogVerifier;
import io.barnabas.log.inspect.ReplicaPaths;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Truncates committed records of real replicas, as the reversal of a link does. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class CommittedTruncationTest {

    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(300, 60_000, 100));

    @TempDir
    Path directory;

    @Test
    void aReplicaThatMissesTwoTruncationsEndsWithTheLogOfTheOthers() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", SMALL);
            write(hosts.leader(partition), "old", 12);
            soon().until(() -> replica(hosts, 3, partition).offsets().highWatermark() == 12);
            int oldEpoch = hosts.leader(partition).leadership().epoch();
            hosts.stop(3);
            hosts.seal(partition);
            assertThat(point(hosts, partition, 4)).isEqualTo(new TruncationPoint.Found(2, 12, 4));

            hosts.truncate(partition, 4);
            assertThat(point(hosts, partition, 4)).isEqualTo(new TruncationPoint.Found(3, 4, 4));
            assertThat(hosts.leader(partition).endOf(oldEpoch).endOffset()).isEqualTo(4);
            copy(hosts, partition, "second", 4, 10);
            hosts.truncate(partition, 7);
            copy(hosts, partition, "third", 7, 9);

            hosts.start(3);
            List<String> expected = List.of(
                    "0=old", "1=old", "2=old", "3=old", "4=second", "5=second", "6=second", "7=third", "8=third");
            for (int node = 1; node <= 3; node++) {
                PartitionReplica replica = replica(hosts, node, partition);
                soon().until(() -> replica.offsets().highWatermark() == 9);
                assertThat(Batches.readAll(replica)).as("node %d", node).isEqualTo(expected);
            }
            hosts.stop(3);
            List<Finding> findings = new ArrayList<>();
            for (ReplicaPaths paths : ReplicaPaths.at(hosts.directory(3))) {
                LogVerifier.verify(paths, findings::add);
            }
            assertThat(findings).isEmpty();
        }
    }

    @Test
    void noTransactionIsLeftOpenAndNothingLateTakesAnOffset() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", SMALL);
            PartitionReplica leader = hosts.leader(partition);
            append(leader, Batches.of("a", "b"));
            transact(leader, 1, CompletableFuture.completedFuture(Optional.empty()))
                    .get();
            transact(leader, 2, CompletableFuture.completedFuture(Optional.empty()))
                    .get();
            assertThat(end(leader, 1, true)).isEqualTo(new AppendOutcome.Appended(4, 0));
            assertThat(leader.truncationPoint(3).get().toString()).contains("still accepts writes from clients");

            CompletableFuture<Optional<AppendOutcome.Refused>> coordinator = new CompletableFuture<>();
            CompletableFuture<AppendOutcome> late = transact(leader, 3, coordinator);
            hosts.seal(partition);
            coordinator.complete(Optional.empty());
            assertThat(late.get()).isInstanceOf(AppendOutcome.Refused.class);
            assertThat(leader.truncationPoint(3).get().toString()).contains("open transaction");
            assertThat(end(leader, 2, false)).isEqualTo(new AppendOutcome.Appended(5, 0));
            assertThat(List.of(1, 2, 3, 5, 6, 7))
                    .map(fork -> point(hosts, partition, fork).offset())
                    .containsExactly(0L, 2L, 2L, 2L, 6L, 6L);

            hosts.truncate(partition, 2);
            assertThat(end(hosts.leader(partition), 2, false)).isInstanceOf(AppendOutcome.Duplicate.class);
            copy(hosts, partition, "new", 2, 8);
            PartitionReplica again = hosts.leader(partition);
            assertThat(again.offsets()).isEqualTo(new PartitionReplica.Offsets(0, 8, 8, 8));
            assertThat(again.producers().get()).isEmpty();
            ReadOutcome.Records read = (ReadOutcome.Records) again.read(3, 1_000, true, IsolationLevel.READ_COMMITTED);
            read.records().release();
            assertThat(read.aborted()).isEmpty();
        }
    }

    @Test
    void aLogThatIsCompactedOrHasLostTheForkOffsetBeginsAnew() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID compacted = hosts.create("c", SMALL.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.5)));
            append(hosts.leader(compacted), Batches.keyed("key", "first"));
            append(hosts.leader(compacted), Batches.keyed("key", "second"));
            hosts.seal(compacted);
            assertThat(point(hosts, compacted, 1).offset()).isZero();
            assertThat(point(hosts, compacted, 2).removesRecords()).isFalse();

            UUID trimmed = hosts.create("t", SMALL);
            write(hosts.leader(trimmed), "old", 12);
            hosts.leader(trimmed).trimTo(10).get();
            hosts.seal(trimmed);
            assertThat(point(hosts, trimmed, 1).offset()).isZero();
            hosts.truncate(trimmed, 0);
            copy(hosts, trimmed, "new", 0, 2);
            hosts.stop(1);
            hosts.start(1);
            assertThat(Batches.readAll(hosts.leader(trimmed))).containsExactly("0=new", "1=new");
        }
    }

    @Test
    void aFailedReplicaThatIsRecoveredDoesNotBringTheRecordsBack() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", SMALL);
            write(hosts.leader(partition), "old", 12);
            hosts.seal(partition);
            hosts.stop(1);
            Files.delete(hosts.directory(1).resolve("partitions/" + partition + "/log/" + "0".repeat(20) + ".log"));
            hosts.truncate(partition, 9);
            hosts.start(1);
            assertThat(replica(hosts, 1, partition).status().failure()).isPresent();
            hosts.recover(1, partition);
            assertThat(Batches.readAll(hosts.leader(partition))).endsWith("8=old");
        }
    }

    /** Offset 4 begins a segment, and offset 6 is within one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 6})
    void theRemovedRecordsAreSetAsideAndLaterWritesDoNotChangeThem(int offset) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", SMALL);
            write(hosts.leader(partition), "old", 12);
            hosts.seal(partition);
            hosts.truncate(partition, offset);
            copy(hosts, partition, "new", offset, 12);
            hosts.stop(1);
            hosts.start(1);

            assertThat(hosts.host(1).setAside().list()).singleElement().satisfies(kept -> {
                assertThat(kept.reason()).isEqualTo(SetAsideLog.Reason.REVERSED);
                assertThat(kept.topic()).isEqualTo("t");
                assertThat(kept.generation()).isEqualTo(3);
                assertThat(records(kept.path())).isEqualTo(old(offset, 12));
            });
        }
    }

    @Test
    void anInterruptedTruncationSetsItsRecordsAsideOnce() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        InvocationHandler disk = (_, method, arguments) -> {
            if (fails.get()
                    && method.getName().equals("delete")
                    && arguments[0].toString().endsWith("04.log")) {
                throw new IOException("No space left on device");
            }
            try {
                return method.invoke(SegmentFiles.direct(), arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        SegmentFiles files = (SegmentFiles)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {SegmentFiles.class}, disk);
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, _ -> files)) {
            UUID partition = hosts.create("t", SMALL);
            write(hosts.leader(partition), "old", 12);
            hosts.seal(partition);
            fails.set(true);
            hosts.truncate(partition, 0);
            assertThat(replica(hosts, 1, partition).status().failure()).isPresent();
            hosts.stop(1);
            fails.set(false);
            hosts.start(1);
            copy(hosts, partition, "new", 0, 1);

            assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=new");
            assertThat(hosts.host(1).setAside().list())
                    .singleElement()
                    .satisfies(kept -> assertThat(records(kept.path())).isEqualTo(old(0, 12)));
        }
    }

    @ParameterizedTest
    @CsvSource({"SYNC, 0", "SYNC, 8", "ASYNC, 0", "ASYNC, 8"})
    void committedRecordsThatALeaderWithAnOutdatedDiskLacksAreKept(FlushMode flush, int startOffset) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, flush)) {
            UUID partition = hosts.create("t", SMALL);
            write(hosts.leader(partition), "old", 6);
            soon().until(() -> replica(hosts, 3, partition).offsets().highWatermark() == 6);
            hosts.stop(3);
            hosts.stop(2);
            Path outdated = directory.resolve("outdated");
            try (Stream<Path> files = Files.walk(hosts.directory(2))) {
                for (Path file : files.toList()) {
                    Files.copy(file, outdated.resolve(hosts.directory(2).relativize(file)));
                }
            }
            hosts.start(2);
            write(hosts.leader(partition), "old", 6);
            hosts.leader(partition).trimTo(startOffset).get();
            soon().until(() -> replica(hosts, 1, partition).offsets().highWatermark() == 12);
            int epoch = hosts.leader(partition).leadership().epoch();
            hosts.stop(2);
            hosts.stop(1);
            Utils.delete(hosts.directory(2).toFile());
            Files.move(outdated, hosts.directory(2));
            hosts.start(2);
            hosts.start(3);
            // These hosts have no metadata that tells them of the epochs which they have missed.
            while (hosts.leader(partition).leadership().epoch() <= epoch) {
                int leader = hosts.leader(partition).leadership().leader();
                hosts.handOver(partition, leader, leader == 2 ? 3 : 2);
            }
            write(hosts.leader(partition), "new", 1);

            hosts.start(1);

            if (flush == FlushMode.SYNC) {
                soon().untilAsserted(() -> assertThat(
                                replica(hosts, 1, partition).status().failure())
                        .get()
                        .asString()
                        .contains("old copy"));
                assertThat(replica(hosts, 1, partition).offsets().logEndOffset())
                        .isEqualTo(12);
                assertThat(hosts.host(1).setAside().list()).isEmpty();
                return;
            }
            // With log.flush=async a loss of power has the same effect, so the replica goes on.
            soon().until(() -> replica(hosts, 1, partition).offsets().highWatermark() == 7);
            assertThat(hosts.host(1).setAside().list()).singleElement().satisfies(kept -> {
                assertThat(kept.reason()).isEqualTo(SetAsideLog.Reason.DIVERGED);
                assertThat(records(kept.path())).isEqualTo(old(Math.max(6, startOffset), 12));
            });
        }
    }

    private static List<String> old(int from, int to) {
        return IntStream.range(from, to).mapToObj(offset -> offset + "=old").toList();
    }

    private static List<String> records(Path replica) throws IOException {
        List<String> records = new ArrayList<>();
        try (Stream<Path> files = Files.list(replica.resolve("log"))) {
            for (Path file : files.filter(one -> one.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                        .records()
                        .forEach(record -> records.add(record.offset() + "=" + Utils.utf8(record.value())));
            }
        }
        return records;
    }

    /** {@code JournalPowerLossTest} tries every step on the files alone. */
    @Test
    @Tag("search")
    void aPowerCutLeavesNoTruncationHalfDone() throws Exception {
        Seeds.run("power cut in a truncation", Seeds.bound(1, 3), random -> {
            AtomicReference<PowerLossFiles> disk = new AtomicReference<>(new PowerLossFiles(random.split()));
            Path home = Files.createTempDirectory(directory, "node");
            try (LocalHosts hosts = new LocalHosts(home, 1, FlushMode.SYNC, id -> disk.get())) {
                UUID partition = hosts.create("t", SMALL);
                write(hosts.leader(partition), "old", 12);
                hosts.seal(partition);
                // This empties the journal. The power cut spares RocksDB, where a log that fails with records in the
                // journal
                // would note them as lost.
                hosts.stop(1);
                hosts.start(1);
                hosts.leader(partition);
                // Records are set aside on the real file system, which has no segments in this test.
                Files.createDirectories(hosts.directory(1).resolve("partitions/" + partition + "/log"));
                disk.get().cutPowerAtStep(random.nextInt(30));
                hosts.truncate(partition, 2);
                disk.get().cutPower();
                hosts.stop(1);
                disk.set(disk.get().afterPowerLoss(random));

                hosts.open(1, SMALL);
                assertThat(replica(hosts, 1, partition).status().failure()).isEmpty();
                assertThat(replica(hosts, 1, partition).offsets().logEndOffset())
                        .as("the truncation has not begun, or is finished")
                        .isIn(12L, 2L);
                hosts.stop(1);
                hosts.start(1);
                assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=old", "1=old");
            }
        });
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
    }

    private static PartitionReplica replica(LocalHosts hosts, int node, UUID partition) {
        return hosts.host(node).replica(partition).orElseThrow();
    }

    private static TruncationPoint.Found point(LocalHosts hosts, UUID partition, long forkOffset) {
        return (TruncationPoint.Found) soon().until(
                        () -> hosts.leader(partition)
                                .truncationPoint(forkOffset)
                                .get(),
                        TruncationPoint.Found.class::isInstance);
    }

    private static void write(PartitionReplica leader, String value, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            append(leader, Batches.of(value));
        }
    }

    private static void append(PartitionReplica leader, ByteBuffer batch) throws Exception {
        assertThat(leader.append(batch, Acks.MAJORITY).get()).isInstanceOf(AppendOutcome.Appended.class);
    }

    /** Appends copied batches, each again if the leader changes. */
    private static void copy(LocalHosts hosts, UUID partition, String value, long from, long to) {
        for (long offset = from; offset < to; offset++) {
            ByteBuffer batch = Batches.of(value);
            BatchHeader.writeBaseOffset(batch, 0, offset);
            ByteBuffer copied = BatchHeader.parse(batch, 0).copied(batch, offset);
            soon().until(
                            () -> hosts.leader(partition)
                                    .append(copied.duplicate(), Acks.MAJORITY)
                                    .get(),
                            outcome -> !(outcome instanceof AppendOutcome.Refused));
        }
    }

    /** Sends the first batch of a transaction, which waits for the coordinator's answer. */
    static CompletableFuture<AppendOutcome> transact(
            PartitionReplica leader, long producer, CompletableFuture<Optional<AppendOutcome.Refused>> answer) {
        ProducerContext context = new ProducerContext() {
            @Override
            public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
                return answer;
            }

            @Override
            public boolean isEarlierBatchMissing() {
                return false;
            }
        };
        return leader.append(Batches.transactional(producer, 0, 0, "value"), Acks.MAJORITY, context, () -> {});
    }

    static AppendOutcome end(PartitionReplica leader, long producer, boolean commits) throws Exception {
        return leader.endTransaction(new TransactionEnd(producer, (short) 1, commits, 1, TransactionEnd.ToldBy.EPOCH))
                .get();
    }
}
