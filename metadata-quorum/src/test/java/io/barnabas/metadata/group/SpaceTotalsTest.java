package io.barnabas.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three coordinators admit the groups of one space. None sees what the others have stored, and their messages come in any order. */
class SpaceTotalsTest {
    private static final int LIMIT = 5;

    private static final class Coordinators implements Shard.Moment {
        final List<Set<Integer>> shards =
                Stream.<Set<Integer>>generate(HashSet::new).limit(3).toList();
        final List<SpaceTotals> nodes = new ArrayList<>();
        final Set<String> admitted = new HashSet<>();
        final List<GroupError> refusals = new ArrayList<>();
        final List<Runnable> steps = new ArrayList<>();

        Coordinators() {
            IntStream.range(0, GroupShards.COUNT)
                    .forEach(shard -> shards.get(shard % 3).add(shard));
            for (Set<Integer> own : shards) {
                nodes.add(new SpaceTotals(
                        own,
                        (shard, _) -> own.contains(shard)
                                ? admitted.stream()
                                        .filter(id -> GroupShards.of(id) == shard)
                                        .count()
                                : 0,
                        this,
                        steps::add));
            }
            nodes.forEach(node -> node.setCensus(question -> {
                var answers = nodes.stream()
                        .filter(other -> !other.equals(node))
                        .map(other -> CompletableFuture.supplyAsync(() -> other.count(question), steps::add))
                        .toList();
                return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                        .thenApply(_ ->
                                answers.stream().map(CompletableFuture::join).toList());
            }));
        }

        void ask(String id) {
            Consumer<Optional<Shard.Rejection>> decided =
                    rejection -> rejection.ifPresentOrElse(one -> refusals.add(one.error()), () -> admitted.add(id));
            nodes.get(GroupShards.of(id) % 3).admit(Space.Total.GROUPS, id, decided, decided);
        }

        void settle() {
            while (!steps.isEmpty()) {
                steps.removeFirst().run();
            }
        }

        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public boolean isTimeKnown() {
            return true;
        }

        @Override
        public MetadataImage image() {
            return MetadataImage.EMPTY.withSpaces(Spaces.NONE.with(
                    new Space("a.", List.of(), Map.of(), Map.of(), Map.of(Space.Total.GROUPS, (long) LIMIT))));
        }

        @Override
        public void later(Shard shard, Runnable step) {
            steps.add(step);
        }
    }

    @Test
    void concurrentGroupsNeverExceedTheLimitAndLaterOnesReachIt() throws Exception {
        Seeds.run("groups of a space", 200, random -> {
            Coordinators all = new Coordinators();
            for (int step = 0; step < 60; step++) {
                if (all.steps.isEmpty() || random.nextInt(3) == 0) {
                    all.ask("a." + step);
                } else {
                    all.steps.remove(random.nextInt(all.steps.size())).run();
                }
                assertThat(all.admitted).hasSizeLessThanOrEqualTo(LIMIT);
            }

            for (int more = 0; more <= LIMIT; more++) {
                all.settle();
                all.ask("a.late" + more);
            }
            all.settle();

            assertThat(all.admitted).hasSize(LIMIT);
            assertThat(all.refusals).endsWith(GroupError.POLICY_VIOLATION);
        });
    }

    @Test
    void aGroupWaitsWhileAShardHasNoCoordinatorOrTwoOrANodeIsSilent() {
        Coordinators all = new Coordinators();
        all.shards.getFirst().remove(0);
        all.ask("a.1");
        all.settle();
        all.shards.get(1).add(2);
        all.ask("a.1");
        all.settle();
        all.shards.get(1).remove(2);
        all.shards.getFirst().add(0);
        all.nodes.forEach(node -> node.setCensus(_ -> CompletableFuture.failedFuture(new TimeoutException())));
        all.ask("a.1");
        all.settle();
        all.ask("another-team");

        assertThat(all.refusals).hasSize(3).containsOnly(GroupError.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(all.admitted).containsExactly("another-team");
    }
}
