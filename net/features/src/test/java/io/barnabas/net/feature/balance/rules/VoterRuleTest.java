package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class VoterRuleTest {

    private final ModelCluster cluster = new ModelCluster();

    /** Applies changes until there is none; a majority of the voters has to be live after each half of one. */
    private Set<Integer> settled(Integer... first) {
        Set<Integer> voters = new TreeSet<>(Set.of(first));
        cluster.after(VoterRule.SETTLE_MS);
        for (int changes = 0; ; changes++) {
            assertThat(changes).isLessThan(10);
            Optional<VoterRule.Change> change = VoterRule.next(cluster.input(), voters);
            if (change.isEmpty()) {
                return voters;
            }
            change.get().add().ifPresent(node -> assertThat(voters.add(node)).isTrue());
            assertThat(2 * voters.stream().filter(cluster.image::isLive).count())
                    .isGreaterThan(voters.size());
            change.get()
                    .remove()
                    .ifPresent(node -> assertThat(voters.remove(node)).isTrue());
            assertThat(2 * voters.stream().filter(cluster.image::isLive).count())
                    .isGreaterThan(voters.size());
        }
    }

    @Test
    void theQuorumGrowsToOddNumbersOnly() {
        cluster.nodes(1, 2);
        assertThat(settled(1)).containsExactly(1);
        cluster.nodes(3, 4);
        assertThat(settled(1)).containsExactly(1, 2, 3);
        cluster.voters = Optional.of(5);
        assertThat(settled(1, 2, 3)).containsExactly(1, 2, 3);
        cluster.nodes(5, 6);
        assertThat(settled(1, 2, 3)).hasSize(5);
    }

    @Test
    void theQuorumShrinksOnlyWhenAnOperatorNamesItsSize() {
        cluster.nodes(1, 2, 3, 4, 5);
        assertThat(settled(1, 2, 3, 4, 5)).hasSize(5);
        cluster.voters = Optional.of(3);
        assertThat(settled(1, 2, 3, 4, 5)).containsExactly(1, 2, 3);
    }

    @Test
    void aVoterIsReplacedWhenItIsLostAndNotWhileItRestarts() {
        cluster.nodes(1, 2, 3).kill(2);
        assertThat(settled(1, 2, 3)).containsExactly(1, 2, 3);
        cluster.after(ModelCluster.HEAL_AFTER_MS);
        assertThat(settled(1, 2, 3)).as("without a successor").containsExactly(1, 2, 3);
        cluster.nodes(4, 5);
        assertThat(settled(1, 2, 3)).containsExactly(1, 3, 4);
        assertThat(settled(1, 2, 3, 4)).as("after an interrupted change").containsExactly(1, 3, 4);
    }

    @Test
    void aVoterThatHasLostItsFilesIsWaitedFor() {
        cluster.nodes(1, 2, 3, 4).kill(3);
        assertThat(settled(1, 2)).containsExactly(1, 2);
    }

    @Test
    void aDecommissionedVoterLeavesInEveryModeAndNothingElseChangesWhenOff() {
        cluster.mode = Mode.OFF;
        cluster.nodes(1, 2, 3).set(1, NodeOverrides.DECOMMISSIONED, "true");
        assertThat(settled(2)).containsExactly(2);
        assertThat(settled(1)).containsExactly(2);
        assertThat(settled(1, 2, 3)).containsExactly(2, 3);
        cluster.set(2, NodeOverrides.DECOMMISSIONED, "true");
        assertThat(settled(1, 2, 3)).containsExactly(3);
    }

    @Test
    void aLostVoterWithoutASuccessorDoesNotHoldUpADecommissionedOne() {
        cluster.voters = Optional.of(5);
        cluster.nodes(1, 2, 3, 4, 5).kill(2);
        cluster.after(ModelCluster.HEAL_AFTER_MS).set(3, NodeOverrides.DECOMMISSIONED, "true");
        assertThat(settled(1, 2, 3, 4, 5)).containsExactly(1, 2, 4, 5);
    }

    @Test
    void theReportSaysWhyADecommissionedNodeKeepsItsVote() {
        cluster.nodes(1, 2, 3).set(3, NodeOverrides.DECOMMISSIONED, "true");
        cluster.kill(2);
        assertThat(Reporter.report(cluster.input(), cluster.plan(), Set.of(1, 2, 3), 0)
                        .obstacles())
                .anyMatch(obstacle -> !obstacle.isNote() && obstacle.text().contains("is still a voter"));
    }

    @Test
    void votersAreSpreadOverRacksButNotToNodesThatMayNotVote() {
        for (int node = 1; node <= 6; node++) {
            cluster.node(node, Optional.of(node <= 3 ? "a" : node == 4 ? "b" : "c"), ModelCluster.GB);
        }
        cluster.set(5, NodeOverrides.MAY_VOTE, "false");
        assertThat(settled(1, 2, 3)).containsExactly(1, 4, 6);
    }
}
