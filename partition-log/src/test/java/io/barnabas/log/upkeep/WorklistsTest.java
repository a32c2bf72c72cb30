package io.barnabas.log.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorklistsTest {

    private static final int REPLICAS = 10_000;

    private final Map<UUID, Integer> replicas = new HashMap<>();
    private final List<UUID> changed = new ArrayList<>();
    private long nowMs;
    private final Worklists<Integer> worklists =
            new Worklists<>(replicas, this::takeChanged, () -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    @BeforeEach
    void addReplicas() {
        for (int i = 0; i < REPLICAS; i++) {
            replicas.put(id(i), i);
        }
    }

    private static UUID id(int number) {
        return new UUID(0, number);
    }

    private List<UUID> takeChanged() {
        List<UUID> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    @Test
    void eachTaskGetsEachChangedReplicaOnce() {
        Supplier<List<Integer>> often = worklists.newList();
        Supplier<List<Integer>> seldom = worklists.newList();
        assertThat(often.get()).hasSize(REPLICAS);
        assertThat(seldom.get()).hasSize(REPLICAS);
        changed.addAll(List.of(id(1), id(2)));
        assertThat(often.get()).containsExactlyInAnyOrder(1, 2);
        changed.addAll(List.of(id(1), id(3)));
        assertThat(often.get()).containsExactlyInAnyOrder(1, 3);
        assertThat(often.get()).isEmpty();
        replicas.remove(id(2));
        assertThat(seldom.get()).containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void idleReplicasAreSweptAtAThousandASecond() {
        Supplier<List<Integer>> task = worklists.newList();
        int visits = 0;
        for (nowMs = 0; nowMs < 60_000; nowMs += 500) {
            visits += task.get().size();
        }
        assertThat(visits).isEqualTo(60_000);
    }
}
