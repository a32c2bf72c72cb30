package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.LogSalvage;
import io.barnabas.log.segment.LogSurvey;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SpareBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only replica of a partition has lost files, or they are damaged: it goes on with what is left when it is told to. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class SalvageTest {

    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(600, 60_000, 100));
    private static final int RECORDS = 30;

    @TempDir
    Path directory;

    private LocalHosts hosts;

    @BeforeEach
    void start() throws Exception {
        hosts = new LocalHosts(directory, 1, FlushMode.SYNC);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void withoutWhatItHadPromisedAllRecordsAreThere() throws Exception {
        UUID partition = begin();
        List<String> all = Batches.readAll(hosts.leader(partition));
        hosts.stop(1);
        TestFolders.delete(hosts.directory(1).resolve("replicas"));
        hosts.start(1);
        assertThat(failure(partition).orElseThrow()).contains("Raft state is missing");
        hosts.recover(1, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).isEqualTo(all);
        restart();
        assertGoesOn(partition, all);
    }

    @Test
    void whicheverFileVanishesTheOthersAreRead() throws Exception {
        UUID first = begin();
        int files = TestFolders.pathsOf(replicaOf(first)).size() + 2;
        Map<UUID, List<String>> left = new HashMap<>();
        List<UUID> partitions = new ArrayList<>(List.of(first));
        while (partitions.size() < files) {
            partitions.add(begin());
        }
        List<String> all = Batches.readAll(hosts.leader(first));
        hosts.stop(1);
        List<Path> paths = TestFolders.pathsOf(replicaOf(first));
        partitions.subList(paths.size(), files).clear();
        for (int i = 0; i < paths.size(); i++) {
            left.put(partitions.get(i), without(all, paths.get(i), paths));
            TestFolders.delete(replicaOf(partitions.get(i)).resolve(paths.get(i)));
        }
        hosts.start(1);
        int stopped = 0;
        for (UUID partition : partitions) {
            if (failure(partition).isPresent()) {
                stopped++;
                assertThat(readableOffsets(partition))
                        .isEqualTo(left.get(partition).size());
                hosts.recover(1, partition);
            }
            assertGoesOn(partition, left.get(partition));
        }
        assertThat(stopped).as("the folder, log and each segment").isEqualTo(6);
        restart();
        for (UUID partition : partitions) {
            assertThat(Batches.readAll(hosts.leader(partition)).size())
                    .isEqualTo(left.get(partition).size() + 1);
        }
    }

    @Test
    void damageCostsTheBatchThatItIsIn() throws Exception {
        UUID partition = begin();
        List<String> left = new ArrayList<>(Batches.readAll(hosts.leader(partition)));
        hosts.stop(1);
        Path segment = replicaOf(partition).resolve("log/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        int batch = bytes.length / 2;
        bytes[batch] ^= 1;
        Files.write(segment, bytes);
        hosts.start(1);
        hosts.host(1).place(partition, hosts.directory(1)).get(60, TimeUnit.SECONDS);
        await().until(() -> failure(partition).isPresent());
        assertThat(readableOffsets(partition)).isEqualTo(RECORDS - 1);
        hosts.recover(1, partition);
        List<String> read = Batches.readAll(hosts.leader(partition));
        assertThat(left).containsAll(read);
        assertThat(read).hasSize(RECORDS - 1);
        restart();
        assertGoesOn(partition, read);
    }

    /** The CRC does not cover these bytes, and in the last segment no later segment limits the offsets. */
    @ParameterizedTest
    @CsvSource({"0, 1", "6, 1", "7, 16", "12, 1"})
    void aDamagedOffsetOrEpochCostsOnlyItsBatch(int position, int bit) throws Exception {
        UUID partition = begin();
        List<String> all = Batches.readAll(hosts.leader(partition));
        hosts.stop(1);
        Path log = replicaOf(partition).resolve("log");
        Path last = log.resolve(TestFolders.pathsOf(log).stream()
                .filter(path -> path.toString().endsWith(".log"))
                .max(Comparator.naturalOrder())
                .orElseThrow());
        byte[] bytes = Files.readAllBytes(last);
        int second = ByteBuffer.wrap(bytes).getInt(8) + 12;
        bytes[second + position] ^= (byte) bit;
        Files.write(last, bytes);
        long damaged = baseOf(last.getFileName().toString()) + 1;

        LogRemains remains = LogSurvey.run(SegmentFiles.direct(), log, 0, SpareBatches.NONE);
        LogSalvage.Outcome outcome = LogSalvage.run(SegmentFiles.direct(), log, 0, 0, SpareBatches.NONE);

        assertThat(remains.endOffset()).isEqualTo(all.size());
        assertThat(remains.lostOffsets()).isOne();
        assertThat(outcome.endOffset()).isEqualTo(all.size());
        assertThat(outcome.lost()).containsExactly(new LogSalvage.Lost(damaged, damaged));
    }

    /** Of a segment that is gone its records are, of a log that is gone all. */
    private static List<String> without(List<String> all, Path gone, List<Path> paths) {
        String name = gone.getFileName().toString();
        if (name.isEmpty() || name.equals("log")) {
            return List.of();
        }
        if (!name.endsWith(".log")) {
            return all;
        }
        long from = baseOf(name);
        long to = paths.stream()
                .map(path -> path.getFileName().toString())
                .filter(other -> other.endsWith(".log"))
                .mapToLong(SalvageTest::baseOf)
                .filter(base -> base > from)
                .min()
                .orElse(Long.MAX_VALUE);
        return all.stream()
                .filter(record -> {
                    long offset = Long.parseLong(record.substring(0, record.indexOf('=')));
                    return offset < from || offset >= to;
                })
                .toList();
    }

    private static long baseOf(String name) {
        return Long.parseLong(name.substring(0, name.length() - ".log".length()));
    }

    /** No offset is given twice, whatever is lost. */
    private void assertGoesOn(UUID partition, List<String> left) throws Exception {
        PartitionReplica leader = hosts.leader(partition);
        assertThat(Batches.readAll(leader)).isEqualTo(left);
        AppendOutcome next = append(leader, "next");
        assertThat(((AppendOutcome.Appended) next).baseOffset()).isGreaterThanOrEqualTo(RECORDS);
    }

    private UUID begin() throws Exception {
        UUID partition = hosts.create("t", SMALL);
        for (int i = 0; i < RECORDS; i++) {
            append(hosts.leader(partition), "v" + i);
        }
        return partition;
    }

    private static AppendOutcome append(PartitionReplica leader, String value) throws Exception {
        AppendOutcome outcome = leader.append(Batches.of(value), Acks.MAJORITY).get(60, TimeUnit.SECONDS);
        assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
        return outcome;
    }

    private void restart() throws IOException {
        hosts.stop(1);
        hosts.start(1);
    }

    private Optional<String> failure(UUID partition) {
        return hosts.host(1).replica(partition).orElseThrow().status().failure();
    }

    /** The number of offsets that the survey of a failed replica expects to save. */
    private long readableOffsets(UUID partition) throws Exception {
        LogRemains remains =
                hosts.host(1).remains(partition).get(60, TimeUnit.SECONDS).orElseThrow();
        return remains.endOffset() - remains.lostOffsets();
    }

    private Path replicaOf(UUID partition) {
        return hosts.directory(1).resolve("partitions").resolve(partition.toString());
    }
}
