package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class CommitIndexEntriesTest {

    private static final int NO_SNAPSHOTS = 1_000;

    @TempDir
    Path directory;

    @Test
    @RunsConcurrently
    void recordsOfGroupsTakeOneEntryForEachRound() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 1, NO_SNAPSHOTS)) {
            RatisMetadataQuorum node = quorum.node(quorum.leader());
            long named = propose(node, new MetadataCommand.InitCluster("c"));
            node.reached(named + 1).get(3, TimeUnit.MINUTES);

            for (int round = 1; round <= 20; round++) {
                assertThat(propose(node, new MetadataCommand.AppendGroupRecords(List.of())))
                        .isEqualTo(named + 1 + round);
            }
        }
    }

    @Test
    @RunsConcurrently
    void aKilledMemberGetsItsImageBackWithoutALeader() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, NO_SNAPSHOTS)) {
            int member = quorum.leader() % 3 + 1;
            RatisMetadataQuorum node = quorum.node(member);
            propose(node, new MetadataCommand.InitCluster("c"));
            // A leader that is deposed at the wrong moment leaves the entry to the next change.
            await().atMost(Duration.ofMinutes(3)).until(() -> {
                RaftLog log = node.division().getRaftLog();
                if (log.get(log.getLastCommittedIndex()).hasMetadataEntry()) {
                    return true;
                }
                propose(node, MetadataCommand.NOTHING);
                return false;
            });
            quorum.kill(member);
            quorum.stop(quorum.ids());

            MetadataQuorum alone = quorum.start(member);

            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(alone.image().clusterId()).isEqualTo("c"));
        }
    }

    @Test
    @RunsConcurrently
    void aReadSeesEveryEarlierChangeWithoutAnEntryAndNeedsAMajority() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, NO_SNAPSHOTS, Duration.ofSeconds(4))) {
            int leader = quorum.leader();
            long last = -1;
            int readsWithoutEntry = 0;
            for (int round = 0; round < 30; round++) {
                long index = propose(quorum.node(leader), new MetadataCommand.AppendGroupRecords(List.of()));
                readsWithoutEntry += index == last + 1 ? 1 : 0;
                last = index;
                MetadataQuorum reader = quorum.node(round % 3 + 1);
                reader.catchUp().get(3, TimeUnit.MINUTES);
                assertThat(reader.appliedIndex()).isGreaterThanOrEqualTo(index);
            }
            // An election adds entries.
            assertThat(readsWithoutEntry).isGreaterThan(20);

            quorum.stop(quorum.ids().stream().filter(id -> id != leader).toList());
            assertThat(quorum.node(leader).catchUp())
                    .failsWithin(Duration.ofMinutes(3))
                    .withThrowableThat()
                    .withCauseInstanceOf(MetadataUnavailableException.class);
        }
    }

    /** Returns the index of the command's entry. */
    private static long propose(MetadataQuorum node, MetadataCommand command) throws Exception {
        return ((CommandResult.Accepted) node.propose(command).get(3, TimeUnit.MINUTES)).index();
    }
}
