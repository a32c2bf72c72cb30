package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first leader of a group is replaced before another node has its first entry. */
@Tag("cluster")
class FirstEntryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final FaultyNetwork network = new FaultyNetwork(new SplittableRandom(1));
    private final Violations violations = new Violations();

    @Test
    void heartbeatsOfTheNextLeaderDoNotCommitThatEntry(@TempDir Path directory) throws Exception {
        try (LedgerCluster cluster = new LedgerCluster(directory, 3, network, violations, _ -> {})) {
            List<String> nodes = cluster.nodes();
            nodes.forEach(from -> nodes.forEach(to -> network.cut(from, to, ChannelKind.DATA)));
            cluster.startAll();
            String first =
                    await().atMost(TIMEOUT).ignoreExceptions().until(() -> withEntry(cluster), node -> !node.isEmpty());
            RaftServer.Division former = cluster.division(first);
            List<String> others =
                    nodes.stream().filter(node -> !node.equals(first)).toList();

            for (String other : others) {
                network.cut(first, other, ChannelKind.values());
                network.cut(other, first, ChannelKind.values());
            }
            network.mend(others.getFirst(), others.getLast());
            network.mend(others.getLast(), others.getFirst());
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() ->
                            cluster.division(others.getFirst()).getRaftLog().getLastCommittedIndex() >= 0);

            for (String other : others) {
                network.mend(first, other, ChannelKind.CONTROL);
                network.mend(other, first, ChannelKind.CONTROL);
            }
            await().atMost(TIMEOUT)
                    .during(Duration.ofMillis(LedgerCluster.ELECTION_MS))
                    .until(() -> others.contains(String.valueOf(former.getInfo().getLeaderId())));
            RaftLog log = former.getRaftLog();
            assertThat(log.getLastCommittedIndex()).isEqualTo(RaftLog.INVALID_LOG_INDEX);

            network.heal();
            await().atMost(TIMEOUT).until(() -> log.getLastCommittedIndex() >= 0);
            assertThat(log.getTermIndex(0))
                    .isEqualTo(cluster.division(others.getFirst()).getRaftLog().getTermIndex(0));
        }
        violations.assertNone();
    }

    private static String withEntry(LedgerCluster cluster) throws Exception {
        for (String node : cluster.nodes()) {
            if (cluster.division(node).getRaftLog().getFlushIndex() >= 0) {
                return node;
            }
        }
        return "";
    }
}
