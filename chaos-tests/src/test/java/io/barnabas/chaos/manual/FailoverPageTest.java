package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.ClusterClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters go through docs/failover.md: its commands are typed as they stand, and must print what the page shows. */
@Tag("cluster")
@Tag("in-turn")
class FailoverPageTest {

    private static final String PAGE = "failover.md";
    private static final String PARIS = "paris-1:9092";
    private static final String LYON = "lyon-1:9092";
    private static final Map<String, String> SETTINGS = Map.of("group.initial.rebalance.delay.ms", "0");
    private static final Pattern SECONDS = Pattern.compile("[0-9]+(\\.[0-9])? s\\b");

    @TempDir
    Path directory;

    private Machines paris;
    private Machines lyon;
    private Operator operator;

    @AfterEach
    void stop() throws InterruptedException {
        for (Machines cluster : new Machines[] {paris, lyon}) {
            if (cluster != null) {
                cluster.stopAll();
            }
        }
    }

    @Test
    void anOperatorFailsOverComesBackAndSwitchesOnPurpose() throws Exception {
        FutureTask<Machines> second = new FutureTask<>(() -> new Machines(directory.resolve("lyon"), 1, SETTINGS));
        Thread.ofPlatform().daemon().start(second);
        try {
            paris = new Machines(directory.resolve("paris"), 1, SETTINGS);
        } finally {
            lyon = second.get();
        }
        operator = new Operator(lyon);
        run("barnabas topic create orders --partitions 2 --bootstrap-server " + PARIS);
        send(paris, 1001, 1003);
        assertThat(consume(PARIS, 2)).containsExactly(1001, 1002);
        run("barnabas link create paris --from " + PARIS);
        operator.repeat(List.of("barnabas link status paris"));
        awaitMirroredOffset(2);
        assertThat(run("barnabas topic describe orders")).containsPattern("(?m)^link +paris$");

        failOver(Procedure.of(PAGE, "The source is down"));
        comeBack(Procedure.of(PAGE, "The way back"));
        switchOnPurpose(Procedure.of(PAGE, "A planned switch"));
    }

    private void awaitMirroredOffset(long offset) {
        try (Admin admin = new ClusterClient(lyon.bootstrap()).admin()) {
            await().atMost(Operator.TIMEOUT)
                    .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets("billing")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .hasEntrySatisfying(
                                    new TopicPartition("orders", 0),
                                    committed -> assertThat(committed.offset()).isEqualTo(offset)));
        }
    }

    private void failOver(Procedure steps) throws Exception {
        paris.stopAll();
        repeat(steps.step("See how far the standby is behind"), 1);
        assertThat(run("barnabas status")).contains("The cluster works, with warnings", "Link paris has");
        steps.byHand("Stop the producers");
        type(steps.step("Fail over"), 0);
        steps.byHand("Restart all clients");
        send(lyon, 2001, 2002);
        assertThat(consume(LYON, 2)).containsExactly(1003, 2001);
        type(steps.step("Check the cluster"), 0);
        steps.end();
    }

    private void comeBack(Procedure steps) throws Exception {
        steps.byHand("Start the old cluster");
        paris.start(1);
        paris.awaitServing();
        // These stand for the records that the source had acknowledged and the link had not fetched.
        send(paris, 1004, 1005);
        // A partition of the cluster that has just started may have no leader yet, and is not counted then.
        repeat(steps.step("See what the old cluster has"), 0);
        type(steps.step("Reverse the link"), 0);
        repeat(steps.step("Wait until the link is current"), 0);
        type(steps.step("Read the records"), 0);
        steps.end();

        Path file = directory.resolve("lost.json");
        for (String line : steps.otherCommands()) {
            operator.redirected(local(line), file);
        }
        assertThat(run("barnabas topic list --bootstrap-server " + PARIS)).doesNotContain("lost.");
    }

    private void switchOnPurpose(Procedure steps) throws Exception {
        steps.byHand("Stop the clients");
        type(steps.step("Drain the link"), 0);
        steps.byHand("Restart all clients");
        send(paris, 3001, 3001);
        assertThat(consume(PARIS, 4)).containsExactlyInAnyOrder(2002, 1004, 1005, 3001);
        type(steps.step("Make the other cluster the standby"), 0);
        steps.end();
    }

    /** Types the commands of a step, which must end with the exit code, and print the page's lines in their order. */
    private void type(Procedure.Step step, int exit) throws IOException {
        List<String> printed = new ArrayList<>();
        for (String line : step.commands()) {
            Operator.Result result = operator.type(1, local(line));
            assertThat(result.exit()).as("%s: %s", line, result.text()).isEqualTo(exit);
            result.text().lines().map(FailoverPageTest::withoutTimes).forEach(printed::add);
        }
        assertThat(step.output()).as("the output of '%s'", step.firstLine()).isNotEmpty();
        Iterator<String> rest = printed.iterator();
        for (String shown : step.output()) {
            Pattern wanted =
                    Pattern.compile(Stream.of(withoutTimes(local(shown)).split("\\.\\.\\.", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*")));
            boolean isFound = false;
            while (!isFound && rest.hasNext()) {
                isFound = wanted.matcher(rest.next()).matches();
            }
            assertThat(isFound)
                    .as("the line '%s' in:%n%s", shown, String.join("\n", printed))
                    .isTrue();
        }
    }

    private void repeat(Procedure.Step step, int exit) {
        await().atMost(Operator.TIMEOUT).pollInSameThread().untilAsserted(() -> type(step, exit));
    }

    private static String withoutTimes(String line) {
        return SECONDS.matcher(line.strip()).replaceAll("N s");
    }

    private String local(String line) {
        return line.replace(PARIS, paris.bootstrap()).replace(LYON, lyon.bootstrap());
    }

    private String run(String line) throws IOException {
        return operator.run(local(line)).text();
    }

    /** Sends numbered orders to the first partition; the second stays idle. */
    private static void send(Machines cluster, int first, int last) throws Exception {
        try (Producer<byte[], byte[]> producer = new ClusterClient(cluster.bootstrap()).producer(Map.of())) {
            for (int number : IntStream.rangeClosed(first, last).toArray()) {
                producer.send(new ProducerRecord<>(
                                "orders", 0, null, ("order " + number).getBytes(StandardCharsets.UTF_8)))
                        .get();
            }
        }
    }

    /** Returns the numbers of the next orders that the group reads. */
    private List<Integer> consume(String address, int count) throws IOException {
        return Pattern.compile("order ([0-9]+)")
                .matcher(run("barnabas consume orders --group billing --from beginning --max " + count
                        + " --bootstrap-server " + address))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }
}
