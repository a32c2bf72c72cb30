package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty voters whose directories were formatted to join a cluster. */
@Tag("cluster")
class FormattedToJoinTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Counts how often a node has decided whether to found a cluster. */
    private record Joining(AtomicInteger attempts) implements KnownPeers {
        @Override
        public Map<Integer, String> members() {
            return Map.of();
        }

        @Override
        public Optional<String> obstacleToFounding() {
            return Optional.empty();
        }

        @Override
        public NodeIdentity identity(int nodeId) {
            attempts.incrementAndGet();
            return NodeIdentity.formatted(nodeId, true);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theyWaitUntilAnotherVoterFoundsTheCluster(int voters, @TempDir Path directory) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (LocalQuorum quorum = new LocalQuorum(directory, voters, 10_000, TIMEOUT, new Joining(attempts))) {
            await().atMost(TIMEOUT).until(() -> attempts.get() > 10 * voters);
            for (int id = 1; id <= voters; id++) {
                assertThat(quorum.node(id).status()).isEqualTo(QuorumStatus.UNKNOWN);
            }

            quorum.kill(1);
            quorum.start(1);
            quorum.leader();
            quorum.node(voters).propose(MetadataCommand.NOTHING).get();
        }
    }
}
