package io.barnabas.net.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.metrics.GroupLagReader.Lags;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupMetricsTest {

    private FakeBroker broker;
    private TopicInfo topic;

    @BeforeEach
    void start(@TempDir Path directory) {
        broker = new FakeBroker(directory);
        topic = broker.createTopic("orders", 2);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void commit(String group, long offset) {
        broker.groups()
                .submit(new GroupRequest.CommitOffsets(
                        group,
                        "",
                        Optional.empty(),
                        GroupRequest.NO_GENERATION,
                        Optional.empty(),
                        IntStream.range(0, 2)
                                .mapToObj(p -> new GroupRequest.OffsetToCommit(topic.id(), "orders", p, offset, -1, ""))
                                .toList(),
                        true))
                .join();
    }

    @Test
    void aPassEndsAtTheLimitOfGroupsOrOffsetsAndSaysSo() throws InterruptedException {
        IntStream.range(100, 300).forEach(number -> commit("g" + number, 0));

        Lags all = new GroupLagReader(broker, broker.groups(), 200, 400).read();
        assertThat(all.groups()).hasSize(200);
        assertThat(new GroupMetrics(all, _ -> 0, true).incomplete()).isEmpty();

        Lags fewGroups = new GroupLagReader(broker, broker.groups(), 2, 400).read();
        assertThat(fewGroups.groups()).extracting(GroupLagReader.Group::name).containsExactly("g100", "g101");
        assertThat(new GroupMetrics(fewGroups, _ -> 0, true).incomplete()).hasSize(6);

        Lags fewOffsets = new GroupLagReader(broker, broker.groups(), 200, 140).read();
        assertThat(fewOffsets.groups()).hasSize(70);
        assertThat(new GroupMetrics(fewOffsets, _ -> 0, false).incomplete())
                .containsExactly(
                        Metric.GROUP_MEMBERS, Metric.GROUP_LAG_SECONDS, Metric.GROUP_LAG_SUM, Metric.GROUP_OFFSET_SUM);
    }

    @Test
    void theTextIsThatOfThePrometheusLibrary() throws IOException, InterruptedException {
        String name = "a\"b\\c\nd\u00e9";
        commit(name, 12_345_678_901L);
        Family offsets = new Family(Metric.GROUP_OFFSET);
        offsets.add(12_345_678_901L, name, "orders", "0");
        offsets.add(12_345_678_901L, name, "orders", "1");
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(expected, MetricSnapshots.of(offsets.snapshot()));

        StringWriter text = new StringWriter();
        new GroupMetrics(new GroupLagReader(broker, broker.groups()).read(), _ -> 0, true).write(text);

        assertThat(text.toString()).endsWith(expected.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aTopicWithAnUnknownEndHasNoSumOfLags() throws IOException, InterruptedException {
        commit("g", 1);
        Lags lags = new Lags(
                new GroupLagReader(broker, broker.groups()).read().groups(),
                Map.of(new TopicPartition("orders", 0), 5L),
                Map.of(),
                true);

        StringWriter text = new StringWriter();
        new GroupMetrics(lags, _ -> 0, true).write(text);

        assertThat(text.toString())
                .contains("lag{consumergroup=\"g\",partition=\"0\",topic=\"orders\"} 4.0", "offset_sum{")
                .doesNotContain("lag_sum{");
    }

    @Test
    void aMetricHasALimitedNumberOfSeries() {
        Family family = new Family(Metric.TOPIC_PARTITIONS);
        IntStream.rangeClosed(0, Family.MAX_SERIES).forEach(number -> family.add(1, "t" + number));
        assertThat(family.snapshot().getDataPoints()).hasSize(Family.MAX_SERIES);
    }
}
