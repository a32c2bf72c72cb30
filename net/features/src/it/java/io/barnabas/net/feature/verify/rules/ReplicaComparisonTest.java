package io.barnabas.net.feature.verify.rules;

import static io.barnabas.net.feature.verify.rules.ModelPartition.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.DigestPage;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.admin.message.Verification.Example;
import io.barnabas.net.admin.message.Verification.Outcome;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ReplicaComparisonTest {
    private static final List<ReplicaName> NAMES =
            List.of(new ReplicaName(0, 1), new ReplicaName(1, 1), new ReplicaName(2, 1));
    private static final int MEGABYTE = 1 << 20;

    @TempDir
    Path directory;

    private interface BeforeRead {
        void run(int node, DigestPage.Query query) throws IOException;
    }

    private static Verification compare(ModelPartition partition, int pageBytes, long memoryBytes, BeforeRead before) {
        return ReplicaComparison.run(
                NAMES,
                new ReplicaComparison.Source() {
                    @Override
                    public DigestPage read(int node, DigestPage.Query query) throws IOException {
                        before.run(node, query);
                        return partition.replicas.get(node).read(query, pageBytes);
                    }

                    @Override
                    public void pause() {
                        partition.catchUp();
                    }
                },
                memoryBytes);
    }

    private static Verification compare(ModelPartition partition) {
        return compare(partition, MEGABYTE, MEGABYTE, (_, _) -> {});
    }

    /** Compares with small pages and little memory, while bursts of changes happen between the reads. */
    private static Verification compareUnderLoad(ModelPartition partition, SplittableRandom random, boolean trims) {
        AtomicInteger bursts = new AtomicInteger(5);
        return compare(partition, random.nextInt(100, 2_000), random.nextInt(200, 1_500), (_, _) -> {
            if (random.nextInt(10) == 0 && bursts.getAndDecrement() > 0) {
                steps(partition, random.nextInt(60), trims);
            }
        });
    }

    private static void steps(ModelPartition partition, int count, boolean trims) throws IOException {
        for (int i = 0; i < count; i++) {
            partition.step(trims);
        }
    }

    private ModelPartition partition() throws IOException {
        return new ModelPartition(directory, new SplittableRandom(1));
    }

    @Test
    void healthyReplicasAreEqualWhateverTheirProgress() throws Exception {
        Seeds.run("healthy replicas", 60, random -> {
            try (ModelPartition partition = new ModelPartition(directory, random)) {
                for (int policy = 0; policy < 2; policy++) {
                    partition.compacts = random.nextInt(4) > 0;
                    steps(partition, 50, true);
                    Verification result = compareUnderLoad(partition, random, true);
                    assertThat(result.outcome()).as(result.toString()).isEqualTo(Outcome.EQUAL);
                }
            }
        });
    }

    @Test
    void aMissedBatchIsFoundUnderLoad() throws Exception {
        Seeds.run("a missed batch", 25, random -> {
            try (ModelPartition partition = new ModelPartition(directory, random)) {
                int damaged = random.nextInt(3);
                int kind = random.nextInt(4);
                partition.write(record("anna", "valid"));
                steps(partition, 30, false);
                if (kind < 2) {
                    partition.write(record("anna", kind == 0 ? null : "newer"));
                } else {
                    partition.writeInTransaction(9, record("anna", "in a transaction"));
                    partition.end(9, kind == 3);
                }
                partition.replicas.get(damaged).missNewest();
                if (kind == 2) {
                    partition.end(9, true);
                }
                partition.end(0, true);
                partition.end(1, true);
                steps(partition, 30, false);
                partition.catchUp();

                // Like any reader, a comparison can miss a tombstone if it takes longer than delete.retention.ms.
                partition.timePasses = kind != 0;
                Verification result = compareUnderLoad(partition, random, false);

                assertThat(result.outcome()).isEqualTo(Outcome.DIFFERENT);
                assertThat(result.toReplace((damaged + 1) % 3))
                        .extracting(Verification.Replica::node)
                        .containsExactly(damaged);
                assertThat(result.toReplace(damaged)).hasSize(2);
                assertThat(result.replicas().get(damaged).isStuck()).isEqualTo(kind == 3);
                assertThat(result.examples().stream()
                                .map(Example::key)
                                .filter(Objects::nonNull)
                                .distinct())
                        .isEqualTo(kind == 3 ? List.of() : List.of("anna"));
            }
        });
    }

    @Test
    void moreKeysThanFitIntoMemoryOrAPageAreEachCountedOnce() throws IOException {
        try (ModelPartition partition = partition()) {
            for (String value : Arrays.asList("old", null)) {
                partition.write(IntStream.range(0, 20_000)
                        .mapToObj(key -> record("key-" + key, value))
                        .toArray(SimpleRecord[]::new));
            }
            partition.replicas.get(1).missNewest();
            partition.write(record("last", "value"));

            Verification result = compare(partition, MEGABYTE, 400_000, (_, _) -> {});

            assertThat(result.differingKeys()).isEqualTo(20_000);
            assertThat(result.examples()).hasSize(30);
        }
    }

    @Test
    void aRoundKeepsAllKeysUpToItsBoundWithinItsCapacity() {
        long[] all = new SplittableRandom(1).longs(10_000, 1, 5_000).toArray();
        SuspectKeys suspects = new SuspectKeys(50, 100);
        Arrays.stream(all).forEach(suspects::add);
        assertThat(suspects.sorted())
                .hasSizeBetween(75, 100)
                .isEqualTo(Arrays.stream(all)
                        .filter(key -> key > 50 && key <= suspects.upTo())
                        .distinct()
                        .sorted()
                        .toArray());
    }

    @Test
    void everyFieldOfARecordIsCompared() throws IOException {
        SimpleRecord right = record("ab", "c");
        for (SimpleRecord wrong : List.of(
                record("a", "bc"),
                record("ab", "d"),
                record("ab", null),
                record(null, "c"),
                new SimpleRecord(8, right.key(), right.value()),
                new SimpleRecord(7, right.key(), right.value(), new Header[] {new RecordHeader("name", null)}))) {
            try (ModelPartition partition = partition()) {
                partition.write(right);
                partition.replicas.get(2).missNewest();
                partition
                        .replicas
                        .get(2)
                        .append(MemoryRecords.withRecords(Compression.NONE, wrong)
                                .buffer());

                Verification result = compare(partition);

                assertThat(result.differingRecords()).isOne();
                assertThat(result.examples()).hasSize(3).startsWith(new Example("ab", 0, 0L, "c"));
            }
        }
    }

    /** Nodes of different releases compare these bytes. */
    @Test
    void fingerprintsNeverChange() throws IOException {
        try (ModelPartition partition = partition()) {
            SimpleRecord plain = record("anna", "Lisbon");
            partition.write(
                    new SimpleRecord(7, plain.key(), plain.value(), new Header[] {new RecordHeader("h", null)}));
            partition.catchUp();
            DigestPage page = partition
                    .replicas
                    .getFirst()
                    .read(new DigestPage.Query(0, 1, DigestPage.Detail.FINGERPRINTS), MEGABYTE);
            assertThat(HexFormat.of().formatHex(page.packed().array()))
                    .isEqualTo("00000000000000002aabcdaabc4b6867280f2c4da356b0c201");
        }
    }

    @Test
    void aGapIsNotEqualUnlessTheTopicIsKnownToHaveBeenCompacted() throws IOException {
        try (ModelPartition partition = partition()) {
            partition.write(record(null, "first"));
            partition.replicas.get(0).missNewest();
            partition.write(record(null, "second"));
            assertThat(compare(partition).outcome()).isEqualTo(Outcome.EQUAL);
            partition.compacts = false;
            assertThat(compare(partition).outcome()).isEqualTo(Outcome.INCOMPLETE);
        }
    }

    @Test
    void aReplicaThatFailsOrIsReplacedAtAnyReadIsNotEqual() throws IOException {
        try (ModelPartition partition = partition()) {
            steps(partition, 100, false);
            partition.catchUp();
            AtomicInteger reads = new AtomicInteger();
            assertThat(compare(partition, 1_000, MEGABYTE, (_, _) -> reads.incrementAndGet())
                            .outcome())
                    .isEqualTo(Outcome.EQUAL);
            for (int failing = 0; failing < reads.get(); failing++) {
                AtomicInteger left = new AtomicInteger(failing);
                boolean isReplaced = failing >= NAMES.size() && failing % 2 == 0;
                Verification result = compare(partition, 1_000, MEGABYTE, (node, _) -> {
                    if (left.getAndDecrement() == 0) {
                        if (!isReplaced) {
                            throw new IOException("it is down");
                        }
                        partition.replicas.get(node).logId++;
                    }
                });
                assertThat(result.outcome()).isEqualTo(Outcome.INCOMPLETE);
                assertThat(result.problems()).hasSize(1);
            }
        }
    }

    @Test
    void aReplicaThatStaysBehindIsNeitherEqualNorStuck() throws IOException {
        try (ModelPartition partition = partition()) {
            partition.writeInTransaction(9, record("anna", "value"));
            partition.end(9, true);
            partition.replicas.get(2).missNewest();
            partition.catchUp();

            Verification result = compare(partition);

            assertThat(result.outcome()).isEqualTo(Outcome.INCOMPLETE);
            assertThat(result.summary())
                    .isEqualTo("the replica on node 2 was not compared: it has not caught up to offset 2");
        }
    }

    @Test
    void replicasWithTheSameRecordsSendOnlyDigests() throws IOException {
        try (ModelPartition partition = partition()) {
            partition.compacts = false;
            steps(partition, 100, false);
            Verification result = compare(
                    partition,
                    MEGABYTE,
                    MEGABYTE,
                    (_, query) -> assertThat(query.detail()).isEqualTo(DigestPage.Detail.DIGEST));
            assertThat(result.outcome()).isEqualTo(Outcome.EQUAL);
            assertThat(result.toOffset()).isPositive();
        }
    }
}
