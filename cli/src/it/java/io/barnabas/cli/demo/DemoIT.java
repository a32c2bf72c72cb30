package io.barnabas.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Run;
import io.barnabas.cli.Shell;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The demo, as a newcomer runs it. It checks its own claims and fails when one does not hold. */
@Tag("cluster")
class DemoIT {

    private static final Pattern SILENCE = Pattern.compile("longest pause seen by the tail: (\\d+) ms");
    private static final Pattern KILL = Pattern.compile("Killed node (\\d) \\(kill -9\\), the leader of flights:\\d");
    /** Far above what a failover takes, far below a session timeout: on a loaded machine elections are slow. */
    private static final long MAX_SILENCE_MS = 8_000;

    /** Kept after a failure: the nodes' logs are in it. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("demo"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    void showsAFailoverAndLosesNothing() throws IOException {
        Run demo =
                new Shell(scratch).run("demo", "--dir", scratch.resolve("demo").toString());

        assertThat(demo.err()).isEmpty();
        assertThat(demo.exit()).isZero();
        assertThat(demo.out())
                .contains("A quorum of 3 nodes serves", "Created topic flights: 6 partitions", "Killed node")
                .contains(
                        "is back and has caught up", "Read everything back: 5000 records, none lost, none duplicated");
        assertThat(demo.out())
                .as("the records that were read back are those that were acknowledged")
                .contains("Produced 4200 flights with acks=all", "all 800 live flights were acknowledged");
        assertThatALeaderWasKilled(demo.out());
        Matcher silence = SILENCE.matcher(demo.out());
        assertThat(silence.find()).isTrue();
        assertThat(Long.parseLong(silence.group(1))).isLessThan(MAX_SILENCE_MS);
        assertThat(LocalCluster.find(scratch.resolve("demo")).orElseThrow().nodes())
                .as("no node is left running")
                .allSatisfy(node -> assertThat(node.process()).isEmpty());
    }

    private void assertThatALeaderWasKilled(String out) throws IOException {
        Matcher kill = KILL.matcher(out);
        assertThat(kill.find()).as(out).isTrue();
        int killed = Integer.parseInt(kill.group(1));
        assertThat(out)
                .containsPattern("node [1-3] is now the leader")
                .doesNotContain("node " + killed + " is now the leader");
        for (LocalNode node :
                LocalCluster.find(scratch.resolve("demo")).orElseThrow().nodes()) {
            assertThat(Files.readAllLines(node.log()))
                    .filteredOn(line -> line.contains("node " + node.id() + " serves "))
                    .as("starts of node %s", node.id())
                    .hasSize(node.id() == killed ? 2 : 1);
        }
    }
}
