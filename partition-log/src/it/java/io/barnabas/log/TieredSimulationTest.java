package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.MANIFEST;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real replicas on a store that has a seeded fault before any of its calls: it is swapped for an empty one and returns,
 * acknowledges writes that it stores in part or not at all, and loses or truncates objects. Only what the store took of
 * segments is put back in the end. No record may be lost, and the log start offset moves only by a trim.
 */
@Tag("cluster")
class TieredSimulationTest {
    private static final int ROUNDS = Seeds.bound(5, 20);

    @TempDir
    Path directory;

    /** The faults of one run. Which call meets which fault depends on the threads, so a seed repeats a run only roughly. */
    private static final class Faults {
        private final MemoryStore store;
        private final SplittableRandom random;
        private final Map<String, byte[]> emptyStore = new ConcurrentHashMap<>();
        private final Map<String, byte[]> taken = new HashMap<>();
        private int swappedCalls;
        private boolean isOver;

        Faults(MemoryStore store, SplittableRandom random) {
            this.store = store;
            this.random = random;
            store.before((call, key) -> beforeCall());
            store.storing(this::stored);
        }

        private synchronized void beforeCall() {
            if (isOver) {
                return;
            }
            swappedCalls =
                    swappedCalls == 0 && random.nextInt(40) == 0 ? random.nextInt(1, 5) : Math.max(0, swappedCalls - 1);
            store.serve(swappedCalls > 0 ? emptyStore : store.objects());
            List<String> segments = store.segments();
            switch (random.nextInt(100)) {
                case 0 -> store.objects().remove(MANIFEST);
                case 1 -> store.objects().computeIfPresent(MANIFEST, (key, whole) -> half(whole));
                case 2, 3 -> {
                    if (!segments.isEmpty()) {
                        take(segments.get(random.nextInt(segments.size())), random.nextBoolean());
                    }
                }
                case 4 -> {
                    store.objects().remove(MANIFEST);
                    segments.forEach(key -> take(key, false));
                }
                default -> {}
            }
        }

        private void take(String key, boolean leavesHalf) {
            store.objects().computeIfPresent(key, (same, whole) -> {
                taken.putIfAbsent(key, whole);
                return leavesHalf ? half(whole) : null;
            });
        }

        private static byte[] half(byte[] whole) {
            return Arrays.copyOf(whole, whole.length / 2);
        }

        private synchronized Optional<byte[]> stored(String key, byte[] bytes) {
            return switch (isOver ? -1 : random.nextInt(20)) {
                case 0 -> Optional.empty();
                case 1 -> Optional.of(half(bytes));
                default -> Optional.of(bytes);
            };
        }

        synchronized void end() {
            isOver = true;
            store.serve(store.objects());
            store.objects().putAll(taken);
        }
    }

    @Test
    @Tag("search")
    void noRecordIsLostWhateverTheStoreDoes() throws Exception {
        Seeds.run("faults of the store", 1, random -> run(Files.createTempDirectory(directory, "run"), random));
    }

    private static void run(Path home, SplittableRandom random) throws Exception {
        try (TieredPartition partition = new TieredPartition(home, 3, CONFIG)) {
            Faults faults = new Faults(partition.store, random.split());
            int start = 0;
            for (int round = 0; round < ROUNDS; round++) {
                long puts = partition.store.count("put");
                partition.write(random.nextInt(5, 40));
                until(() -> assertThat(partition.store.count("put")).isGreaterThan(puts));
                if (random.nextInt(3) == 0) {
                    partition.changeLeader();
                } else if (random.nextInt(4) == 0) {
                    // A trim that is refused may take effect all the same.
                    start += random.nextInt(4);
                    partition.leader().trimTo(start).join();
                }
                assertThat(partition.leader().offsets().logStartOffset()).isLessThanOrEqualTo(start);
            }
            faults.end();

            int trimmed = start;
            until(() ->
                    assertThat(partition.leader().trimTo(trimmed).join()).isEqualTo(new TrimOutcome.Trimmed(trimmed)));
            partition.awaitTiered();
            partition.awaitIntactBucket();
            partition.changeLeader();
            assertThat(partition.readAll()).isEqualTo(partition.written.subList(start, partition.written.size()));
        }
    }
}
