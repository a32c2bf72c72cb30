package io.barnabas.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.shared.ClusterClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Where groups begin, and what the commands say about it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class GroupStartCommandsTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.ofOneNode();

    private static Run run(String input, String line) {
        return Run.with(input, (line + " --bootstrap-server " + CLUSTER.bootstrap()).split(" "));
    }

    private static Run succeed(String input, String line) {
        Run run = run(input, line);
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
        return run;
    }

    private static Run succeed(String line) {
        return succeed("", line);
    }

    @Test
    void theAdviceForAQueueThatWasCreatedAsAConsumerGroupWorks() {
        succeed("task\n", "produce tasks -H hop=1 -H hop=2");
        succeed("group reset-offsets crew --topic tasks --to-earliest");
        assertThat(run("", "group reset-offsets crew --share --topic tasks --to-earliest")
                        .err())
                .contains("is not a share group");
        String take = "take tasks --group crew --max 1 --output json";

        Run refused = run("", take);

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("not a share group").doesNotContain("is new");
        Pattern.compile("'barnabas ([^']+) --bootstrap-server " + CLUSTER.bootstrap() + "'")
                .matcher(refused.err())
                .results()
                .forEach(advice -> succeed(advice.group(1)));
        assertThat(succeed(take).out()).contains("\"value\":\"task\"", "\"hop\":[\"1\",\"2\"]");
    }

    @Test
    void aNewQueueSaysWhereItBegins() {
        succeed("job\n", "produce jobs");
        succeed("config set group:workers share.auto.offset.reset=by_duration:PT1H");

        Run taken = succeed("take jobs --group workers --max 1");

        assertThat(taken.out()).contains("job");
        assertThat(taken.err()).contains("the last PT1H").doesNotContain("at the end");
    }

    @Test
    void markersAfterTheLastRecordAreNotLag() throws IOException {
        succeed("topic create paid -p 1");
        try (Producer<byte[], byte[]> producer =
                new ClusterClient(CLUSTER.bootstrap()).producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            for (int i = 0; i < 2; i++) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>("paid", new byte[1]));
                producer.commitTransaction();
            }
        }
        succeed("group reset-offsets behind --topic paid --to-offset 1");
        succeed("group reset-offsets done --topic paid --to-offset 3");
        await().until(() -> lag("done").get("end").asLong() == 4);

        assertThat(lag("done").toString()).contains("\"lag\":0,\"verdict\":\"ok\"");
        assertThat(lag("behind").get("verdict").asText()).isEqualTo("stalled");
        assertThat(succeed("top --once --output json").out())
                .contains("{\"group\":\"done\",\"lag\":0}", "{\"group\":\"behind\",\"lag\":3}");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "lag_sum{consumergroup=\"done\",topic=\"paid\"} 0.0",
                                "lag_sum{consumergroup=\"behind\",topic=\"paid\"} 3.0"));

        succeed("topic delete paid --yes");
        succeed("topic create paid -p 1");
        succeed("a\nb\nc\nd\n", "produce paid");
        succeed("group reset-offsets done --topic paid --to-offset 3");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(metrics())
                        .as("a new topic with the same name and end")
                        .contains("lag_sum{consumergroup=\"done\",topic=\"paid\"} 1.0"));
    }

    private static String metrics() throws IOException {
        int port = URI.create("//" + CLUSTER.bootstrap()).getPort() - 2;
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static JsonNode lag(String group) throws IOException {
        return new ObjectMapper()
                .readTree(succeed("group lag " + group + " --window 1s --output json")
                        .out())
                .get(0);
    }

    @Test
    void aQueueMayBeginAnyTimeAgo() {
        succeed("job\n", "produce ancient");
        succeed("config set group:diggers share.auto.offset.reset=by_duration:PT" + Long.MAX_VALUE + "S");

        assertThat(assertTimeoutPreemptively(
                        Duration.ofMinutes(1),
                        () -> succeed("take ancient --group diggers --max 1").out()))
                .contains("job");
    }

    @Test
    void deletedRecordsAreNotLag() throws IOException {
        succeed("a\nb\nc\nd\n", "produce trimmed --partition 0");
        succeed("group reset-offsets late --topic trimmed:0 --to-offset 1");
        succeed("partition trim trimmed:0 --before 3");

        JsonNode row = new ObjectMapper()
                .readTree(succeed("group lag late --now --output json").out())
                .get(0);

        assertThat(row.get("lag").asLong()).isEqualTo(1);
        assertThat(row.get("deleted").asLong()).isEqualTo(2);
    }

    @Test
    void theLagNamesThePartitionsThatItDoesNotCount() {
        succeed("topic create partly --partitions 3");
        succeed("group reset-offsets some --topic partly:0 --to-earliest");
        assertThat(succeed("group lag some --now").err()).contains("Not counted: 2 partitions of partly");

        succeed("group reset-offsets some --topic partly --to-earliest");
        assertThat(succeed("group lag some --now").err()).doesNotContain("Not counted");
    }
}
