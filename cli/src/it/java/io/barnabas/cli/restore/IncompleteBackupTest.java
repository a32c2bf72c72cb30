package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.follow.Copies;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each test takes a part from its own copy of a lost cluster's backup, and restores from it into one new cluster. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class IncompleteBackupTest {

    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition OUT = new TopicPartition("out", 0);
    private static final TopicPartition LARGE = new TopicPartition("large", 0);
    private static final TopicPartition TYPED = new TopicPartition("typed", 0);

    @TempDir
    private static Path directory;

    private static Path original;
    private static OneNode old;
    private static OneNode fresh;

    @TempDir
    private Path store;

    private Path source;

    @BeforeAll
    static void loseACluster() throws Exception {
        original = directory.resolve("store");
        old = new OneNode(directory.resolve("old"), false);
        try {
            old.backUpTo(original);
            fill();
        } finally {
            old.close();
        }
        fresh = new OneNode(directory.resolve("new"), false);
    }

    private static void fill() throws Exception {
        long nowMs = System.currentTimeMillis();
        old.set(TargetCluster.ALL_NODES, "log.retention.ms", "-1");
        old.tiered(IN.topic(), 2, Map.of());
        for (TopicPartition partition : List.of(OUT, LARGE, TYPED)) {
            old.tiered(partition.topic(), 1, Map.of());
        }
        assertThat(register(old, "typed-value", "string")).contains("\"id\":1");
        // The registration of id 7 is not in the backup.
        old.write(TYPED, nowMs, "\0\0\0\0\1a", "\0\0\0\0\7b");
        old.write(IN, nowMs, "a", "b", "c", "d");
        old.write(OUT, nowMs, "A");
        old.commit("copier", IN, 1);
        // Two objects that are too near in size to be merged. Only the first batch is below 10,000 bytes.
        old.write(LARGE, nowMs, noise(5_000), "b");
        old.awaitUploaded(LARGE);
        old.write(LARGE, nowMs, noise(20_000));
        for (TopicPartition partition : List.of(IN, OUT, LARGE, TYPED, new TopicPartition(RestorePlan.SCHEMAS, 0))) {
            old.awaitUploaded(partition);
        }
        old.set(Copies.resource(OUT.topic()), "remote.log.copy.disable", "true");
        OneNode.awaitBackup(original);
        old.write(OUT, nowMs, "B", "C");
        old.commit("copier", IN, 3);
        old.commit("newcomer", IN, 2);
        OneNode.awaitBackup(original);
    }

    private static String noise(int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(1).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @AfterAll
    static void stop() {
        fresh.close();
    }

    @BeforeEach
    void copyTheBackup() throws IOException {
        for (Path file : OneNode.files(original)) {
            Path copy = store.resolve(original.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        source = store.resolve(store.relativize(OneNode.files(store).getFirst()).getName(0));
    }

    /** Runs a dry run with the address of the lost cluster, at which nothing answers. */
    private Run dryRun(String... options) {
        return old.restore(
                store, Stream.concat(Stream.of("--dry-run"), Stream.of(options)).toArray(String[]::new));
    }

    private static String register(OneNode cluster, String subject, String type) throws Exception {
        cluster.addUser("root", "root");
        return cluster.registry("/subjects/" + subject + "/versions", "{\"schema\":\"\\\"" + type + "\\\"\"}");
    }

    private List<Path> objects(String place, String ending) {
        return OneNode.files(source.resolve(place)).stream()
                .filter(file -> file.toString().endsWith(ending))
                .toList();
    }

    private static void remove(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    @Test
    @Order(1)
    void aWholeRestoreMovesPositionsBackAndReservesSchemaIds() throws Exception {
        Run dry = fresh.restore(store, "--dry-run");
        assertThat(dry.exit()).as(dry.err()).isZero();
        assertThat(fresh.admin().listTopics().names().get()).isEmpty();

        Run run = fresh.restore(store);

        assertThat(run.exit()).as(run.out() + run.err()).isZero();
        assertThat(List.of(dry.err(), run.err()))
                .allSatisfy(notes -> assertThat(notes).contains("again: copier, newcomer", "not in the backup: 7."));
        assertThat(fresh.read(OUT)).hasSize(1);
        assertThat(fresh.positions("copier")).containsEntry(IN, new OffsetAndMetadata(1, "mine ü"));
        assertThat(fresh.positions("newcomer")).containsEntry(IN, new OffsetAndMetadata(0, ""));
        assertThat(register(fresh, "other-value", "long")).containsPattern("\"id\":\\d{4}");
        assertThat(run.err()).contains("skips all ids up to id 7");

        Run again = fresh.restore(source, "--dry-run");
        assertThat(again.exit()).isOne();
        assertThat(again.err()).contains("a real restore would be rejected: the cluster already has topics");
        // The store that the cluster has taken is deleted with this test.
        fresh.close();
        fresh = new OneNode(directory.resolve("newer"), false);
    }

    @Test
    @Order(2)
    void aTopicWhoseSchemasTheClusterLacksIsNotCalledEqual() throws Exception {
        Run lacking = fresh.restore(store, "--topic", "typed");
        assertThat(lacking.exit()).isOne();
        assertThat(lacking.out()).contains("difference: schema id 1: missing in the copy");
        assertThat(lacking.err()).contains("--topic _schemas");

        Run registry = fresh.restore(store, "--topic", "_schemas");
        assertThat(registry.exit()).as(registry.out() + registry.err()).isZero();
        assertThat(register(fresh, "other-value", "long")).contains("\"id\":1002");
        Run equal = fresh.restore(store, "--topic", "typed", "--as", "typed-again");
        assertThat(equal.exit()).as(equal.out() + equal.err()).isZero();
    }

    @Test
    void aTopicKeepsTheDefaultsOfItsOldClusterAndTakesUnits() throws Exception {
        Run run = fresh.restore(store, "--topic", "in", "--as", "kept", "--config", "segment.ms=30d");

        assertThat(run.exit()).as(run.out() + run.err()).isZero();
        assertThat(fresh.setting(Copies.resource("kept"), "retention.ms")).isEqualTo("-1");
        assertThat(fresh.setting(Copies.resource("kept"), "segment.ms")).isEqualTo("2592000000");
        assertThat(fresh.positions("copier").get(new TopicPartition("kept", 0)).offset())
                .isEqualTo(3);
    }

    @Test
    void aDryRunIsRefusedWhereARealRunIs() throws Exception {
        fresh.admin()
                .createTopics(List.of(new NewTopic("taken", 1, (short) 1)))
                .all()
                .get();

        for (List<String> options : List.of(
                List.of("--as", "taken"),
                List.of("--as", "no/name"),
                List.of("--replication-factor", "2"),
                List.of("--config", "cleanup.policy=shred"),
                List.of("--config", "min.compaction.lag.ms=2h", "--config", "max.compaction.lag.ms=1h"),
                List.of("--config", "max.message.bytes=10000"))) {
            Run dry = fresh.restore(
                    store,
                    Stream.concat(Stream.of("--topic", "large", "--dry-run"), options.stream())
                            .toArray(String[]::new));
            assertThat(dry.exit()).as("%s: %s", options, dry).isOne();
        }
        assertThat(fresh.restore(store, "--topic", "large", "--dry-run").exit()).isZero();
        assertThat(fresh.restore(store, "--topic", "large", "--as", "taken", "--dry-run", "--backup-only")
                        .exit())
                .isZero();
        assertThat(dryRun("--config", "cleanup.policy=shred").exit()).isOne();
        assertThat(dryRun().exit()).isZero();
    }

    @Test
    void damageThatAStoppedRunHasPassedIsReportedByTheRunThatFinishes() throws Exception {
        Path first = objects("topics/large", ".segment").getFirst();
        byte[] intact = Files.readAllBytes(first);
        byte[] damaged = intact.clone();
        damaged[70] ^= 1;
        Files.write(first, damaged);
        assertThat(dryRun("--topic", "large", "--quick").exit()).isZero();
        assertThat(dryRun("--topic", "large").out()).contains("offsets 0 to 1: ", "is damaged");
        for (String name : List.of("damaged", "repaired")) {
            assertThat(fresh.refusedRestore(
                                    store, "--topic", "large", "--as", name, "--config", "max.message.bytes=10000")
                            .err())
                    .contains("the restore did not finish");
        }

        Run stillDamaged =
                fresh.restore(store, "--topic", "large", "--as", "damaged", "--config", "max.message.bytes=100000");
        Files.write(first, intact);
        Run repaired =
                fresh.restore(store, "--topic", "large", "--as", "repaired", "--config", "max.message.bytes=100000");

        assertThat(stillDamaged.exit()).isOne();
        assertThat(stillDamaged.out()).contains("offsets 0 to 1: ", "is damaged");
        assertThat(repaired.exit()).isOne();
        assertThat(repaired.out())
                .contains("difference: partition repaired:0: records: 3 ", "the restored data differs");
    }

    @Test
    void aCopyThatIsReplacedDuringTheRunIsLeftAlone() throws Exception {
        TopicPartition replaced = new TopicPartition("replaced", 0);
        // The command warns of the retention after it has created the topic, and before it copies.
        StringWriter err = new StringWriter() {
            private boolean isReplaced;

            @Override
            public void flush() {
                if (!isReplaced && toString().contains("warning: retention.ms")) {
                    isReplaced = true;
                    assertThatCode(() -> {
                                fresh.admin()
                                        .deleteTopics(List.of(replaced.topic()))
                                        .all()
                                        .get();
                                fresh.admin()
                                        .createTopics(List.of(new NewTopic(replaced.topic(), 1, (short) 1)))
                                        .all()
                                        .get();
                                fresh.write(replaced, System.currentTimeMillis(), "a", "b", "c");
                            })
                            .doesNotThrowAnyException();
                }
            }
        };

        Run run = fresh.refusedRestore(
                err, store, "--topic", "large", "--as", replaced.topic(), "--config", "retention.ms=1");

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("replaced was deleted during the restore");
        assertThat(fresh.read(replaced)).hasSize(3);
    }

    @Test
    void aPartitionOrATopicWithoutObjectsIsLostAndNotEmpty() throws Exception {
        List<Path> manifests = objects("topics/in", "manifest");
        remove(manifests.get(1).getParent());
        Run unknown = dryRun("--topic", "in");
        assertThat(unknown.exit()).isOne();
        assertThat(unknown.out()).containsPattern("in +1 .*any records from offset 0 onward: the manifest is lost");

        remove(manifests.get(0).getParent());
        Run whole = dryRun();
        assertThat(whole.exit()).isOne();
        assertThat(whole.out()).containsPattern("in +0 .*offsets 0 to 3: the manifest is lost");
        assertThat(dryRun("--topic", "in").err()).contains("are lost or purged", "with 4 offsets");
    }

    @Test
    void aDamagedOrMissingMetadataBackupFailsTheRun() throws Exception {
        List<Path> backups = objects("metadata", ".gz");
        Files.writeString(backups.getLast(), "damaged");
        Run older = dryRun();
        assertThat(older.exit()).isOne();
        assertThat(older.err()).contains(backups.getLast().getFileName() + " is damaged");

        remove(source.resolve("metadata"));
        Run none = dryRun("--topic", "in");
        assertThat(none.exit()).isOne();
        assertThat(none.err()).contains("no metadata backup describes in");
    }

    @Test
    void aTopicThatIsNewerThanTheMetadataIsNotLeftOut() throws Exception {
        Path known = objects("topics/large", "manifest").getFirst().getParent();
        Path later = Files.createDirectories(source.resolve("topics/later/00000000-0000-0000-0000-000000000001.0/0"));
        for (Path file : OneNode.files(known)) {
            Files.copy(file, later.resolve(file.getFileName()));
        }
        // The backup's time is that in its name.
        List<Path> backups = objects("metadata", ".gz");
        Files.move(backups.getLast(), backups.getLast().resolveSibling("20200101T000000.000Z-1-00000000.jsonl.gz"));
        for (Path other : backups.subList(0, backups.size() - 1)) {
            Files.delete(other);
        }

        Run run = dryRun();

        assertThat(run.exit()).isOne();
        assertThat(run.out()).containsPattern("later +0 +0 +3 ");
        assertThat(run.err()).contains("no metadata backup describes later", "Later backups are missing");
    }

    /** Removes the metadata backups, and returns the entries of the newest. */
    private List<BackupEntry> takeMetadata() throws IOException {
        List<BackupEntry> entries = new ArrayList<>();
        BackupFormat.read(Files.newInputStream(objects("metadata", ".gz").getLast()), entries::add);
        entries.removeIf(BackupEntry.Origin.class::isInstance);
        remove(source.resolve("metadata"));
        return entries;
    }

    private void putMetadata(long timeMs, long term, long index, List<BackupEntry> entries) throws IOException {
        Path file =
                Files.createDirectories(source.resolve("metadata")).resolve(new BackupName(timeMs, term, 0).toString());
        try (BackupFormat.Writer writer = new BackupFormat.Writer(Files.newOutputStream(file), "cluster", timeMs)) {
            writer.add(new BackupEntry.Origin(index));
            for (BackupEntry entry : entries) {
                writer.add(entry);
            }
        }
    }

    @Test
    void aRollbackIsRefusedUnlessTheOperatorHasChosenIt() throws Exception {
        long nowMs = System.currentTimeMillis();
        List<BackupEntry> entries = takeMetadata();
        // Only the beginning of a large backup is read for its index.
        entries.add(new BackupEntry.Settings(BackupEntry.Settings.GROUP, noise(20_000), Map.of()));
        putMetadata(nowMs - 1, 1, 50, entries);
        putMetadata(nowMs, 2, 30, entries);
        assertThat(dryRun("--quick").exit()).as("with an owner").isZero();

        Files.delete(source.resolve("owner"));
        Run refused = fresh.restore(store, "--topic", "in", "--as", "rolled-back");

        assertThat(refused.exit()).isOne();
        assertThat(refused.err()).contains("goes back from 50 to 30", "--until " + Notes.time(nowMs - 1));
        assertThat(fresh.admin().listTopics().names().get()).doesNotContain("rolled-back");
        assertThat(dryRun("--quick", "--until", Notes.time(nowMs - 1)).exit()).isZero();
        assertThat(dryRun("--quick", "--accept-rollback").exit()).isZero();
    }

    @Test
    void aRestoreOfATimeAfterAnObjectionNeedsAChoice() throws Exception {
        long nowMs = System.currentTimeMillis();
        Path objection = Files.createDirectories(source.resolve("objections")).resolve("1");
        String json = "{\"nodes\":\"node1\",\"ownedUntilMs\":" + nowMs + ",\"wasRunning\":%s}";
        Files.writeString(objection, json.formatted(false));
        Run disputed = dryRun();
        assertThat(disputed.exit()).isOne();
        assertThat(disputed.err()).contains("at node1, objects to the owner", "--accept-rollback");
        assertThat(dryRun("--accept-rollback").exit()).isZero();

        Files.writeString(objection, json.formatted(true));
        Run later = dryRun();
        assertThat(later.exit()).isOne();
        assertThat(later.err()).contains("running cluster at node1", "--until " + Notes.time(nowMs));
        assertThat(dryRun("--until", Notes.time(nowMs)).exit()).isZero();

        Files.writeString(objection, "damaged");
        assertThat(dryRun().exit()).isOne();
    }

    @Test
    void staleMetadataOrRecordsFailAVerification() throws Exception {
        long nowMs = System.currentTimeMillis();
        List<BackupEntry> entries = takeMetadata();
        putMetadata(nowMs - Duration.ofHours(1).toMillis(), 1, 1, entries);
        Run metadata = dryRun("--backup-only");
        assertThat(metadata.exit()).isOne();
        assertThat(metadata.err()).contains("is stale: its newest metadata");
        assertThat(dryRun("--backup-only", "--until", "now").exit()).isZero();

        putMetadata(nowMs, 1, 2, entries);
        Run records = dryRun("--quick");
        assertThat(records.exit()).isOne();
        assertThat(records.err()).contains("the backup of out is stale", "status --bootstrap-server HOST:PORT");
        assertThat(dryRun("--quick", "--topic", "in").exit()).isZero();
    }

    @Test
    void expiredRecordsGetALongerRetentionAlsoInAResumedRun() throws Exception {
        List<BackupEntry> entries = takeMetadata();
        entries.replaceAll(entry -> entry instanceof BackupEntry.Settings
                ? new BackupEntry.Settings(BackupEntry.Settings.NODES, "", Map.of("log.retention.ms", "1"))
                : entry);
        putMetadata(System.currentTimeMillis(), 1, 1, entries);

        Run stopped =
                fresh.refusedRestore(store, "--topic", "large", "--as", "aged", "--config", "max.message.bytes=10000");
        Run resumed = fresh.restore(store, "--topic", "large", "--as", "aged", "--config", "max.message.bytes=100000");

        assertThat(stopped.err()).contains("config set topic:aged retention.ms=1", "did not finish");
        assertThat(resumed.exit()).as("%s", resumed).isZero();
        assertThat(Duration.ofMillis(Long.parseLong(fresh.setting(Copies.resource("aged"), "retention.ms"))))
                .isBetween(Duration.ofHours(24), Duration.ofHours(25));
        assertThat(fresh.read(new TopicPartition("aged", 0))).hasSize(3);
    }

    @Test
    void aClusterWithoutItsMarkerIsStillFound() throws Exception {
        Files.delete(source.resolve("cluster.json"));

        for (Run run : List.of(dryRun(), old.restore(source, "--dry-run"))) {
            assertThat(run.exit()).as(run.err()).isZero();
            assertThat(run.err()).contains("has no cluster.json");
            assertThat(run.out()).containsPattern("in +0 +0 +4 ");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theUnfinishedCopyOfARestoreIsNeverTakenForTheOriginal() throws Exception {
        try (OneNode next = new OneNode(directory.resolve("next"), false)) {
            next.backUpTo(store);
            assertThat(next.refusedRestore(store, "--topic", "large", "--config", "max.message.bytes=10000")
                            .exit())
                    .isOne();
            next.awaitUploaded(LARGE);
            OneNode.awaitBackup(store);
            String own;
            try (Stream<Path> clusters = Files.list(store)) {
                own = clusters.filter(path -> !path.equals(source) && Files.exists(path.resolve("cluster.json")))
                        .findFirst()
                        .orElseThrow()
                        .getFileName()
                        .toString();
            }
            String advice = "--cluster " + source.getFileName();
            assertThat(dryRun("--cluster", own).err()).contains("an unfinished restore", advice);
            assertThat(dryRun("--cluster", own, "--topic", "large").err()).contains(advice + " --topic large/");
            assertThat(dryRun().out()).contains("from " + source.getFileName());
            assertThat(dryRun("--backup-only").err()).contains("several clusters");

            next.admin().deleteTopics(List.of("large")).all().get();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> next.admin().listTopics().names().get().isEmpty());
            Run again = next.restore(store, "--topic", "large");

            assertThat(again.exit()).as(again.out() + again.err()).isZero();
            assertThat(next.read(LARGE)).hasSize(3);

            // A newer directory with the same cluster id and the same topic.
            next.awaitUploaded(LARGE);
            OneNode.awaitBackup(store);
            Path twin = Files.move(source, store.resolve("29990101-00000000"));
            Files.writeString(
                    twin.resolve("cluster.json"),
                    "{\"clusterId\":\"%s\",\"created\":\"2999-01-01T00:00:00Z\"}"
                            .formatted(
                                    next.admin().describeCluster().clusterId().get()));
            assertThat(next.restore(store, "--topic", "large", "--as", "own", "--dry-run")
                            .out())
                    .contains("from " + own);
        }
    }
}
