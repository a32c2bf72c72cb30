package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionEnd.ToldBy;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.ForwardingChannel;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions in one partition, with real replicas and real files. What their coordinator would say is said here. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TransactionsTest {

    @TempDir
    Path directory;

    @Test
    void consumersOfCommittedRecordsSeeNeitherOpenNorAbortedOnes() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            append(leader, Batches.of("plain"));
            write(leader, 1, 0, 0, "a1");
            write(leader, 2, 0, 0, "b1");
            append(leader, Batches.of("later"));
            assertThat(committed(leader)).containsExactly("plain");
            assertThat(leader.offsets()).isEqualTo(new PartitionReplica.Offsets(0, 4, 4, 1));

            CompletableFuture<Void> woken = new CompletableFuture<>();
            leader.whenAbove(1, IsolationLevel.READ_COMMITTED, () -> woken.complete(null));
            end(leader, 1, 1, false);
            assertThat(woken).succeedsWithin(Duration.ofMinutes(3));
            assertThat(committed(leader)).containsExactly("plain");
            end(leader, 2, 1, true);
            assertThat(committed(leader)).containsExactly("plain", "b1", "later");
            assertThat(leader.offsets().lastStableOffset()).isEqualTo(6);
            assertThat(leader.offsetFor(new OffsetQuery.Latest(), IsolationLevel.READ_COMMITTED)
                            .get()
                            .offset())
                    .isEqualTo(6);
        }
    }

    @Test
    void anEndIsWrittenOnceAndFencesWhatIsLate() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            Coordinator coordinator = new Coordinator();
            CompletableFuture<AppendOutcome> late = coordinator.send(leader, Batches.transactional(1, 0, 0, "late"));
            await().until(() -> !coordinator.questions.isEmpty());
            end(leader, 1, 1, true);
            assertThat(leader.endTransaction(new TransactionEnd(1, (short) 1, true, 1, ToldBy.EPOCH))
                            .get())
                    .isEqualTo(new AppendOutcome.Duplicate(0, 0));
            coordinator.answer(Optional.empty());
            assertThat(late.get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.INVALID_PRODUCER_EPOCH));
        }
    }

    /** Of the older protocol, in which a transaction does not change the epoch: only the marker tells that one has ended. */
    @Test
    void aVerificationBeforeAMarkerDoesNotCoverTheNextTransaction() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            Coordinator coordinator = new Coordinator();
            CompletableFuture<AppendOutcome> first = coordinator.send(leader, Batches.transactional(1, 0, 0, "a"));
            CompletableFuture<AppendOutcome> second = coordinator.send(leader, Batches.transactional(1, 0, 1, "b"));
            await().until(() -> !coordinator.questions.isEmpty());
            assertThat(leader.endTransaction(new TransactionEnd(1, (short) 0, false, 1, ToldBy.NUMBER))
                            .get())
                    .isInstanceOf(AppendOutcome.Appended.class);
            coordinator.answer(Optional.empty());
            coordinator.answer(Optional.empty());
            assertThat(first.get()).isEqualTo(new AppendOutcome.Appended(1, 0));
            assertThat(second.get()).isEqualTo(new AppendOutcome.Appended(2, 0));
            assertThat(coordinator.questions)
                    .as("only the first one asked again")
                    .isEmpty();
        }
    }

    @Test
    void aBatchThatComesBeforeTheLastMarkerWaitsForItAndIsAskedForAgainAtOnce() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 1, 0, 0, "a");
            Coordinator coordinator = new Coordinator();
            CompletableFuture<AppendOutcome> next = coordinator.send(leader, Batches.transactional(1, 1, 0, "b"));
            await().until(() -> coordinator.questions.size() == 1);

            end(leader, 1, 1, true);
            await().until(() -> coordinator.questions.size() == 2);
            coordinator.answer(Optional.empty());
            coordinator.answer(Optional.empty());
            assertThat(next.get()).isEqualTo(new AppendOutcome.Appended(2, 0));

            CompletableFuture<AppendOutcome> unended = coordinator.send(leader, Batches.transactional(1, 2, 0, "c"));
            coordinator.answer(Optional.empty());
            assertThat(unended.get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.TRANSACTION_BEFORE));
        }
    }

    @Test
    void noBatchOvertakesThoseThatWaitForTheCoordinator() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            for (int round = 0; round < 200; round++) {
                short epoch = (short) round;
                Coordinator coordinator = new Coordinator();
                List<CompletableFuture<AppendOutcome>> sent = new ArrayList<>();
                sent.add(coordinator.send(leader, Batches.transactional(1, epoch, 0, "v0")));
                CompletableFuture<Void> answer = CompletableFuture.runAsync(() -> {
                    try {
                        coordinator.answer(Optional.empty());
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                });
                for (int i = 1; i < 20; i++) {
                    sent.add(coordinator.send(leader, Batches.transactional(1, epoch, i, "v" + i)));
                }
                answer.get();
                for (CompletableFuture<AppendOutcome> each : sent) {
                    assertThat(each.get()).isInstanceOf(AppendOutcome.Appended.class);
                }
                assertThat(coordinator.questions).isEmpty();
                end(leader, 1, epoch + 1, true);
            }
        }
    }

    @Test
    void nothingEntersThatTheCoordinatorRefusesAndNothingWaitsOnAfterAStop() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            Coordinator coordinator = new Coordinator();
            CompletableFuture<AppendOutcome> first = coordinator.send(leader, Batches.transactional(1, 0, 0, "a"));
            CompletableFuture<AppendOutcome> behind = coordinator.send(leader, Batches.transactional(1, 0, 1, "b"));
            AppendOutcome.Refused refusal = new AppendOutcome.Refused(AppendRefusal.NOT_IN_TRANSACTION, "no");
            coordinator.answer(Optional.of(refusal));
            assertThat(first.get()).isEqualTo(refusal);
            assertThat(behind.get()).isEqualTo(refusal);

            CompletableFuture<AppendOutcome> left = coordinator.send(leader, Batches.transactional(1, 0, 0, "c"));
            hosts.stop(1);
            assertThat(left.get()).isInstanceOf(AppendOutcome.Refused.class);
        }
    }

    @Test
    void anUnknownProducerIsTakenUnlessWhatComesBeforeWasTurnedAway() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            Coordinator producer = new Coordinator();
            producer.isEarlierMissing = true;
            assertThat(producer.send(leader, Batches.idempotent(1, (short) 0, 5, "early"))
                            .get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_LEADER));
            producer.isEarlierMissing = false;
            append(leader, Batches.idempotent(1, (short) 0, 4, "first"));
            producer.isEarlierMissing = true;
            assertThat(producer.send(leader, Batches.idempotent(1, (short) 0, 5, "next"))
                            .get())
                    .as("the producer is known now")
                    .isInstanceOf(AppendOutcome.Appended.class);
            assertThat(producer.send(leader, Batches.idempotent(1, (short) 0, 7, "early"))
                            .get())
                    .as("6 was turned away")
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_LEADER));
            producer.isEarlierMissing = false;
            assertThat(producer.send(leader, Batches.idempotent(1, (short) 0, 7, "lost before"))
                            .get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.OUT_OF_ORDER_SEQUENCE));
        }
    }

    @Test
    void aTransactionDoesNotBeginWithALaterBatchWhileTheFirstIsToComeAgain() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT));
            write(leader, 1, 0, 0, "a");
            assertThat(leader.endTransaction(new TransactionEnd(1, (short) 0, true, 1, ToldBy.NUMBER))
                            .get())
                    .isInstanceOf(AppendOutcome.Appended.class);
            Coordinator coordinator = new Coordinator();
            coordinator.isEarlierMissing = true;
            assertThat(coordinator
                            .send(leader, Batches.transactional(1, 0, 2, "c"))
                            .get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_LEADER));
            assertThat(coordinator.questions).isEmpty();
            write(leader, 1, 0, 1, "b");
            assertThat(Batches.readAll(leader)).contains("0=a", "2=b");
        }
    }

    @Test
    void restartsLeaderChangesAndCopiesKeepWhatWasAborted() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica first = hosts.leader(partition);
            write(first, 1, 0, 0, "aborted");
            write(first, 2, 0, 0, "committed");
            end(first, 1, 1, false);
            write(first, 3, 0, 0, "open");
            end(first, 2, 1, true);
            int gone = first.leadership().leader();
            hosts.stop(gone);

            PartitionReplica second = hosts.leader(partition);
            assertThat(committed(second)).containsExactly("committed");
            end(second, 3, 1, false);
            assertThat(committed(second)).containsExactly("committed");
            write(second, 1, 1, 0, "next");
            end(second, 1, 2, true);

            hosts.start(gone);
            PartitionReplica back = hosts.host(gone).replica(partition).orElseThrow();
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> back.offsets().lastStableOffset()
                            == second.offsets().logEndOffset());
            assertThat(committed(back)).containsExactly("committed", "next");
            for (int node = 1; node <= 3; node++) {
                hosts.stop(node);
            }
            for (int node = 1; node <= 3; node++) {
                hosts.start(node);
            }
            assertThat(committed(hosts.leader(partition))).containsExactly("committed", "next");
        }
    }

    @Test
    void aLeaderShowsNothingOfATransactionWhoseEndIsOnOtherDisksOnly() throws Exception {
        AtomicReference<CountDownLatch> disk = new AtomicReference<>(new CountDownLatch(0));
        SegmentFiles stalling = new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public FileChannel open(Path file) throws IOException {
                try {
                    disk.get().await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                return super.open(file);
            }
        };
        LogConfig aFileForEachBatch = LogConfig.DEFAULT.with(new LogConfig.Segments(1, 3_600_000, 0));
        try (LocalHosts hosts =
                new LocalHosts(directory, 3, FlushMode.SYNC, id -> id == 1 ? stalling : SegmentFiles.direct())) {
            PartitionReplica leader = hosts.leader(hosts.create("t", aFileForEachBatch));
            assertThat(leader.leadership().leader()).isEqualTo(1);
            write(leader, 1, 0, 0, "aborted");
            write(leader, 2, 0, 0, "open");
            disk.set(new CountDownLatch(1));
            end(leader, 1, 1, false);
            assertThat(committed(leader)).isEmpty();
            assertThat(leader.offsets().lastStableOffset()).isZero();
            disk.get().countDown();
            await().until(() -> leader.offsets().lastStableOffset() == 1);
            assertThat(committed(leader)).isEmpty();
        }
    }

    /** Followers serve consumers, compact and index schedules while they truncate. A restart puts the marker into a snapshot. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatWasAbortedStaysHiddenThroughoutATruncation(boolean restarts) throws Exception {
        AtomicReference<PartitionReplica> watched = new AtomicReference<>();
        List<Object> seen = new CopyOnWriteArrayList<>();
        SegmentFiles files = readingDuringTruncations(watched, seen);
        try (LocalHosts hosts =
                new LocalHosts(directory, 3, FlushMode.SYNC, id -> id == 1 ? files : SegmentFiles.direct())) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(partition);
            assertThat(leader.leadership().leader()).isEqualTo(1);
            watched.set(leader);
            write(leader, 1, 0, 0, "aborted");
            end(leader, 1, 1, false);
            append(leader, Batches.of("plain"));
            write(leader, 2, 0, 0, "committed later");

            hosts.network().dropRecordsOf(1);
            var _ = leader.endTransaction(new TransactionEnd(2, (short) 1, false, 1, ToldBy.EPOCH));
            await().atMost(Duration.ofMinutes(3)).until(() -> leader.offsets().logEndOffset() == 5);
            hosts.network().cutOff(1);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> hosts.leader(partition).leadership().leader() != 1
                            && !leader.leadership().local());
            end(hosts.leader(partition), 2, 1, true);
            if (restarts) {
                hosts.stop(1);
                watched.set(hosts.start(1).replica(partition).orElseThrow());
            }
            hosts.network().join(1);

            await().atMost(Duration.ofMinutes(3)).until(() -> !seen.isEmpty());
            assertThat(seen).containsOnly(List.of("plain"));
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(
                            () -> assertThat(committed(watched.get())).containsExactly("plain", "committed later"));
        }
    }

    /** The other two disks are put back to a time before the abort marker, so the follower has to give up a committed one. */
    @Test
    void whatWasAbortedStaysHiddenWhenItsCommittedMarkerIsTruncated() throws Exception {
        AtomicReference<PartitionReplica> watched = new AtomicReference<>();
        List<Object> seen = new CopyOnWriteArrayList<>();
        SegmentFiles files = readingDuringTruncations(watched, seen);
        // With SYNC, the follower would stop instead of truncating.
        try (LocalHosts hosts =
                new LocalHosts(directory, 3, FlushMode.ASYNC, id -> id == 1 ? files : SegmentFiles.direct())) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            write(hosts.leader(partition), 1, 0, 0, "aborted");
            awaitHighWatermark(hosts, partition, 1);
            for (int node : List.of(2, 3)) {
                hosts.stop(node);
                copy(hosts.directory(node), directory.resolve("copy-" + node));
                hosts.start(node);
            }
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !(hosts.leader(partition)
                                    .endTransaction(new TransactionEnd(1, (short) 1, false, 1, ToldBy.EPOCH))
                                    .get()
                            instanceof AppendOutcome.Refused));
            awaitHighWatermark(hosts, partition, 2);
            watched.set(hosts.host(1).replica(partition).orElseThrow());

            hosts.network().cutOff(1);
            hosts.stop(2);
            hosts.stop(3);
            hosts.skipEpochsTo(100);
            for (int node : List.of(2, 3)) {
                Utils.delete(hosts.directory(node).toFile());
                Files.move(directory.resolve("copy-" + node), hosts.directory(node));
                hosts.start(node);
            }
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> hosts.leader(partition).leadership().leader() != 1
                            && !watched.get().leadership().local());
            append(hosts.leader(partition), Batches.of("plain"));
            hosts.network().join(1);

            await().atMost(Duration.ofMinutes(3)).until(() -> !seen.isEmpty());
            assertThat(seen).containsOnly(List.of());
            end(hosts.leader(partition), 1, 1, false);
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(committed(watched.get())).containsExactly("plain"));
        }
    }

    private static void awaitHighWatermark(LocalHosts hosts, UUID partition, long offset) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> Stream.of(1, 2, 3)
                        .allMatch(node -> hosts.host(node)
                                .replica(partition)
                                .filter(replica -> replica.offsets().highWatermark() == offset)
                                .isPresent()));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    /** The snapshot of a trim knows nothing of the transactions that began below it. */
    @Test
    void whatWasAbortedStaysHiddenAfterATrimThatFailed() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        AtomicBoolean hasFailed = new AtomicBoolean();
        SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public FileChannel open(Path file) throws IOException {
                if (fails.get() && file.getFileName().toString().startsWith("start-offset")) {
                    hasFailed.set(true);
                    throw new IOException("Input/output error");
                }
                return super.open(file);
            }
        };
        LogConfig aFileForEachBatch = LogConfig.DEFAULT.with(new LogConfig.Segments(1, 3_600_000, 0));
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, _ -> files)) {
            UUID partition = hosts.create("t", aFileForEachBatch);
            PartitionReplica leader = hosts.leader(partition);
            write(leader, 1, 0, 0, "aborted");
            end(leader, 1, 1, false);
            append(leader, Batches.of("plain"));

            fails.set(true);
            var _ = leader.trimTo(1);
            await().atMost(Duration.ofMinutes(3)).untilTrue(hasFailed);
            hosts.stop(1);
            fails.set(false);
            hosts.start(1);

            assertThat(hosts.leader(partition).offsets().logStartOffset()).isZero();
            assertThat(committed(hosts.leader(partition))).containsExactly("plain");
        }
    }

    /** Returns files that read a replica's committed records right after each truncation of its aborted transactions. */
    private static SegmentFiles readingDuringTruncations(AtomicReference<PartitionReplica> watched, List<Object> seen) {
        return new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public FileChannel open(Path file) throws IOException {
                return !file.endsWith(AbortedTransactions.NAME)
                        ? super.open(file)
                        : new ForwardingChannel(super.open(file)) {
                            @Override
                            public FileChannel truncate(long size) throws IOException {
                                super.truncate(size);
                                try {
                                    seen.add(committed(watched.get()));
                                } catch (Exception e) {
                                    seen.add(e);
                                }
                                return this;
                            }
                        };
            }
        };
    }

    @Test
    void compactionRemovesWhatWasAbortedAndThenItsMarkers() throws Exception {
        LogConfig compacted = LogConfig.DEFAULT
                .with(new LogConfig.Segments(2_000, 3_600_000, 500))
                .with(new LogConfig.Retention(false, -1, -1))
                .with(new LogConfig.Compaction(true, 100, 0, Long.MAX_VALUE, 0.01));
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", compacted));
            for (int i = 0; i < 60; i++) {
                write(leader, 1, i, 0, (i % 2 == 0 ? "aborted-" : "committed-") + i);
                end(leader, 1, i + 1, i % 2 != 0);
            }
            await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
                // Something new makes the log worth another cleaning.
                append(leader, Batches.keyed("other", "x".repeat(200)));
                assertThat(leader.status().sizeInBytes()).isLessThan(4_000);
                assertThat(committed(leader)).contains("committed-59").noneMatch(value -> value.startsWith("aborted"));
            });
            assertThat(committed(leader))
                    .as("the newest of the key, and what the newest segment holds")
                    .doesNotContain("committed-1");
            hosts.stop(1);
            hosts.start(1);
            PartitionReplica again = hosts.leader(leader.partitionId());
            assertThat(committed(again)).contains("committed-59").noneMatch(value -> value.startsWith("aborted"));
            assertThat(again.offsets().lastStableOffset())
                    .isEqualTo(again.offsets().logEndOffset());
        }
    }

    /** Hears what is asked about a producer's batches, and leaves the answers to the test. */
    private static final class Coordinator implements ProducerContext {

        private final BlockingQueue<CompletableFuture<Optional<AppendOutcome.Refused>>> questions =
                new LinkedBlockingQueue<>();
        private volatile boolean isEarlierMissing;

        @Override
        public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
            CompletableFuture<Optional<AppendOutcome.Refused>> answer = new CompletableFuture<>();
            questions.add(answer);
            return answer;
        }

        @Override
        public boolean isEarlierBatchMissing() {
            return isEarlierMissing;
        }

        /** Waits for a question and answers it. */
        void answer(Optional<AppendOutcome.Refused> refusal) throws InterruptedException {
            questions.take().complete(refusal);
        }

        CompletableFuture<AppendOutcome> send(PartitionReplica leader, ByteBuffer batch) {
            return leader.append(batch, Acks.MAJORITY, this, () -> {});
        }
    }

    /** Sends a transaction's first batch, and the coordinator lets it in. */
    private static void write(PartitionReplica leader, long producer, int epoch, int sequence, String value)
            throws Exception {
        Coordinator coordinator = new Coordinator();
        CompletableFuture<AppendOutcome> written =
                coordinator.send(leader, Batches.transactional(producer, epoch, sequence, value));
        coordinator.answer(Optional.empty());
        assertThat(written.get()).isInstanceOf(AppendOutcome.Appended.class);
    }

    private static void append(PartitionReplica leader, ByteBuffer batch) throws Exception {
        assertThat(leader.append(batch, Acks.MAJORITY).get()).isInstanceOf(AppendOutcome.Appended.class);
    }

    private static void end(PartitionReplica leader, long producer, int epoch, boolean committed) throws Exception {
        assertThat(leader.endTransaction(new TransactionEnd(producer, (short) epoch, committed, 1, ToldBy.EPOCH))
                        .get())
                .isInstanceOf(AppendOutcome.Appended.class);
    }

    /** Reads as Kafka's consumer does with {@code isolation.level=read_committed}. */
    @SuppressWarnings("ModifiedButNotUsed") // removeIf reads it.
    private static List<String> committed(PartitionReplica replica) throws Exception {
        List<String> values = new ArrayList<>();
        long offset = replica.offsets().logStartOffset();
        while (offset < replica.offsets().lastStableOffset()) {
            ReadOutcome.Records read =
                    (ReadOutcome.Records) replica.read(offset, 100, true, IsolationLevel.READ_COMMITTED);
            Set<Long> aborting = new HashSet<>();
            List<AbortedTransaction> aborted = new ArrayList<>(read.aborted());
            for (MutableRecordBatch batch : MemoryRecords.readableRecords(Batches.bytesOf(read.records()))
                    .batches()) {
                aborted.removeIf(transaction ->
                        transaction.firstOffset() <= batch.lastOffset() && aborting.add(transaction.producerId()));
                if (batch.isControlBatch()) {
                    aborting.remove(batch.producerId());
                } else if (!batch.isTransactional() || !aborting.contains(batch.producerId())) {
                    for (Record record : batch) {
                        values.add(StandardCharsets.UTF_8.decode(record.value()).toString());
                    }
                }
                offset = batch.nextOffset();
            }
        }
        return values;
    }
}
