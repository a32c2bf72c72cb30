package io.barnabas.cli.delayed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** Delayed delivery on three nodes, with the commands and with Kafka's clients. */
@Tag("cluster")
@Timeout(180)
class DelayedDeliveryTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    /** Only the first node of a cluster has a listener with logins. */
    @RegisterExtension
    static final ClusterFixture SECURE = ClusterFixture.withLogins(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void recordsAreScheduledListedReplacedAndCancelled() throws Exception {
        CLUSTER.succeed("topic create orders --partitions 1");
        assertThat(refused("a", "orders --at +1h")).contains("delay.enable=true");
        assertThat(refused("a", "later.orders")).contains("delay.enable=true");
        CLUSTER.succeed("config set topic:orders delay.enable=true");

        produce("remind:1\nremind:2\nexpire:3", "orders --key-separator : --at +1h");
        produce("expire:4", "orders --key-separator : --at +2h --replace");

        assertThat(waiting("orders")).containsExactly("1", "2", "4");
        assertThat(waiting("orders --key expire")).containsExactly("4");
        assertThat(CLUSTER.succeed("delayed list orders --max 1")).contains("remind", "3 records waiting");
        assertThat(console("delayed?topic=orders").get("waiting").asLong()).isEqualTo(3);
        assertThat(CLUSTER.succeed("delayed cancel orders --key remind --dry-run"))
                .contains("2 waiting records");
        assertThat(CLUSTER.succeed("delayed cancel orders --key remind")).contains("Cancelled 2 records");
        assertThat(CLUSTER.fail("delayed cancel orders --key remind")).contains("no record with the key");

        produce("expire:5", "orders --key-separator : --at +50ms --replace");
        awaitRecords("orders", "0=5");
        assertThat(CLUSTER.succeed("export --only topics"))
                .contains("delay.enable")
                .doesNotContain("later.orders");
    }

    @Test
    void aKeyFromADumpSelectsItsRecordsUnlessThatTextIsAKeyToo() throws Exception {
        CLUSTER.succeed("topic create dumped --partitions 1 --config delay.enable=true");
        produce("\1\2:binary\n0x0102:text", "dumped --key-separator : --at +1h");

        for (String value : List.of("text", "binary")) {
            assertThat(waiting("dumped --key 0x0102")).containsExactly(value);
            CLUSTER.succeed("delayed cancel dumped --key 0x0102");
        }
        assertThat(waiting("dumped")).isEmpty();
    }

    @Test
    void waitingRecordsOutliveTheSettingButNotTheTopic() {
        CLUSTER.succeed("topic create bills --partitions 1 --config delay.enable=true");
        produce("k:1", "bills --key-separator : --at +1h");

        assertThatThrownBy(() -> CLUSTER.admin()
                        .deleteRecords(Map.of(new TopicPartition("later.bills", 0), RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThat(CLUSTER.fail("topic delete later.bills")).contains("delay.enable=false");
        assertThat(CLUSTER.fail("topic delete later.bills --dry-run")).contains("delay.enable=false");

        CLUSTER.succeed("config unset topic:bills delay.enable");
        await().atMost(TIMEOUT)
                .until(() -> run("probe:", "produce bills --key-separator : --at +2h")
                        .err()
                        .contains("delay.enable is false"));
        assertThat(waiting("bills")).startsWith("1");

        assertThat(CLUSTER.succeed("topic delete bills --dry-run")).contains("never be delivered");
        CLUSTER.succeed("topic delete bills");
        CLUSTER.succeed("topic create bills --partitions 1 --config delay.enable=true");
        // A node may know the earlier topics of these names for a moment longer.
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(waiting("bills")).isEmpty());
    }

    @Test
    void aRecordThatCouldNotBeDeliveredIsRefusedWithTheReason() {
        CLUSTER.succeed("topic create strict --partitions 1 --config delay.enable=true --config delay.max.ms=1h"
                + " --config cleanup.policy=compact --config max.message.bytes=1000");

        try (var producer = producer(Map.of("compression.type", "gzip"))) {
            Map.of(
                            "none of the headers", record("later.strict", "k", "v", "trace", "1"),
                            "looks like seconds", record("later.strict", "k", "v", ScheduleHeaders.AT, "1893456000"),
                            "reserved", record("later.strict", "k", "v", ScheduleHeaders.PREFIX + "note", ""),
                            "delay.max.ms", record("later.strict", "k", "v", ScheduleHeaders.AFTER, "61m"),
                            "is compacted", record("later.strict", null, "v", ScheduleHeaders.AFTER, "1h"),
                            "max.message.bytes",
                                    record("later.strict", "k", "v".repeat(900), ScheduleHeaders.AFTER, "1h"),
                            "schedule topic 'later.strict'", record("strict", "k", "v", ScheduleHeaders.AFTER, "1h"))
                    .forEach((reason, record) -> assertThatThrownBy(
                                    () -> producer.send(record).get())
                            .hasMessageContaining(reason));
            var crowded = record("later.strict", "k", "v", ScheduleHeaders.AFTER, "1h");
            IntStream.range(0, 1_000).forEach(_ -> crowded.headers().add("", null));
            assertThatThrownBy(() -> producer.send(crowded).get()).hasMessageContaining("1001 headers");
        }
        assertThat(waiting("strict")).isEmpty();
    }

    @Test
    void anOrdinaryTopicWithTheNameOfAScheduleTopicRefusesOnlyScheduledRecords() throws Exception {
        CLUSTER.succeed("topic create ordinary --partitions 1");

        try (var producer = producer(Map.of())) {
            var scheduled = record("later.ordinary", "k", "v", ScheduleHeaders.AFTER, "1h");
            assertThatThrownBy(() -> producer.send(scheduled).get()).hasMessageContaining("is an ordinary topic");
            assertThat(producer.send(record("later.ordinary", "k", "v", "trace", "1"))
                            .get()
                            .offset())
                    .as("the topic is created automatically, as in earlier releases")
                    .isZero();
        }
    }

    @Test
    void aRecordForAMissingDeletedOrRecreatedTopicIsRejected() {
        CLUSTER.succeed("topic create gone --partitions 1 --config delay.enable=true");
        CLUSTER.succeed("topic delete gone");

        try (var producer = producer(Map.of())) {
            var mistyped = record("later.mistyped", "k", "v", ScheduleHeaders.AFTER, "1h");
            assertThatThrownBy(() -> producer.send(mistyped).get()).hasMessageContaining("would never deliver it");
            var late = record("later.gone", "k", "v", ScheduleHeaders.AFTER, "1h");
            assertThatThrownBy(() -> producer.send(late).get()).hasMessageContaining("would never deliver it");
            CLUSTER.succeed("topic create gone --partitions 1");
            assertThatThrownBy(() -> producer.send(late).get()).hasMessageContaining("would never deliver it");
        }
    }

    @Test
    void aScheduleTopicThatWasOpenedWithoutItsTopicIsReported() {
        CLUSTER.succeed("topic create lone --partitions 1 --config follows=other");
        CLUSTER.succeed("topic create later.lone --partitions 1 --config follows=other --config delay.schedule=true");
        CLUSTER.succeed("topic create later.lost --partitions 1 --config follows=other --config delay.schedule=true");
        CLUSTER.succeed("config unset topic:later.lone follows");
        CLUSTER.succeed("config unset topic:later.lost follows");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(run("", "status").out().replaceAll("\\s+", " "))
                        .contains("config unset topic:lone follows", "lost has stopped: the topic does not exist"));
        CLUSTER.succeed("topic delete later.lone");
        CLUSTER.succeed("topic delete later.lost");
    }

    @Test
    void aScheduleTopicHasTheSchemasOfItsTarget() throws Exception {
        CLUSTER.succeed("topic create typed --partitions 1 --config delay.enable=true"
                + " --config confluent.value.schema.validation=true");
        succeed("\"int\"", "schema register later.typed-value -");
        assertThat(CLUSTER.succeed("schema list")).contains("typed-value").doesNotContain("later.");

        assertThat(refused("k:plain", "typed --key-separator : --at +1h")).contains("no schema id");
        assertThat(refused("k:7", "typed --key-separator : --schema -H barnabas.deliver.after=1h"))
                .contains("later.typed");
        produce("k:7", "later.typed --key-separator : --schema -H barnabas.deliver.after=1h");
        assertThat(waiting("typed")).hasSize(1);

        produce("k:no schema", "later.typed --key-separator : -H barnabas.deliver.cancel=true");
        assertThat(waiting("typed")).isEmpty();
    }

    @Test
    @DefaultLocale("en")
    void aScheduleTopicHasTheRightsOfItsTarget(@TempDir Path directory) throws Exception {
        SECURE.succeed("topic create mine --config delay.enable=true");
        SECURE.succeed("topic create theirs --config delay.enable=true");
        SECURE.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "anna", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "password")))
                .all()
                .get();
        SECURE.succeed("acl add anna all topic:later.*");
        Path acls = Files.writeString(
                directory.resolve("acls.yaml"), "acls: {anna: [{resource: 'topic:later.mine', deny: write}]}\n");
        for (String command :
                List.of("acl add anna write later.mine --deny", "user add ben --write later.mine", "apply " + acls)) {
            assertThat(SECURE.run(command).err()).contains("has the ACLs of topic 'mine'");
        }
        SECURE.succeed("acl add anna read later.ordinary");
        assertThat(SECURE.run("acl add anna read later.a,b").err()).contains("only to schema subjects");
        SECURE.succeed("acl add anna describe theirs");
        SECURE.succeed("acl add anna write mine");
        Path login = Files.writeString(directory.resolve("anna.properties"), """
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=anna password=password;
                """.formatted(SECURE.authority()));
        String asAnna = " --client-config " + login + " --bootstrap-server " + SECURE.secureAddress();

        assertThat(Run.with("a", ("produce mine --at +1h" + asAnna).split(" ")).err())
                .isEmpty();
        assertThat(Run.with("a", ("produce theirs --at +1h" + asAnna).split(" "))
                        .err())
                .contains("not authorized to write");
        assertThat(Run.of(("delayed list mine" + asAnna).split(" ")).err()).contains("may not read topic 'mine'");
        assertThat(Run.of(("topic create later.other --config follows=x --config delay.schedule=true" + asAnna)
                                .split(" "))
                        .err())
                .contains("permission to write to topic 'other'");
        assertThat(SECURE.succeed("access explain anna write later.theirs")).contains("may not", "topic:theirs");
    }

    @Test
    void onlyARecordOfACommittedTransactionIsDelivered() throws Exception {
        CLUSTER.succeed("topic create paid --partitions 1 --config delay.enable=true");

        try (var producer = producer(Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("later.paid", "k", "aborted", ScheduleHeaders.AFTER, "1ms"))
                    .get();
            produce("hidden:cancelled", "paid --key-separator : --at +1ms");
            assertThat(CLUSTER.succeed("delayed list paid")).contains("open transaction hides");
            assertThat(CLUSTER.succeed("delayed cancel paid --key hidden")).contains("cancelled too");
            assertThat(CLUSTER.succeed("delayed cancel paid --key 0x0102")).contains("taken as text", "base64:AQI=");
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(record("later.paid", "k", "committed", ScheduleHeaders.AFTER, "1ms"));
            producer.commitTransaction();
        }

        awaitRecords("paid", "0=committed");
    }

    @Test
    void aRecordThatTheTopicRefusesLaterStaysAndHoldsUpNoOther() throws Exception {
        CLUSTER.succeed("topic create shrunk --partitions 1 --config delay.enable=true");
        String large = "v".repeat(5_000);

        // The open transaction keeps the records back until the setting is in force.
        try (var producer = producer(Map.of("transactional.id", "shrinker"))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (String value : List.of("first", large, "last")) {
                producer.send(record("later.shrunk", value.substring(0, 1), value, ScheduleHeaders.AFTER, "1ms"))
                        .get();
            }
            CLUSTER.succeed("config set topic:shrunk max.message.bytes=1000");
            await().atMost(TIMEOUT).until(() -> run(large, "produce shrunk").exit() != 0);
            producer.commitTransaction();
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(run("", "status").out()).contains("Topic shrunk has rejected 1 scheduled record"));
        assertThat(CLUSTER.read(new TopicPartition("shrunk", 0)))
                .map(record -> record.substring(record.indexOf('=') + 1))
                .endsWith("first", "last");
        assertThat(CLUSTER.succeed("delayed list shrunk --output json")).contains("max.message.bytes");
        assertThat(CLUSTER.succeed("delayed cancel shrunk --key v")).contains("Cancelled 1 record");
    }

    @Test
    void aScheduleTopicThatWasNotOpenedWithItsTopicIsReported() {
        CLUSTER.succeed("topic create half --partitions 1 --config follows=other");
        CLUSTER.succeed("topic create later.half --partitions 1 --config follows=other --config delay.schedule=true");
        String advice = "config unset topic:later.half follows";

        CLUSTER.succeed("config unset topic:half follows");
        await().atMost(TIMEOUT)
                .until(() -> run("", "status").out().replaceAll("\\s+", " ").contains(advice));

        CLUSTER.succeed(advice);
        await().atMost(TIMEOUT).until(() -> !run("", "status").out().contains("later.half"));
    }

    private static void awaitRecords(String topic, String... records) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(CLUSTER.read(new TopicPartition(topic, 0))).containsExactly(records));
    }

    /** Returns the values of the waiting records. */
    private static List<String> waiting(String arguments) {
        try {
            return JSON.readTree(CLUSTER.succeed("delayed list " + arguments + " --output json"))
                    .findValuesAsText("value");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static JsonNode console(String page) throws IOException {
        try (var answer = URI.create(CLUSTER.openConsole())
                .resolve("/api/v1/" + page)
                .toURL()
                .openStream()) {
            return JSON.readTree(answer);
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", CLUSTER.bootstrap());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private static ProducerRecord<String, String> record(
            String topic, String key, String value, String header, String text) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, key, value);
        record.headers().add(header, text.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    private static Run run(String input, String line) {
        return Run.with(input, (line + " --bootstrap-server " + CLUSTER.bootstrap()).split(" "));
    }

    private static void succeed(String input, String line) {
        Run run = run(input, line);
        assertThat(run.exit()).as("%s: %s", line, run).isZero();
    }

    private static void produce(String input, String arguments) {
        succeed(input, "produce " + arguments);
    }

    private static String refused(String input, String arguments) {
        Run run = run(input, "produce " + arguments);
        assertThat(run.exit()).as("%s: %s", arguments, run).isOne();
        return run.err();
    }
}
