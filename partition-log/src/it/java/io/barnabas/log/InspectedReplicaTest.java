package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.inspect.Finding;
import io.barnabas.log.inspect.LogDump;
import io.barnabas.log.inspect.LogVerifier;
import io.barnabas.log.inspect.ReplicaPaths;
import io.barnabas.log.replication.ProducerSnapshot;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a replica that ran, was trimmed, took snapshots and stopped. */
@Tag("cluster")
class InspectedReplicaTest {

    private static final int BATCHES = 100;
    private static final int START = 30;

    @TempDir
    Path directory;

    private Path data;
    private Path root;

    private record Item(String kind, Map<String, Object> fields) {}

    @BeforeEach
    void aReplicaThatRan() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("orders", LogConfig.DEFAULT.with(new LogConfig.Segments(1_000, 60_000, 300)));
            PartitionReplica leader = hosts.leader(group);
            for (int i = 0; i < BATCHES; i++) {
                assertThat(leader.append(Batches.idempotent(7, (short) 0, i, "value " + i), Acks.MAJORITY)
                                .get())
                        .isInstanceOf(AppendOutcome.Appended.class);
            }
            leader.trimTo(START).get();
            data = hosts.directory(1);
            root = data.resolve("partitions").resolve(group.toString());
        }
        Files.deleteIfExists(root.resolve("log").resolve("clean-shutdown"));
    }

    private List<Path> snapshotFiles() throws IOException {
        return ProducerSnapshot.files(SegmentFiles.direct(), root.resolve("log"));
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    private List<Finding> verify() throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (ReplicaPaths replica : ReplicaPaths.at(data)) {
            LogVerifier.verify(replica, findings::add);
        }
        return findings;
    }

    @Test
    void itsFilesAreWell() throws Exception {
        assertThat(verify()).isEmpty();
    }

    @Test
    void itsSnapshotIsHeldAgainstTheSegments() throws Exception {
        long highWatermark = ProducerSnapshot.read(
                        SegmentFiles.direct(), snapshotFiles().getFirst())
                .offset();
        List<Path> segments = segments();
        for (Path segment : segments.reversed()) {
            if (baseOf(segment) > 0 && baseOf(segment) >= highWatermark - 20 && !segment.equals(segments.getFirst())) {
                Files.delete(segment);
            }
        }

        assertThat(verify())
                .filteredOn(finding -> finding.severity() == Finding.Severity.DAMAGE)
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.fault()).contains("offsets below " + highWatermark + " were durable"));
    }

    private static long baseOf(Path segment) {
        return Long.parseLong(segment.getFileName().toString().substring(0, 20));
    }

    @Test
    void aDamagedSnapshotIsFound() throws Exception {
        Path snapshot = snapshotFiles().getFirst();
        byte[] content = Files.readAllBytes(snapshot);
        content[content.length - 1] ^= 1;
        Files.write(snapshot, content);

        assertThat(verify()).singleElement().satisfies(finding -> {
            assertThat(finding.file()).isEqualTo(snapshot);
            assertThat(finding.fault()).contains("CRC");
        });
    }

    @Test
    void aSegmentThatWasNotTrimmedIsMissed() throws Exception {
        Path first = segments().getFirst();
        assertThat(baseOf(first)).isLessThanOrEqualTo(START);
        Files.delete(first);

        assertThat(verify())
                .filteredOn(finding -> finding.severity() == Finding.Severity.DAMAGE)
                .singleElement()
                .satisfies(
                        finding -> assertThat(finding.fault()).contains("the log was trimmed only to offset " + START));
    }

    @Test
    void theDumpShowsAllOfIt() throws Exception {
        List<Item> items = new ArrayList<>();
        LogDump.dump(
                ReplicaPaths.at(root).getFirst(),
                new LogDump.Options(true, 40, 45),
                (kind, fields) -> items.add(new Item(kind, fields)));

        assertThat(of(items, "partition"))
                .singleElement()
                .satisfies(fields -> assertThat(fields)
                        .containsEntry("topic", "orders")
                        .containsEntry("partition", 0)
                        .containsEntry("start_offset", (long) START)
                        .containsEntry("in_use", false));
        assertThat(of(items, "snapshot")).hasSameSizeAs(snapshotFiles());
        assertThat(of(items, "producer"))
                .hasSize(5)
                .allSatisfy(fields -> assertThat(fields).containsEntry("producer", 7L));
        assertThat(of(items, "batch"))
                .extracting(fields -> fields.get("offset"))
                .containsExactly(40L, 41L, 42L, 43L, 44L);
        assertThat(of(items, "record"))
                .extracting(fields -> fields.get("value"))
                .containsExactly("value 40", "value 41", "value 42", "value 43", "value 44");
        assertThat(of(items, "index"))
                .isNotEmpty()
                .allSatisfy(fields -> assertThat((Long) fields.get("offset")).isBetween(40L, 44L));
    }

    private static List<Map<String, Object>> of(List<Item> items, String kind) {
        return items.stream()
                .filter(item -> item.kind().equals(kind))
                .map(Item::fields)
                .toList();
    }
}
