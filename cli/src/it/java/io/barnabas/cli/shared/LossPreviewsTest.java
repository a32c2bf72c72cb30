package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.net.common.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Compares what a dry run predicts with what the real run then does. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LossPreviewsTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int RECORD_BYTES = 300_000;

    /** Makes a change, and returns what its dry run has said before. */
    private static String predictAndRun(String line) {
        String prediction = CLUSTER.succeed(line + " --dry-run");
        CLUSTER.succeed(line + " --yes");
        return prediction;
    }

    /** Returns the bytes of a topic's segment files on a node. */
    private static long bytes(int node, String topic) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(CLUSTER.nodes().home(node))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".log")).toList()) {
                bytes += isOf(topic, file) ? Files.size(file) : 0;
            }
        }
        return bytes;
    }

    private static boolean isOf(String topic, Path segment) throws IOException {
        Path properties = segment.getParent().resolveSibling("partition.properties");
        return Files.exists(properties) && Files.readAllLines(properties).contains("topic=" + topic);
    }

    private static long sum(String field, String group) throws IOException {
        return new ObjectMapper()
                .readTree(CLUSTER.succeed("group lag " + group + " --now --output json")).findValues(field).stream()
                        .mapToLong(JsonNode::asLong)
                        .sum();
    }

    private static int records(String topic, int partitions) {
        int records = 0;
        for (int partition = 0; partition < partitions; partition++) {
            records += CLUSTER.read(new TopicPartition(topic, partition)).size();
        }
        return records;
    }

    @Test
    void theDisksGetThePredictedSpaceBack() throws Exception {
        CLUSTER.succeed("topic create large -p 1 --replication-factor 3 --config segment.bytes=1MB");
        try (Producer<byte[], byte[]> producer = new ClusterClient(CLUSTER.bootstrap()).producer(Map.of())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("large", new byte[RECORD_BYTES]))
                        .get();
            }
        }
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(CLUSTER.succeed("topic delete large --dry-run"))
                        .contains("2.9 MB on node 1, 2.9 MB on node 2, 2.9 MB on node 3"));
        long before = bytes(1, "large");

        assertThat(predictAndRun("partition trim large --before 2"))
                .contains("It frees no disk space.", "on every replica is 3 for large:0");
        assertThat(bytes(1, "large")).isEqualTo(before);

        for (String change : List.of("partition trim large --before 3", "partition trim large --before 8")) {
            List<Long> used = List.of(bytes(1, "large"), bytes(2, "large"), bytes(3, "large"));
            String prediction = predictAndRun(change);
            for (int node : NODES) {
                await().ignoreExceptions()
                        .untilAsserted(() -> assertThat(prediction)
                                .contains(" " + Words.size(used.get(node - 1) - bytes(node, "large")) + " on node "
                                        + node));
            }
        }

        assertThat(predictAndRun("topic delete large --erase")).contains("up to 2 records", "1.1 MB on node 1");
        await().ignoreExceptions().until(() -> bytes(1, "large") == 0);
    }

    @Test
    void aTrimOfOnePartitionTakesThePredictedRecordsFromTheTopicAndItsReaders() throws Exception {
        CLUSTER.create("orders", 2);
        CLUSTER.write(new TopicPartition("orders", 0), 0, 7);
        CLUSTER.write(new TopicPartition("orders", 1), 0, 3);
        CLUSTER.succeed("group reset-offsets slow --topic orders --to-offset 1");
        CLUSTER.succeed("group reset-offsets done --topic orders --to-latest");

        String prediction = predictAndRun("partition trim orders:0 --before 5");

        int left = records("orders", 2);
        assertThat(left).isEqualTo(5);
        assertThat(prediction)
                .contains(
                        "deletes up to " + (10 - left) + " records of orders:0.",
                        "keeps up to " + left + " records.",
                        "slow (has not read up to " + sum("deleted", "slow") + " of these records), done.");
        assertThat(CLUSTER.succeed("partition trim orders:0 --before 5 --dry-run"))
                .contains("nothing is deleted");

        // The offsets that the trim has taken are not skipped a second time.
        long lag = sum("lag", "slow");
        assertThat(CLUSTER.succeed("topic delete orders --dry-run"))
                .contains("up to " + left + " records", "slow (has not read up to " + lag + " of");
        assertThat(CLUSTER.succeed("group delete slow --dry-run")).contains("up to " + lag + " records left to read");
        assertThat(predictAndRun("group reset-offsets slow --to-latest")).contains("skips up to " + lag + " records");
    }

    @Test
    void aResetGivesThePredictedLagAlsoWhereTheGroupHadNoOffset() throws Exception {
        CLUSTER.create("visits", 2);
        CLUSTER.write(new TopicPartition("visits", 0), 0, 10);
        CLUSTER.write(new TopicPartition("visits", 1), 0, 10);
        CLUSTER.succeed("group reset-offsets partial --topic visits:0 --to-offset 8");
        long before = sum("lag", "partial");
        assertThat(CLUSTER.succeed("topic delete visits --dry-run")).contains("partial (has not read up to 12 of");

        String prediction = predictAndRun("group reset-offsets partial --topic visits --to-offset 5");

        assertThat(prediction)
                .contains(
                        "changes from " + before + " to " + sum("lag", "partial") + ".",
                        "reads up to 3 records again",
                        "no offset on visits:1 yet")
                .doesNotContain("skips");
        assertThat(predictAndRun("group delete partial --topic visits:1"))
                .contains("the offsets on visits:1 of group partial", "up to 5 records left");
        assertThat(sum("lag", "partial")).isEqualTo(5);
    }

    @Test
    void withTransactionsTheNumberIsAnUpperBound() throws Exception {
        CLUSTER.create("paid", 1);
        try (Producer<byte[], byte[]> producer =
                new ClusterClient(CLUSTER.bootstrap()).producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("paid", new byte[1]));
            producer.commitTransaction();
        }
        await().untilAsserted(() ->
                assertThat(CLUSTER.succeed("topic delete paid --dry-run")).contains("up to 2 records"));
        assertThat(records("paid", 1)).isOne();
    }

    @Test
    void aProtectedTopicIsRefusedByThePreviewAndByEachRequest(@TempDir Path directory) throws Exception {
        CLUSTER.succeed("topic create ledger -p 1");
        CLUSTER.write(new TopicPartition("ledger", 0), 0, 2);
        CLUSTER.succeed("config set topic:ledger deletion.protection=true");
        Uuid id = CLUSTER.admin()
                .describeTopics(List.of("ledger"))
                .allTopicNames()
                .get()
                .get("ledger")
                .topicId();
        Path file =
                Files.writeString(directory.resolve("cluster.yaml"), "topics:\n  journal:\n    partitions: 1\n...\n");
        String remedy = "config unset topic:ledger deletion.protection";

        for (TopicCollection topics :
                List.of(TopicCollection.ofTopicNames(List.of("ledger")), TopicCollection.ofTopicIds(List.of(id)))) {
            assertThatThrownBy(() -> CLUSTER.admin().deleteTopics(topics).all().get())
                    .hasCauseInstanceOf(PolicyViolationException.class)
                    .hasMessageContaining(remedy);
        }
        await().untilAsserted(() ->
                assertThat(CLUSTER.fail("topic delete ledger --dry-run")).contains(remedy));
        assertThat(CLUSTER.fail("topic delete ledger --yes")).contains(remedy);
        assertThat(CLUSTER.fail("apply --prune --yes " + file)).contains(remedy);
        assertThat(CLUSTER.admin().listTopics().names().get())
                .contains("ledger")
                .doesNotContain("journal");
        assertThat(CLUSTER.read(new TopicPartition("ledger", 0))).hasSize(2);

        CLUSTER.succeed(remedy);
        await().untilAsserted(() -> CLUSTER.succeed("topic delete ledger --yes"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeThatIsAwayOrForbidsDeletionsIsNotLeftOutSilently() throws Exception {
        CLUSTER.succeed("topic create spread -p 3 --replication-factor 1");
        for (int partition = 0; partition < 3; partition++) {
            CLUSTER.write(new TopicPartition("spread", partition), 0, 2);
        }
        CLUSTER.nodes().stop(3);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(CLUSTER.succeed("topic delete spread --dry-run"))
                        .contains("all its records", "no leader has answered", "on node 3 is not known", "B on node 2")
                        .doesNotContain("up to"));

        CLUSTER.nodes().change(3, Map.of("delete.topic.enable", "false"));
        CLUSTER.nodes().start(3);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> CLUSTER.run("topic delete spread --dry-run").err().contains("delete.topic.enable=false"));
    }
}
