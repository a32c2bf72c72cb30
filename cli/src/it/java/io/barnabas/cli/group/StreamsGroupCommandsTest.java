package io.barnabas.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class StreamsGroupCommandsTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.ofOneNode();

    private static Run run(String line) {
        return Run.of((line + " --bootstrap-server " + CLUSTER.bootstrap()).split(" "));
    }

    private static String out(String line) {
        Run run = run(line);
        assertThat(run.exit()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void commandsShowTasksAndResetOffsets(@TempDir Path state) {
        out("topic create wide --partitions 2");
        out("topic create narrow --partitions 1");
        out("config set group:app streams.initial.rebalance.delay.ms=0");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(List.of("wide", "narrow"), Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> {});
        StreamsConfig config = new StreamsConfig(Map.of(
                "bootstrap.servers",
                CLUSTER.bootstrap(),
                "application.id",
                "app",
                "group.protocol",
                "streams",
                "state.dir",
                state.toString()));
        String reset = "group reset-offsets app --topic wide --to-earliest";
        try (KafkaStreams app = new KafkaStreams(builder.build(), config)) {
            app.start();
            await().atMost(Duration.ofMinutes(2)).until(() -> app.state() == KafkaStreams.State.RUNNING);
            assertThat(out("group list")).contains("app", "Streams", "Stable");
            assertThat(out("group describe app")).contains("0_0 0_1", "narrow wide");
            assertThat(out("group lag app --now")).contains("narrow", "wide");
            assertThat(run(reset).err()).contains("members");
        }
        out(reset);
        assertThat(out("group lag app --now")).contains("wide");
        out("group delete app");
    }
}
