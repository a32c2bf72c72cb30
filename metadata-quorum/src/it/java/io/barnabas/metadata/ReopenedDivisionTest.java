package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis hands out a division before it has opened the division's log. */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReopenedDivisionTest {

    private static final int ROUNDS = 5;

    @Test
    void theStatusCanBeReadWhileTheDivisionOpensAgain(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 10_000, Duration.ofMinutes(1))) {
            RatisMetadataQuorum node = quorum.node(quorum.leader() % 3 + 1);
            awaitLeader(node);
            for (int round = 0; round < ROUNDS; round++) {
                // A division that is closed while it starts fails its start instead.
                node.propose(MetadataCommand.NOTHING).get();
                node.division().close();
                awaitLeader(node);
            }
            assertThat(node.status().voters()).hasSize(3);
        }
    }

    @Test
    void aDivisionIsNotOpenedAgainWhileItInstallsASnapshot(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 10_000, Duration.ofMinutes(1))) {
            RatisMetadataQuorum node = quorum.node(quorum.leader() % 3 + 1);
            node.propose(MetadataCommand.NOTHING).get();
            RaftServer.Division closed = node.division();

            // An installation holds this lock while it replaces the directory of the snapshots.
            synchronized (closed) {
                closed.close();
                await().pollInSameThread()
                        .during(Duration.ofSeconds(2))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> !isReplaced(node, closed));
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> isReplaced(node, closed));
        }
    }

    private static boolean isReplaced(RatisMetadataQuorum node, RaftServer.Division closed) {
        try {
            return !node.division().equals(closed);
        } catch (IOException removed) {
            return false;
        }
    }

    /** Asks every millisecond, because the log is closed only for a moment. */
    private static void awaitLeader(RatisMetadataQuorum node) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> node.status().leader() >= 0);
    }
}
