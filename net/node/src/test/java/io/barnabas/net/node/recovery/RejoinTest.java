package io.barnabas.net.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.JoinMark;
import io.barnabas.net.node.settings.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1, which has two disks and a replica, leaves the history {@link #OWN}. */
class RejoinTest {

    private static final RecoveryEpoch OWN = RecoveryEpoch.NONE.next(1_000, new Random(1), List.of(1, 3), List.of(2));
    private static final RecoveryEpoch RIVAL = RecoveryEpoch.NONE.next(2_000, new Random(2), List.of(2), List.of(1));
    private static final OtherSide OTHER = side(RIVAL);

    @TempDir
    Path home;

    private NodeConfig config;

    @BeforeEach
    void format() throws Exception {
        config = config(1);
        DataDirectories.format(config, "cluster");
        try (DataDirectories directories = DataDirectories.open(config)) {
            RecoveryFiles.of(directories).adopt(OWN);
        }
        Files.writeString(home.resolve("first/metadata/content"), "old");
        addLog(new UUID(1, 1).toString());
    }

    @Test
    void aNodeThatIsHalfDoneDoesNotStartAndARepetitionKeepsEverything() throws Exception {
        addLog(new UUID(1, 2) + ".7.1000.unconfirmed.aside");
        String directoryId = directoryId();
        config = config(4);
        // The last step fails, when only the second disk has the new node id.
        Path obstacle = Files.createDirectories(home.resolve("first/meta.properties.tmp/obstacle"));
        assertThatThrownBy(() -> rejoin(OTHER)).hasMessageContaining("unfinished");
        try (DataDirectories directories = DataDirectories.open(config, 1)) {
            assertThatThrownBy(() -> NodeRecovery.settle(directories)).hasMessageContaining("was interrupted");
        }
        Files.delete(obstacle);

        Rejoin.Kept kept = rejoin(OTHER);

        assertThat(Path.of(kept.directories().getFirst(), "metadata/content")).hasContent("old");
        assertThat(directoryId()).isNotEqualTo(directoryId);
        assertThat(JoinMark.isIn(config.metadataDir())).isTrue();
        SetAsideStore store = new SetAsideStore();
        store.load(home.resolve("second/partitions"));
        assertThat(store.list()).hasSize(2).allMatch(log -> log.reason() == SetAsideLog.Reason.RECOVERED);
        try (DataDirectories directories = DataDirectories.open(config)) {
            assertThat(NodeRecovery.settle(directories)).isEqualTo(RIVAL);
            assertThat(new RejoinMark(directories).left()).contains(OWN);
        }
    }

    @Test
    void aNodeThatReturnsToTheOriginalHistoryYieldsOnlyToOtherRecoveries() throws Exception {
        rejoin(side(RecoveryEpoch.NONE));

        try (DataDirectories directories = DataDirectories.open(config)) {
            CountDownLatch restart = new CountDownLatch(1);
            NodeRecovery node = NodeRecovery.open(directories, restart::countDown);
            node.met(3, OWN);
            node.met(3, OWN.next(3_000, new Random(3), List.of(3), List.of(1)));
            node.met(2, RIVAL);
            assertThat(restart.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(RecoveryFiles.of(directories).pending()).contains(RIVAL);
        }
    }

    @Test
    void aNodeDoesNotYieldToAHistoryThatAPeerHasGivenUp() throws Exception {
        RecoveryEpoch givenUp = OWN.next(3_000, new Random(3), List.of(3), List.of(1));
        RecoveryEpoch another = OWN.next(4_000, new Random(4), List.of(3), List.of(1));
        try (DataDirectories directories = DataDirectories.open(config)) {
            new RejoinMark(directories).setGivenUp(givenUp);
            CountDownLatch restart = new CountDownLatch(1);
            NodeRecovery node = NodeRecovery.open(directories, restart::countDown);
            node.met(3, givenUp);
            node.met(3, another);
            assertThat(restart.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(RecoveryFiles.of(directories).pending()).contains(another);
        }
    }

    @Test
    void aRefusalChangesNothing() throws Exception {
        assertThatThrownBy(() -> rejoin(side(OWN))).hasMessageContaining("already belongs");
        assertThatThrownBy(() -> rejoin(side(OWN.next(3_000, new Random(3), List.of(1, 3), List.of()))))
                .hasMessageContaining("already belongs");
        assertThatThrownBy(() -> rejoin(new OtherSide(RIVAL, Map.of(1, "127.0.0.1:4"), false)))
                .hasMessageContaining("already has a node 1");
        Map<Integer, String> sameAddress =
                Map.of(1, config.raft().metadataAddress().toString());
        assertThatThrownBy(() -> rejoin(new OtherSide(RIVAL, sameAddress, true)))
                .hasMessageContaining("already has a node 1");
        try (Rejoin rejoin =
                new Rejoin(config, List.of(OTHER, side(RecoveryEpoch.NONE)).iterator()::next)) {
            assertThatThrownBy(() -> rejoin.apply(rejoin.plan(), _ -> {})).hasMessageContaining("has just changed");
        }
        Files.move(home.resolve("second"), home.resolve("unmounted"));
        assertThatThrownBy(() -> rejoin(OTHER)).hasMessageContaining("is offline");
        Files.move(home.resolve("unmounted"), home.resolve("second"));

        try (DataDirectories directories = DataDirectories.open(config)) {
            assertThat(NodeRecovery.settle(directories)).isEqualTo(OWN);
            assertThat(WrittenReplica.allIn(directories)).hasSize(1);
        }
    }

    private static OtherSide side(RecoveryEpoch epoch) {
        return new OtherSide(epoch, Map.of(2, "127.0.0.1:3"), false);
    }

    private NodeConfig config(int node) throws Exception {
        return NodeConfig.of(
                home,
                Map.of(
                        "node.id",
                        Integer.toString(node),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:1",
                        "quorum.voters",
                        node + "@127.0.0.1:2",
                        "log.dirs",
                        "first,second"));
    }

    private void addLog(String name) throws Exception {
        Path log = Files.createDirectories(home.resolve("second/partitions", name, "log"));
        Files.writeString(log.resolve("00000000000000000000.log"), "records");
    }

    private String directoryId() throws Exception {
        try (DataDirectories directories = DataDirectories.open(config)) {
            return directories.metadata().id();
        }
    }

    private Rejoin.Kept rejoin(OtherSide other) throws Exception {
        try (Rejoin rejoin = new Rejoin(config, () -> other)) {
            return rejoin.apply(rejoin.plan(), _ -> {});
        }
    }
}
