package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that answer heartbeats, while the sync of their metadata log does not return. */
@Tag("cluster")
@Execution(ExecutionMode.CONCURRENT)
class HungMetadataLogTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneOfThreeVotersWithdrawsAndReturns(boolean isLeader) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1_000)) {
            quorum.ids().forEach(id -> commit(quorum.node(id)));
            int id = isLeader ? quorum.leader() : quorum.leader() % 3 + 1;
            RatisMetadataQuorum hung = quorum.node(id);
            RatisMetadataQuorum other = quorum.node(id % 3 + 1);

            whileHung(List.of(hung), () -> {
                commit(other);
                await().atMost(TIMEOUT).until(() -> hung.disk() == MetadataDisk.LEFT_BEHIND);
                assertThat(other.disk()).isEqualTo(MetadataDisk.WORKING);
            });

            await().atMost(TIMEOUT).until(() -> hung.disk() == MetadataDisk.WORKING);
            commit(hung);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noVoterWithdrawsWhenAMajorityHangs(int voters) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, voters, 1_000)) {
            quorum.ids().forEach(id -> commit(quorum.node(id)));
            int leader = quorum.leader();
            List<RatisMetadataQuorum> hung = List.of(quorum.node(leader), quorum.node(leader % voters + 1));

            whileHung(hung, () -> {
                hung.getFirst().propose(MetadataCommand.NOTHING);
                await().atMost(TIMEOUT).until(() -> hung.stream().allMatch(node -> node.disk() == MetadataDisk.HUNG));
            });

            commit(hung.getFirst());
        }
    }

    private static void commit(MetadataQuorum node) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> node.propose(MetadataCommand.NOTHING).get() != null);
    }

    /** Holds the monitor that each sync of the nodes' logs needs. */
    private static void whileHung(List<RatisMetadataQuorum> nodes, Runnable check) throws Exception {
        if (nodes.isEmpty()) {
            check.run();
            return;
        }
        Field names = MetadataStateMachine.class.getDeclaredField("segmentNames");
        names.setAccessible(true);
        synchronized (names.get(nodes.getFirst().division().getStateMachine())) {
            whileHung(nodes.subList(1, nodes.size()), check);
        }
    }
}
