package io.barnabas.net.node.rules;

import static io.barnabas.net.node.rules.ReadinessRule.Progress.BEHIND;
import static io.barnabas.net.node.rules.ReadinessRule.Progress.CAUGHT_UP;
import static io.barnabas.net.node.rules.ReadinessRule.Progress.FAILED;
import static io.barnabas.net.node.rules.ReadinessRule.Progress.LEADERLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange.Kind;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.node.rules.ReadinessRule.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadinessRuleTest {

    private static final UUID TOPIC = new UUID(2, 2);
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final ReadinessRule rule = new ReadinessRule(1);
    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void create() {
        apply(new MetadataCommand.InitCluster("c"));
        for (int id = 1; id <= 4; id++) {
            apply(new MetadataCommand.RegisterNode(
                    "c", id, new UUID(0, id), List.of(), "m:" + id, "p:" + id, Optional.empty(), new UUID(0, 0)));
        }
        apply(new MetadataCommand.CreateTopic(
                TOPIC, "orders", 3, 3, List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(2, 3, 4)), Map.of()));
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, image.index() + 1)).image();
    }

    private void changeIsr(int partition, Integer... nodes) {
        for (Kind kind : List.of(Kind.BEGIN, Kind.END)) {
            long generation = image.topic("orders")
                    .orElseThrow()
                    .partitions()
                    .get(partition)
                    .members()
                    .generation();
            apply(new MetadataCommand.ChangeMembers(List.of(new MembersChange(
                    TOPIC, partition, generation, kind, kind == Kind.BEGIN ? List.of(nodes) : List.of()))));
        }
    }

    private List<String> awaited(long nowNs, Progress first, Progress second) {
        return rule.awaited(image, id -> List.of(first, second, BEHIND).get(PartitionIds.partition(id)), nowNs);
    }

    @Test
    void waitsForAReplicaThatCatchesUpHoweverLongItTakes() {
        assertThat(awaited(0, BEHIND, LEADERLESS)).containsExactly("orders-0", "orders-1");
        assertThat(awaited(1, BEHIND, CAUGHT_UP)).containsExactly("orders-0");
        assertThat(awaited(HOUR_NS, BEHIND, BEHIND)).containsExactly("orders-0");
        assertThat(awaited(HOUR_NS, CAUGHT_UP, BEHIND)).isEmpty();
    }

    @Test
    void laterLagDoesNotTakeItBack() {
        assertThat(awaited(0, CAUGHT_UP, CAUGHT_UP)).isEmpty();
        changeIsr(1, 2, 3);

        assertThat(awaited(1, BEHIND, BEHIND)).isEmpty();
    }

    @Test
    void waitsUntilAReplicaThatLeftTheIsrIsBackInIt() {
        changeIsr(1, 2, 3);
        assertThat(awaited(0, CAUGHT_UP, CAUGHT_UP)).containsExactly("orders-1");

        changeIsr(1, 1, 2, 3);

        assertThat(awaited(1, CAUGHT_UP, CAUGHT_UP)).isEmpty();
    }

    @Test
    void waitsForALeaderOnlyForAWhileSinceThereWasOne() {
        long limit = ReadinessRule.LEADERLESS_NS;
        awaited(0, LEADERLESS, CAUGHT_UP);
        awaited(limit, BEHIND, CAUGHT_UP);

        assertThat(awaited(limit + 1, LEADERLESS, CAUGHT_UP)).containsExactly("orders-0");
        assertThat(awaited(2 * limit + 1, LEADERLESS, CAUGHT_UP)).containsExactly("orders-0");
        assertThat(awaited(2 * limit + 2, LEADERLESS, CAUGHT_UP)).isEmpty();
    }

    @Test
    void waitsForAReplicaThatHearsNoLeaderWhileItsPartitionIsOnline() {
        apply(new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(TOPIC, 1, 2, 1))));
        awaited(0, CAUGHT_UP, LEADERLESS);
        assertThat(awaited(HOUR_NS, CAUGHT_UP, LEADERLESS)).containsExactly("orders-1");

        apply(new MetadataCommand.FenceNode(3, image.node(3).orElseThrow().epoch()));
        awaited(HOUR_NS, CAUGHT_UP, LEADERLESS);

        assertThat(awaited(2 * HOUR_NS, CAUGHT_UP, LEADERLESS)).isEmpty();
    }

    @Test
    void aFailedReplicaIsWaitedForOnlyOnceItIsRepaired() {
        assertThat(awaited(0, FAILED, BEHIND)).containsExactly("orders-1");
        assertThat(awaited(1, BEHIND, CAUGHT_UP)).containsExactly("orders-0");
    }

    @Test
    void doesNotWaitForAReplicaThatAReassignmentAdds() {
        apply(new MetadataCommand.ReassignPartition(TOPIC, 2, List.of(1, 3, 4), false));
        assertThat(image.topic("orders").orElseThrow().partitions().get(2).adding())
                .containsExactly(1);

        assertThat(awaited(0, CAUGHT_UP, CAUGHT_UP)).isEmpty();
    }
}
