package io.barnabas.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The history of three real nodes, across the loss of one, of the majority and of all. */
@Tag("cluster")
class EventsIT {

    @RegisterExtension
    static final ClusterExtension NODES =
            new ClusterExtension(BarnabasCluster.builder().nodes(3).fallbackCommand(NodeProgram.fromClassPath()));

    private static Run run(String line) {
        return Run.of((line + " --bootstrap-server " + NODES.cluster().bootstrapServers()).split(" "));
    }

    private static void awaitEvents(String... patterns) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            String shown = run("events").out();
            Stream.of(patterns).forEach(pattern -> assertThat(shown).containsPattern(pattern));
        });
    }

    /**
     * Waits until node 3 is cut off and has recorded it, and returns that event's time and text. A slow election may have left
     * an earlier event with the same text.
     */
    private static String awaitOutage() {
        String lost = "Node 3 lost contact";
        String line = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(
                        () -> {
                            Run shown = run("events --kind node");
                            return shown.out()
                                    .lines()
                                    .filter(event -> event.contains(lost) || event.contains("Node 3 is in contact"))
                                    .reduce((_, later) -> later)
                                    .filter(_ -> shown.err().contains("Node 3 is cut off"))
                                    .orElse("");
                        },
                        latest -> latest.contains(lost));
        return line.substring(0, line.indexOf(lost) + lost.length());
    }

    @Test
    void theLastNodeKnowsWhatTheOthersHaveRecorded() throws Exception {
        assertThat(run("topic create orders -p 30 -r 3 -c retention.ms=1d").exit())
                .isZero();
        String first = NODES.cluster().bootstrapServers().split(",")[0];
        Run profile = Run.of("profile", "add", "of-events", "--bootstrap-server", first);
        Run.of("profile", "remove", "of-events");
        assertThat(profile.out()).contains(NODES.cluster().bootstrapServers().split(","));
        assertThat(run("topic create rejected -r 9").exit()).isOne();
        assertThat(run("config set topic:orders retention.ms=1h --dry-run").exit())
                .isZero();
        assertThat(run("config set topic:orders retention.ms=2d").exit()).isZero();
        assertThat(run("topic describe ordrs").err()).contains("did you mean orders?");
        assertThat(run("status --production"))
                .satisfies(check -> assertThat(check.exit()).isOne())
                .extracting(Run::out)
                .asString()
                .contains("runs a majority of the voters", "The cluster has no backup");

        assertThat(Run.with(
                                "a\nb\n",
                                "produce",
                                "orders",
                                "-p",
                                "0",
                                "--bootstrap-server",
                                NODES.cluster().bootstrapServers())
                        .exit())
                .isZero();
        assertThat(run("partition trim orders:0 --before 1").exit()).isZero();
        awaitEvents("Trimmed partitions: orders:0 before offset 1", "Created topics", "Changed settings");

        assertThat(run("partition move orders:0 --to 2,3 --yes").exit()).isZero();
        awaitEvents("Moves finished: orders:0 to \\[2, 3]. Cause: a user asked");

        NODES.cluster().stop(1);
        awaitEvents("Partitions elected new leaders: orders:.*Cause: node 1 handed them over");
        NODES.cluster().stop(2);

        String outage = awaitOutage();
        awaitEvents(
                "Created topics: orders. By User:ANONYMOUS",
                "Changed settings of topic:orders: retention.ms=172800000");
        // An election that was under way when node 2 stopped may give node 3 a leader for a moment.
        Run last = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(
                        () -> run("events --kind topic,setting"),
                        shown -> shown.err().contains("Node 3 is cut off"));
        assertThat(last.out().lines())
                .hasSize(3)
                .noneMatch(line -> line.contains("rejected") || line.contains("3600000"));

        // Only node 3 has seen the outage, and it has to read that from its file.
        NODES.cluster().stop(3);
        NODES.cluster().start();
        awaitEvents(Pattern.quote(outage));
        assertThat(run("events --kind topic,setting").out()).isEqualTo(last.out());
    }
}
