package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.RandomSafetyCommands;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.SafetyRules;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.seeds.Seeds;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link SafetyState} survives the loss of the leader before, during and after its migration to level 11. */
@Tag("cluster")
class SafetyMigrationQuorumTest {

    private static final long SNAPSHOT_EVERY = 25;

    private final RandomSafetyCommands commands = new RandomSafetyCommands(new SplittableRandom(Seeds.draw()));

    /** The same changes in a cluster that has always been at level 11. */
    private MetadataImage expected = MetadataImage.EMPTY.withFeatureLevel(11);

    @Test
    void theLeaderIsKilledAfterEachStep(@TempDir Path directory) throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, SNAPSHOT_EVERY)) {
            propose(quorum, new MetadataCommand.InitClusterAtLevel("cluster", 10));
            change(quorum);
            killLeader(quorum);
            assertThat(quorum.node(1).image().configs()).isNotEmpty();

            SafetyCommand late = new SafetyCommand.ReportRefusedNode(9, true, 1);
            MetadataCommand onItsWay = SafetyRules.atLevelOf(quorum.node(1).image(), late);
            propose(quorum, new MetadataCommand.RaiseFeatureLevel(11));
            killLeader(quorum);

            propose(quorum, onItsWay);
            expect(late);
            killLeader(quorum);

            change(quorum);
            killLeader(quorum);
            assertThat(quorum.node(1).image().configs()).isEmpty();
        }
    }

    private void change(LocalQuorum quorum) throws Exception {
        for (int i = 0; i < 2 * SNAPSHOT_EVERY; i++) {
            SafetyCommand command = commands.next(expected);
            propose(quorum, command);
            expect(command);
        }
    }

    private void expect(SafetyCommand command) {
        if (MetadataRules.apply(expected, command, 1) instanceof Outcome.Changed changed) {
            expected = changed.image();
        }
    }

    private static void propose(LocalQuorum quorum, MetadataCommand command) throws Exception {
        quorum.node(1).propose(command).get();
    }

    private void killLeader(LocalQuorum quorum) throws Exception {
        int killed = quorum.leader();
        quorum.kill(killed);
        quorum.leader();
        quorum.start(killed);
        for (int id : quorum.ids()) {
            quorum.node(id).propose(MetadataCommand.NOTHING).get();
            assertThat(quorum.node(id).image().safety()).as("node %d", id).isEqualTo(expected.safety());
        }
    }
}
