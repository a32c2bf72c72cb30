package io.barnabas.net.feature.find;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.net.admin.message.find.Cursor;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Findings.Reason;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.admin.message.find.Match;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.feature.find.rules.RecordMatcher;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionSearchTest {

    @TempDir
    private Path directory;

    private FakeReplica replica;

    /** The key at each offset. */
    private final List<String> keys = new ArrayList<>();

    private long timeoutNs = TimeUnit.MINUTES.toNanos(1);
    private LongUnaryOperator quota = _ -> 0;

    private Supplier<Optional<Set<Long>>> committing = () -> Optional.of(Set.of());

    @BeforeEach
    void open() {
        replica = new FakeReplica(UUID.randomUUID(), "orders", 0, 1, directory);
    }

    @AfterEach
    void close() throws Exception {
        assertThat(replica.openSlices()).isZero();
        replica.close();
    }

    @Test
    void pagesHaveEveryMatchOnceWhateverTheFiltersAndTheLimit() {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        while (keys.size() < 2_000) {
            append(
                    new byte[3],
                    random.ints(random.nextInt(1, 60), 0, 80)
                            .mapToObj(number -> "k" + number)
                            .toArray(String[]::new));
        }
        long start = random.nextInt(300);
        replica.trim(start);
        long end = keys.size();
        replica.stableAt(end);
        appendInTransaction(1, "k0", "k1", "k2");

        for (int round = 0; round < 30; round++) {
            List<String> wanted = random.ints(random.nextInt(1, 4), 0, 80)
                    .mapToObj(number -> "k" + number)
                    .toList();
            PartitionReplica searched = round % 3 == 0 ? replica : withFilters(random);
            int limit = random.nextInt(1, 40);
            List<Long> offsets = new ArrayList<>();
            for (long below = Cursor.END; below > 0; ) {
                Findings page = search(searched, limit, below, wanted);
                assertThat(page.records()).hasSizeLessThanOrEqualTo(limit);
                assertThat(page.mayLackNewer()).isFalse();
                page.records().forEach(match -> offsets.add(match.offset()));
                below = page.partitions().getFirst().below();
            }
            assertThat(offsets.reversed())
                    .as("-Dseed=" + seed)
                    .isEqualTo(LongStream.range(start, end)
                            .filter(offset -> wanted.contains(keys.get((int) offset)))
                            .boxed()
                            .toList());
        }
    }

    /** Returns the replica with filters whose steps have any length, and which are wrong now and then. */
    private PartitionReplica withFilters(SplittableRandom random) {
        return (PartitionReplica) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PartitionReplica.class}, (_, method, arguments) -> {
                    if (!method.getName().equals("lastCandidates")) {
                        return method.invoke(replica, arguments);
                    }
                    long to = (long) arguments[2];
                    long lowest = Math.max((long) arguments[1], to - random.nextInt(1, 400));
                    while (to > lowest && random.nextInt(200) > 0 && !arguments[0].equals(termAt(to - 1))) {
                        to--;
                    }
                    return new OffsetRange(Math.max(lowest, to - random.nextInt(1, 30)), to);
                });
    }

    private SearchTerm termAt(long offset) {
        return new SearchTerm.Key(ByteBuffer.wrap(keys.get((int) offset).getBytes(UTF_8)));
    }

    @Test
    void aRecordThatDecompressesToMuchIsCutAndFillsTheAnswer() {
        append(new byte[1], "a");
        append(new byte[5 * Findings.MAX_BYTES], "a");

        Findings first = search("a");

        assertThat(first.records()).singleElement().satisfies(match -> {
            assertThat(match.cut()).isTrue();
            assertThat(match.value()).hasSize(Findings.MAX_BYTES);
        });
        assertThat(reasons(first)).containsExactly(Reason.LIMIT);
        assertThat(first.cursor()).contains("0:1");
    }

    @Test
    void aSearchThatCannotGoOnSaysWhyAndWhere() {
        append(new byte[1], "a", "b");

        quota = _ -> TimeUnit.HOURS.toMillis(1);
        assertThat(reasons(search("a"))).containsExactly(Reason.QUOTA);
        quota = _ -> 0;

        timeoutNs = 0;
        Findings late = search("a");
        assertThat(reasons(late)).containsExactly(Reason.TIMEOUT);
        assertThat(late.mayLackNewer()).isTrue();
        assertThat(late.cursor()).contains("0:2");
        timeoutNs = TimeUnit.MINUTES.toNanos(1);

        replica.loading(true);
        replica.lead(new PartitionReplica.Leadership(2, 9, false));
        assertThat(replica.read(0, 1, true)).isInstanceOf(ReadOutcome.Loading.class);
        assertThat(reasons(search("a"))).containsExactly(Reason.NO_LEADER);
        replica.loading(false);

        replica.breakReads("the disk has failed");
        assertThat(reasons(search("a"))).containsExactly(Reason.UNREADABLE);
    }

    @Test
    void aDamagedBatchIsReportedAndTheRecordsBelowItAreStillFound() throws IOException {
        append(new byte[1], "a");
        append(new byte[1], "a");
        try (Stream<Path> files = Files.walk(directory);
                FileChannel log = FileChannel.open(
                        files.filter(Files::isRegularFile).findFirst().orElseThrow(), StandardOpenOption.WRITE)) {
            log.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), log.size() - 3);
        }

        Findings findings = search("a");

        assertThat(findings.records()).extracting(Match::offset).containsExactly(0L);
        assertThat(findings.mayLackNewer()).isTrue();
        assertThat(findings.omissions().getFirst().message()).contains("offset 1", "CRC");
    }

    @Test
    void aCommittedMatchBehindAnOpenTransactionMakesTheAnswerIncomplete() {
        append(new byte[1], "plain");
        replica.stableAt(1);
        appendInTransaction(1, "open");
        append(new byte[1], "plain");
        appendInTransaction(2, "committed");
        appendInTransaction(3, "aborted");
        endTransaction(2, true);
        endTransaction(3, false);

        for (String key : List.of("open", "aborted")) {
            Findings findings = search(key);
            assertThat(findings.records()).isEmpty();
            assertThat(findings.omissions()).isEmpty();
            assertThat(findings.heldBackPartitions()).containsExactly(0);
        }
        // The timeout shortens the wait for the transaction, and may pass on a busy machine.
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(400);
        for (String key : List.of("plain", "committed")) {
            Findings findings = search(key);
            assertThat(findings.mayLackNewer()).isTrue();
            assertThat(reasons(findings)).containsAnyOf(Reason.OPEN_TRANSACTION, Reason.TIMEOUT);
        }
    }

    @Test
    void aTransactionThatWasCommittedBeforeItsMarkerArrivedIsFound() {
        append(new byte[1], "a");
        replica.stableAt(1);
        appendInTransaction(1, "a");

        committing = Optional::empty;
        assertThat(reasons(search("a"))).as("without a quorum").containsExactly(Reason.OPEN_TRANSACTION);

        committing = () -> {
            replica.stableAt(Long.MAX_VALUE);
            return Optional.of(Set.of(1L));
        };
        assertThat(search("a").records())
                .as("still committing")
                .extracting(Match::offset)
                .containsExactly(1L, 0L);

        replica.stableAt(1);
        committing = () -> {
            endTransaction(1, true);
            replica.stableAt(Long.MAX_VALUE);
            return Optional.of(Set.of());
        };
        assertThat(search("a").records())
                .as("completed during the search")
                .extracting(Match::offset)
                .containsExactly(1L, 0L);
    }

    @Test
    void aSearchWaitsForAShortTransactionThatHoldsBackAMatch() {
        append(new byte[1], "a");
        replica.stableAt(1);
        appendInTransaction(1, "other");
        append(new byte[1], "a");
        quota = bytes -> {
            if (bytes > 0) {
                replica.stableAt(Long.MAX_VALUE);
            }
            return 0;
        };

        Findings findings = search("a");

        assertThat(findings.records()).extracting(Match::offset).containsExactly(2L, 0L);
        assertThat(findings.omissions()).isEmpty();
        assertThat(findings.heldBackPartitions()).isEmpty();
    }

    @Test
    void aKeyIsFoundWhoseRecordCompactionReplacesDuringTheSearch() {
        append(new byte[1], "a");
        append(new byte[1], "b");
        PartitionReplica compacted = (PartitionReplica) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PartitionReplica.class}, (_, method, arguments) -> {
                    if (method.getName().equals("readBelow") && keys.size() == 2) {
                        append(new byte[1], "a");
                        replica.trim(1);
                    }
                    return method.getName().equals("compactionLimit")
                            ? Long.valueOf(keys.size())
                            : method.invoke(replica, arguments);
                });

        Findings findings = search(compacted, 1, Cursor.END, List.of("a"));

        assertThat(findings.records()).extracting(Match::offset).containsExactly(2L);
        assertThat(findings.omissions()).isEmpty();
    }

    private void append(byte[] value, String... batch) {
        keys.addAll(List.of(batch));
        SimpleRecord[] records = Stream.of(batch)
                .map(key -> new SimpleRecord(System.currentTimeMillis(), key.getBytes(UTF_8), value))
                .toArray(SimpleRecord[]::new);
        replica.append(
                        MemoryRecords.withRecords(Compression.gzip().build(), records)
                                .buffer(),
                        PartitionReplica.Acks.MAJORITY)
                .join();
    }

    private void appendInTransaction(long producerId, String... batch) {
        keys.addAll(List.of(batch));
        SimpleRecord[] records = Stream.of(batch)
                .map(key -> new SimpleRecord(System.currentTimeMillis(), key.getBytes(UTF_8), new byte[1]))
                .toArray(SimpleRecord[]::new);
        replica.append(
                        MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, 0, records)
                                .buffer(),
                        PartitionReplica.Acks.MAJORITY)
                .join();
    }

    private void endTransaction(long producerId, boolean committed) {
        keys.add("");
        replica.endTransaction(new TransactionEnd(producerId, (short) 0, committed, 0, TransactionEnd.ToldBy.NUMBER))
                .join();
    }

    private static List<Reason> reasons(Findings findings) {
        return findings.omissions().stream().map(Findings.Omission::reason).toList();
    }

    private Findings search(String key) {
        return search(replica, 10, Cursor.END, List.of(key));
    }

    private Findings search(PartitionReplica searched, int limit, long below, List<String> wanted) {
        FindRequest request = new FindRequest(
                "orders", wanted.getFirst(), KeyFormat.TEXT, new FindRequest.Options(limit, 1, null, false));
        List<byte[]> encodings = wanted.stream().map(key -> key.getBytes(UTF_8)).toList();
        BatchScanner scanner = new BatchScanner(
                System.nanoTime() + timeoutNs,
                quota,
                new Semaphore(1),
                DecompressionBudget.alone(),
                new RecordMatcher(request, encodings));
        return new PartitionSearch(searched, request, encodings, scanner, new CommittingProducers(committing))
                .run(below);
    }
}
