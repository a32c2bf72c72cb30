package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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

    /** Asks every millisecond, because the log is closed only for a moment. */
    private static void awaitLeader(RatisMetadataQuorum node) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> node.status().leader() >= 0);
    }
}
