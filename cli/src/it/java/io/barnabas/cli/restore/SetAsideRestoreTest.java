package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands for set-aside logs on copies of a real replica's files. */
@Tag("cluster")
@ExtendWith(AsciiDigits.class)
class SetAsideRestoreTest {

    private static final String SEGMENT = "log/00000000000000000000.log";

    @TempDir
    static Path directory;

    private static OneNode node;
    private static List<String> committed;
    private static Path replica;
    private static Path damaged;
    private static Path journaled;
    private static Path unwanted;
    private static int logs;

    @BeforeAll
    static void setLogsAside() throws Exception {
        node = new OneNode(directory, true);
        write();
        node.close();
        replica = OneNode.files(directory).stream()
                .filter(file -> file.endsWith(SEGMENT))
                .findFirst()
                .orElseThrow()
                .getParent()
                .getParent();
        setAside("whole", 1, 0);
        setAside("whole", 1, 2);
        damage(setAside("whole", 1, 2));
        damaged = damage(setAside("damaged", 2, 0));
        journaled = setAside("journaled", 3, 0);
        Files.move(journaled.resolve(SEGMENT), journaled.resolve("journaled.log"));
        FileTree.delete(journaled.resolve("log"));
        unwanted = setAside("twice", 4, 0);
        setAside("twice", 5, 1);
        node.nodes().changeAll(Map.of("default.replication.factor", "3"));
        node.nodes().startAll();
    }

    private static void write() throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        node.admin()
                .createTopics(List.of(new NewTopic("orders", 1, (short) 1)
                        .configs(Map.of("max.message.bytes", "4000000", "retention.ms", "-1"))))
                .all()
                .get();
        node.write(orders, 1_000, "trimmed", "old");
        try (KafkaProducer<String, String> producer =
                node.producer(Map.of("transactional.id", "payer", "max.request.size", 4_000_000))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "fragile", "x".repeat(3_000_000), "last")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", value)).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        node.admin()
                .deleteRecords(Map.of(orders, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        committed = await().until(() -> node.read(orders), records -> records.size() == 4);
    }

    private static Path setAside(String topic, long topicId, int partition) throws IOException {
        Path aside = replica.resolveSibling(new UUID(topicId << 32, partition) + ".0." + ++logs + ".unlisted.aside");
        Files.createDirectories(aside.resolve("log"));
        for (Path file : OneNode.files(replica)) {
            Files.copy(file, aside.resolve(replica.relativize(file)));
        }
        Files.writeString(aside.resolve("partition.properties"), "topic=" + topic + "\npartition=" + partition);
        return aside;
    }

    private static Path damage(Path aside) throws IOException {
        String text = Files.readString(aside.resolve(SEGMENT), StandardCharsets.ISO_8859_1);
        Files.writeString(aside.resolve(SEGMENT), text.replace("fragile", "FRAGILE"), StandardCharsets.ISO_8859_1);
        return aside;
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String text(int exit, Run run) {
        assertThat(run.exit()).as(run.toString()).isEqualTo(exit);
        return run.out() + run.err();
    }

    private static String run(int exit, String arguments) {
        return text(exit, node.run(("set-aside " + arguments).split(" ", -1)));
    }

    private static String refusedToAnna(String arguments) throws IOException {
        return text(1, node.runAs("anna", ("set-aside " + arguments).split(" ", -1)));
    }

    private static void allowAnna(AclOperation operation, ResourceType type, String name) throws Exception {
        node.admin()
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:anna", "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    @Test
    void restoresAllPartitionsFromTheirBestLogs() throws Exception {
        assertThat(run(1, "restore whole --as orders")).contains("already has topic orders");
        assertThat(run(1, "restore whole --replication-factor 2")).contains("cannot be created");
        assertThat(run(0, "restore whole")).contains("Restored 8 records", "the cluster has only 1 node");

        assertThat(node.read(new TopicPartition("whole", 0))).isEqualTo(committed);
        assertThat(node.read(new TopicPartition("whole", 1))).isEmpty();
        assertThat(node.read(new TopicPartition("whole", 2))).isEqualTo(committed);
        assertThat(node.setting(Copies.resource("whole"), "retention.ms")).isEqualTo("-1");
        node.write(new TopicPartition("whole", 0), 1_000, "new");
    }

    @Test
    void namesTheDamageAndRestoresTheRest() {
        assertThat(run(1, "restore damaged")).contains("not restored: damaged:0: offset 4: ", "Restored 3 records");
        assertThat(text(1, Run.of("log", "verify", damaged.toString()))).contains("batch at offset 4 is wrong");
        text(0, Run.of("log", "verify", node.nodes().home(1).resolve("data").toString()));
    }

    @Test
    void readsALogThatHasOnlyBatchesFromTheJournal() {
        assertThat(run(0, "restore journaled --output json")).contains("\"records\" : 5");
        assertThat(text(0, Run.of("log", "dump", "--deep", journaled.toString())))
                .contains("value=last");
        assertThat(text(0, Run.of("log", "verify", journaled.toString()))).contains("9 more batches");
    }

    @Test
    void keepsTopicsOfOneNameApartAndDeletesOnlyWhatIsConfirmed() {
        assertThat(run(1, "restore twice")).contains("twice --id 00000004, twice --id 00000005");
        run(2, "delete --yes");
        run(0, "delete twice --dry-run");
        assertThat(run(1, "delete twice")).contains("add --yes");
        assertThat(run(1, "delete twice typo --yes")).contains("no set-aside log matches typo");
        assertThat(unwanted).exists();

        run(0, "delete twice --id 00000004 --yes");

        assertThat(unwanted).doesNotExist();
        assertThat(run(0, "list")).contains("twice:1").doesNotContain("twice:0");
    }

    @Test
    void checksPermissionsAndResumesAnUnfinishedRestore() throws Exception {
        node.addUser("anna", "anna");
        assertThat(refusedToAnna("list")).contains("authorization failed");
        allowAnna(AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
        for (AclOperation operation : List.of(AclOperation.CREATE, AclOperation.WRITE, AclOperation.DESCRIBE_CONFIGS)) {
            allowAnna(operation, ResourceType.TOPIC, "copy");
        }
        assertThat(refusedToAnna("delete whole --yes")).contains("may not alter the cluster");
        assertThat(refusedToAnna("restore whole:0 --as copy")).contains("may not read topic 'whole'");
        allowAnna(AclOperation.READ, ResourceType.TOPIC, "whole");

        assertThat(refusedToAnna("restore whole:0 --as copy")).contains("the restore did not finish");
        assertThat(text(1, node.status()))
                .contains("If 'barnabas set-aside restore --", "' is no longer running", "Node 1 has set aside");
        assertThat(run(1, "restore damaged --as copy")).contains("is an unfinished restore");
        run(0, "restore whole:0 --as copy");

        assertThat(node.read(new TopicPartition("copy", 0))).isEqualTo(committed);
    }

    @Test
    void servesOnlyFilesWithBatches() throws IOException {
        try (KafkaConnection connection = node.connect()) {
            assertThatThrownBy(() -> AdminApis.SET_ASIDE_READ.call(
                            connection, new Query(List.of("1"), "../partition.properties", 0)))
                    .hasMessageContaining("no file of that name");
        }
    }
}
