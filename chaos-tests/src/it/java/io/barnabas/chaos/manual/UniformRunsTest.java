package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.manual.CommandTable.Kind;
import io.barnabas.chaos.manual.CommandTable.Use;
import io.barnabas.chaos.manual.Machines.Port;
import io.barnabas.cli.Barnabas;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Runs the lines of {@link CommandTable} on one node. The last test takes the user's permissions away for good. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UniformRunsTest {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @TempDir
    static Path directory;

    private static Machines machines;
    private static KafkaProducer<String, String> payer;
    private static KafkaConsumer<String, String> member;
    private static String producerId = "";

    private record Result(int exit, String out, String err) {}

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void start() throws Exception {
        machines = new Machines(
                directory,
                1,
                Map.of(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found", "true",
                        "group.initial.rebalance.delay.ms", "0",
                        "group.consumer.heartbeat.interval.ms", "200",
                        "group.share.heartbeat.interval.ms", "200"));
        Files.writeString(directory.resolve("lines"), "a\nb\nc\n");
        Files.writeString(directory.resolve("account"), "4711:open\n");
        Files.writeString(directory.resolve("keyed"), "a:1\nb:2\nc:3\n");
        Files.writeString(directory.resolve("int.avsc"), "\"int\"");
        Files.writeString(directory.resolve("long.avsc"), "\"long\"");
        Files.writeString(directory.resolve("orders.yaml"), "topics:\n  orders:\n    partitions: 2\n...\n");
        """
        topic create orders --partitions 2
        topic create paid --partitions 2
        topic create archive --config retention.ms=-1
        topic create dlq.workers --config errors.deadletterqueue.group.enable=true
        topic create reminders --config delay.enable=true
        produce reminders DIR/keyed --key-separator : --at +1d
        config set nodes log.retention.ms=30d
        produce orders DIR/lines --partition 0
        produce paid DIR/account --key-separator : --partition 1
        group reset-offsets billing --topic orders:0 --to-offset 1
        group reset-offsets workers --share --topic orders --to-earliest
        config set group:workers errors.deadletterqueue.topic.name=dlq.workers
        schema register orders-value DIR/int.avsc
        schema register orders-value DIR/long.avsc
        acl add ANONYMOUS all topic:*
        user add anna --read reports
        space create team. --max-partitions 10
        """.lines().forEach(UniformRunsTest::succeed);
        member = new KafkaConsumer<>(
                Map.of("bootstrap.servers", machines.bootstrap(), "group.id", "busy", "enable.auto.commit", "false"),
                new StringDeserializer(),
                new StringDeserializer());
        member.subscribe(List.of("archive"));
        while (member.assignment().isEmpty()) {
            member.poll(Duration.ofMillis(20));
        }
        payer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", machines.bootstrap(),
                        "transactional.id", "payer",
                        "transaction.timeout.ms", "900000"),
                new StringSerializer(),
                new StringSerializer());
        payer.initTransactions();
        payer.beginTransaction();
        payer.send(new ProducerRecord<>("paid", 0, null, "a sum")).get();
        producerId = JSON.readTree(succeed("transaction describe payer --output json"))
                .get("producer")
                .asText();
    }

    @AfterAll
    static void stop() throws Exception {
        if (payer != null) {
            payer.close(Duration.ZERO);
        }
        if (member != null) {
            member.close(CloseOptions.timeout(Duration.ZERO));
        }
        machines.nodes().stopAll();
    }

    @Test
    @Order(1)
    void aDryRunSaysWhatWouldBeLostAndChangesNothing() {
        List<String> before = state();

        SoftAssertions.assertSoftly(softly -> CommandTable.uses(Kind.DESTROYS).forEach(use -> {
            Result result = run(use.line() + " --dry-run");
            boolean isRefused = use.expected().startsWith("!");
            softly.assertThat(result.exit()).as("%s: %s", use, result).isEqualTo(isRefused ? 1 : 0);
            softly.assertThat(isRefused ? result.err() : result.out())
                    .as(use.line())
                    .contains(use.expected().substring(isRefused ? 1 : 0));
            if (!isRefused) {
                Result json = run(use.line() + " --dry-run --output json");
                softly.assertThatCode(() -> assertThat(JSON.readTree(json.out()).isContainerNode())
                                .isTrue())
                        .as("%s: %s", use, json)
                        .doesNotThrowAnyException();
            }
        }));

        assertThat(state()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void aDryRunWithSeveralTargetsShowsEveryLossAndEveryRefusal() throws Exception {
        succeed("topic create spare");
        succeed("group reset-offsets spare --topic orders:0 --to-offset 1");

        for (String kind : List.of("group", "topic")) {
            String line = kind + " delete absent spare missing";
            Result dry = run(line + " --dry-run");
            assertThat(dry.exit()).isOne();
            assertThat(dry.out()).contains("This deletes " + kind + " spare");
            assertThat(dry.err()).contains("'absent'", "'missing'", "2 of 3");

            JsonNode planned =
                    JSON.readTree(run(line + " --dry-run --output json").out());
            assertThat(planned.get("result").asText()).isEqualTo("refused");
            assertThat(planned.get("losses")).hasSize(1);
            assertThat(planned.get("errors")).hasSize(2);

            Result real = run(line + " --output json");
            assertThat(real.exit()).isOne();
            assertThat(real.err()).containsIgnoringCase("deleted spare");
            assertThat(JSON.readTree(real.out()).get("result").asText()).isEqualTo("failed");
            assertThat(JSON.readTree(real.out()).get("errors")).hasSize(2);
        }
    }

    @Test
    @Order(2)
    void moreInSyncReplicasThanReplicasGetAWarning() throws Exception {
        for (String line : List.of("config set topic:archive ", "topic alter archive --config ")) {
            assertThat(run(line + "min.insync.replicas=2 --dry-run").err()).contains("Warning", "acts as 1");
            Result fitting = run(line + "min.insync.replicas=1 --output json");
            assertThat(fitting.err()).contains("min.insync.replicas=1").doesNotContain("Warning");
            assertThat(JSON.readTree(fitting.out()).get("result").asText()).isEqualTo("applied");
        }
    }

    @Test
    @Order(2)
    void aRetentionOfOneNodeGetsAWarning() {
        assertThat(run("config set node:1 log.retention.ms=10d --dry-run").err())
                .contains("no effect unless all");
        for (String change : List.of("nodes log.retention.ms=10d", "node:1 max.connections=2000")) {
            assertThat(run("config set " + change + " --dry-run").err()).doesNotContain("Warning");
        }
    }

    /** The commands run side by side, since some wait for seconds. */
    @Test
    @Order(2)
    void theStandardOutputIsJsonAndNothingElse() throws Exception {
        List<Use> uses = CommandTable.uses(Kind.SHOWS, Kind.STREAMS).toList();
        SoftAssertions softly = new SoftAssertions();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            List<Future<Result>> results = uses.stream()
                    .map(use -> threads.submit(() -> run(use.line() + " --output json")))
                    .toList();
            for (int i = 0; i < uses.size(); i++) {
                Use use = uses.get(i);
                Result result = results.get(i).get();
                softly.assertThatCode(() -> requireJson(use, result))
                        .as("%s: %s", use, result)
                        .doesNotThrowAnyException();
            }
        }
        softly.assertAll();
    }

    private static void requireJson(Use use, Result result) throws Exception {
        assertThat(result.exit()).isZero();
        List<JsonNode> documents = new ArrayList<>();
        for (String text : use.kind() == Kind.STREAMS ? result.out().lines().toList() : List.of(result.out())) {
            documents.add(JSON.readTree(text));
        }
        assertThat(documents).isNotEmpty().allMatch(JsonNode::isContainerNode);
        assertThat(documents.getFirst().toString()).contains(use.expected()).doesNotContain(":\"-\"", "\"NaN\"");
    }

    @Test
    @Order(3)
    void aDryRunNeedsThePermissionsOfTheRealRun() {
        for (String rule : List.of(
                "delete topic:orders",
                "alter-configs topic:orders",
                "alter topic:orders",
                "delete group:billing",
                "read group:billing",
                "write transaction:payer",
                "alter cluster")) {
            succeed("acl add ANONYMOUS all " + rule.split(" ")[1]);
            succeed("acl add ANONYMOUS " + rule + " --deny");
        }

        SoftAssertions.assertSoftly(softly -> """
                topic delete orders
                topic alter orders --partitions 3
                config set topic:orders retention.ms=1h
                config unset topic:orders retention.ms
                group delete billing
                group delete billing --topic orders
                group reset-offsets billing --to-latest
                transaction abort payer
                user remove anna
                acl remove anna read reports
                schema delete orders-value --permanent
                partition trim orders:0 --before end
                partition move orders:0 --to 1
                """.lines()
                .flatMap(line -> Stream.of(line + " --dry-run", line + " --yes"))
                .forEach(line -> {
                    Result result = run(line);
                    softly.assertThat(result.exit()).as(line).isEqualTo(1);
                    softly.assertThat(result.err()).as(line).containsPattern("(?i)may not|authoriz|requires DELETE");
                }));
    }

    /** Returns all that a destroying command could change. */
    private static List<String> state() {
        return """
                topic list
                topic describe orders
                topic describe archive
                config describe nodes
                config describe node:1
                tail orders --from beginning --no-follow
                delayed list reminders
                group list
                group lag billing --now
                transaction describe payer
                transaction hanging
                user list
                acl list
                schema describe orders-value
                """.lines().map(UniformRunsTest::succeed).toList();
    }

    private static String succeed(String line) {
        Result result = run(line);
        assertThat(result.exit()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private static Result run(String line) {
        String[] words = Stream.of(line.split(" "))
                .map(word -> switch (word) {
                    case "CONFIG" -> machines.nodes().settings(1).toString();
                    case "DATA" -> machines.data(1).toString();
                    case "PRODUCER" -> producerId;
                    default -> word.startsWith("DIR/") ? directory + word.substring("DIR".length()) : word;
                })
                .toArray(String[]::new);
        Map<String, String> defaults = Map.of(
                "--bootstrap-server",
                machines.bootstrap(),
                "--schema-registry",
                machines.address(1, Port.HTTP) + "/schema-registry");
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine commands = Barnabas.commandLine(words);
        int exit = commands.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .setDefaultValueProvider(
                        argument -> argument instanceof OptionSpec option ? defaults.get(option.longestName()) : null)
                .execute(words);
        return new Result(exit, out.toString(), err.toString());
    }
}
