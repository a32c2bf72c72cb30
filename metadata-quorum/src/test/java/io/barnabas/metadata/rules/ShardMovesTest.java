package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand.ShardMove;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardMovesTest {

    private static final long TICK_MS = 100;
    private static final long ENOUGH_MS = ShardMoves.SETTLE_MS + GroupShards.COUNT * ShardMoves.PAUSE_MS;
    private static final IntPredicate NONE_IS_EMPTY = _ -> false;

    private MetadataImage image;
    private long index;
    private long nowMs;

    @Test
    void aNewClusterHasItsShardsAtTheLeaderAtOnce() {
        found(FeatureLevels.NEWEST, 3);

        run(new ShardMoves(2, nowMs), 0, _ -> true, TICK_MS);

        assertThat(shards()).isEqualTo(Map.of(2, 64L));
    }

    @Test
    void aNewLeaderTakesUsedShardsOneAtATimeOnceItHasLasted() {
        found(FeatureLevels.NEWEST, 3);
        ShardMoves moves = new ShardMoves(2, nowMs);

        assertThat(run(moves, 0, NONE_IS_EMPTY, ShardMoves.SETTLE_MS)).isZero();
        assertThat(run(moves, 0, NONE_IS_EMPTY, 5 * ShardMoves.PAUSE_MS)).isEqualTo(5);
        run(moves, 0, NONE_IS_EMPTY, ENOUGH_MS);

        assertThat(shards()).isEqualTo(Map.of(2, 64L));
    }

    @Test
    void aFullLeaderSharesWithinSecondsAndRestsAfterwards() {
        found(FeatureLevels.NEWEST, 4);
        ShardMoves moves = new ShardMoves(1, nowMs);

        run(moves, 0.9, NONE_IS_EMPTY, 48 * TICK_MS);

        assertThat(shards()).isEqualTo(Map.of(1, 16L, 2, 16L, 3, 16L, 4, 16L));
        assertThat(run(moves, 0, NONE_IS_EMPTY, ShardMoves.REST_MS - TICK_MS)).isZero();
        assertThat(run(moves, 0, NONE_IS_EMPTY, ENOUGH_MS)).isEqualTo(48);
    }

    @Test
    void aLeaderThatLacksAListenerGetsOnlyItsShare() {
        found(FeatureLevels.NEWEST, 1);
        register(2, "INSIDE", "OUTSIDE");

        run(new ShardMoves(1, nowMs), 0, _ -> true, TICK_MS);

        assertThat(shards()).isEqualTo(Map.of(1, 32L, 2, 32L));
    }

    @Test
    void belowTheFeatureLevelAllNodesShare() {
        found(FeatureLevels.PREVIOUS, 2);

        assertThat(run(new ShardMoves(1, nowMs), 0, _ -> true, ENOUGH_MS)).isZero();
        assertThat(shards()).isEqualTo(Map.of(1, 32L, 2, 32L));
        assertThat(MetadataRules.apply(image, new MetadataCommand.MoveShards(List.of()), ++index))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aMoveIsLeftOutIfItsEpochIsStaleOrItsNodeIsFenced() {
        found(FeatureLevels.NEWEST, 3);
        apply(new MetadataCommand.FenceNode(3, image.node(3).orElseThrow().epoch()));
        long epoch = image.coordinators().getFirst().epoch();

        apply(new MetadataCommand.MoveShards(
                List.of(new ShardMove(0, epoch - 1, 2), new ShardMove(1, epoch, 3), new ShardMove(2, epoch, 2))));

        assertThat(image.coordinators().subList(0, 3))
                .containsExactly(new Coordinator(1, epoch), new Coordinator(1, epoch), new Coordinator(2, index));
    }

    @Test
    void theMovesEndUnderAnySteadyLoad() throws Exception {
        Seeds.run("shard moves", 20, random -> {
            int nodes = random.nextInt(1, 13);
            found(FeatureLevels.NEWEST, nodes);
            int leader = random.nextInt(1, nodes + 1);
            ShardMoves moves = new ShardMoves(leader, nowMs);
            double perShard = random.nextDouble(0.05);
            int moved = 0;
            for (long ms = 0; ms < 3 * ShardMoves.REST_MS; ms += ShardMoves.PAUSE_MS) {
                moved += run(moves, perShard * shards().getOrDefault(leader, 0L), NONE_IS_EMPTY, TICK_MS);
                nowMs += ShardMoves.PAUSE_MS - TICK_MS;
            }

            long held = shards().getOrDefault(leader, 0L);
            assertThat(moved).isLessThanOrEqualTo(GroupShards.COUNT);
            assertThat(held == GroupShards.COUNT || held * perShard >= ShardMoves.ROOM)
                    .as("the leader uses its room")
                    .isTrue();
            assertThat(held * perShard <= ShardMoves.FULL || held <= Math.ceilDiv(GroupShards.COUNT, nodes))
                    .as("a full leader has only its share")
                    .isTrue();
        });
    }

    /** Returns the number of moves. */
    private int run(ShardMoves moves, double load, IntPredicate isEmpty, long forMs) {
        int moved = 0;
        for (long endMs = nowMs + forMs; nowMs < endMs; nowMs += TICK_MS) {
            List<ShardMove> due = moves.next(image, load, isEmpty, nowMs);
            if (!due.isEmpty()) {
                apply(new MetadataCommand.MoveShards(due));
            }
            moved += due.size();
        }
        return moved;
    }

    private void found(int level, int nodes) {
        image = MetadataImage.EMPTY;
        apply(new MetadataCommand.InitClusterAtLevel("c", level));
        for (int id = 1; id <= nodes; id++) {
            register(id, "INSIDE");
        }
    }

    private void register(int id, String... listeners) {
        apply(new MetadataCommand.RegisterNode(
                "c",
                id,
                new UUID(0, id),
                Stream.of(listeners).map(name -> new Endpoint(name, "h", 1)).toList(),
                "h:2",
                "h:3",
                Optional.empty(),
                new UUID(0, 0)));
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, ++index)).image();
    }

    private Map<Integer, Long> shards() {
        return image.coordinators().stream().collect(Collectors.groupingBy(Coordinator::nodeId, Collectors.counting()));
    }
}
