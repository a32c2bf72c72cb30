package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.inspect.Finding;
import io.barnabas.log.inspect.LogDump;
import io.barnabas.log.inspect.LogInspection;
import io.barnabas.log.inspect.LogVerifier;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.rules.LogConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools on the log directory of a crashed node, compared with what the node makes of it. */
@Tag("cluster")
class CrashedNodeInspectionTest {

    private static final int NODE = 1;
    private static final int BATCHES = 20;
    private static final int BLOCK = 4096;

    @TempDir
    Path directory;

    private LocalHosts hosts;
    private UUID partition;
    private Path data;
    private Path root;

    private record Verified(List<Finding> findings, LogInspection.Outcome outcome) {

        List<String> damage() {
            return findings.stream()
                    .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                    .map(Finding::fault)
                    .toList();
        }

        long journaled() {
            return outcome.replicas().stream()
                    .mapToLong(LogVerifier.Summary::journaledBatches)
                    .sum();
        }
    }

    @BeforeEach
    void crash() throws Exception {
        hosts = new LocalHosts(directory, 1, FlushMode.SYNC);
        hosts.journal(new JournalConfig(1 << 20, 1 << 20, 64 << 10, TimeUnit.HOURS.toMillis(1), 200));
        hosts.stop(NODE);
        hosts.start(NODE);
        partition = hosts.create("t", LogConfig.DEFAULT.with(new LogConfig.Segments(500, 3_600_000, 300)));
        for (int i = 0; i < BATCHES; i++) {
            assertThat(hosts.leader(partition)
                            .append(Batches.of("v" + i), Acks.MAJORITY)
                            .get())
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
        data = hosts.directory(NODE);
        root = data.resolve("partitions").resolve(partition.toString());
        Path image = directory.resolve("image");
        TestFolders.copy(data, image);
        hosts.stop(NODE);
        TestFolders.delete(data);
        Files.move(image, data);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "hole", "short segment", "segment"})
    void batchesThatTheJournalRestoresAreNotedAndDumped(String lost) throws Exception {
        Path first = segments().getFirst();
        long second = Long.parseLong(segments().get(1).getFileName().toString().substring(0, 20));
        switch (lost) {
            case "directory" -> TestFolders.delete(root);
            case "hole" -> zero(first, 0, 30);
            case "short segment" -> Files.write(first, new byte[0]);
            default -> Files.delete(segments().get(1));
        }
        Map<Path, Integer> before = contents();

        Verified verified = verify(data);
        assertThat(verified.damage()).isEmpty();
        assertThat(verified.findings()).anyMatch(note -> note.fault().contains("only in the journal"));
        assertThat(verified.journaled()).isEqualTo(lost.equals("segment") ? BATCHES - second : BATCHES);
        assertThat(verified.outcome().unchecked()).isEmpty();
        assertThat(dump(data, "record", "value"))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, BATCHES).mapToObj(i -> "v" + i).toList());
        assertThat(dump(data, "batch", "source")).contains("journal");
        assertThat(contents()).isEqualTo(before);

        hosts.start(NODE);
        assertThat(Batches.readAll(hosts.leader(partition))).hasSize(BATCHES);
    }

    @Test
    void aMissingJournalIsDamageBeforeAndAfterAStart() throws Exception {
        assertThat(verify(data).damage()).isEmpty();
        TestFolders.delete(data.resolve("journal"));
        assertThat(verify(root).damage()).singleElement().asString().contains("0.journal is missing");
        assertThat(dump(data, "journal", "fault")).singleElement().asString().contains("0.journal is missing");

        hosts.start(NODE);
        hosts.stop(NODE);
        assertThat(verify(data).damage()).singleElement().asString().contains("does not start until it is repaired");
    }

    @Test
    void aGapBeforeTheWritesInTheJournalIsDamage() throws Exception {
        TestFolders.delete(root);
        zero(data.resolve("journal/0.journal"), 2 * BLOCK, 3 * BLOCK);

        assertThat(verify(data).damage())
                .satisfiesExactly(
                        journal -> assertThat(journal).contains("round 2 "),
                        gap -> assertThat(gap).startsWith("offsets 1 to 1 were durable"));
        assertThatThrownBy(() -> verify(root)).hasMessageContaining("only in the journal");
    }

    @Test
    void filesThatAreLostBelowTheRecoveryPointAreDamage() throws Exception {
        hosts.start(NODE);
        hosts.stop(NODE);
        TestFolders.delete(root.resolve("log"));
        assertThat(verify(root).damage())
                .containsExactly("the log ends at offset 0 but offsets below " + BATCHES + " were durable");

        TestFolders.delete(root);
        assertThat(verify(data).damage()).anyMatch(fault -> fault.startsWith("the directory is missing"));
        TestFolders.delete(data.resolve("replicas"));
        assertThat(verify(data).damage()).singleElement().asString().contains("no replica here can start");
    }

    @Test
    void uncheckedPartsAreNamed() throws Exception {
        Path copy = directory.resolve("copy");
        TestFolders.copy(root, copy);
        Files.createFile(copy.resolve("log/start-offset.tmp"));
        assertThat(verify(copy).findings()).singleElement().asString().contains("NOTE", "leftover");
        assertThat(verify(copy).outcome().unchecked().orElseThrow()).contains("not in a node's log directory");
        assertThat(dump(copy, "journal", "left_out")).hasSize(1);

        try (FileChannel file =
                        FileChannel.open(data.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            assertThat(verify(data).outcome().unchecked().orElseThrow()).contains("a running node ");
        }
    }

    private static Verified verify(Path path) throws IOException {
        List<Finding> findings = new ArrayList<>();
        return new Verified(findings, LogInspection.at(path).verify(findings::add, _ -> {}));
    }

    private static List<String> dump(Path path, String kind, String field) throws IOException {
        List<String> values = new ArrayList<>();
        LogInspection.at(path).dump(new LogDump.Options(true, 0, Long.MAX_VALUE), (item, fields) -> {
            if (item.equals(kind)) {
                Optional.ofNullable(fields.get(field)).ifPresent(value -> values.add(value.toString()));
            }
        });
        return values;
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private static void zero(Path file, int from, int to) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, from, to, (byte) 0);
        Files.write(file, bytes);
    }
}
