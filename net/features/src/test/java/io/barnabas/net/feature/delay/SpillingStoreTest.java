package io.barnabas.net.feature.delay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.delay.rules.SortedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpillingStoreTest {

    private static final byte[] KEY = {1};

    @TempDir
    Path directory;

    private final RocksStore.Memory memory = new RocksStore.Memory();
    private final MemoryShare share = new MemoryShare("test", 20_000);

    private SpillingStore open(String name) {
        return new SpillingStore(directory.resolve(name), memory, share);
    }

    @AfterEach
    void allMemoryIsGivenBack() {
        memory.close();
        assertThat(share.taken()).isZero();
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void answersAsRocksDbDoesBeforeAndAfterTheMove(long seed) throws IOException {
        Random random = new Random(seed);
        try (RocksStore expected = new RocksStore(directory.resolve("expected"), memory);
                SpillingStore store = open("index")) {
            for (int step = 0; step < 1_000; step++) {
                byte[] key = bytes(random, 1 + random.nextInt(2));
                byte[] other = bytes(random, 1);
                byte[] value = bytes(random, random.nextInt(50));
                Consumer<SortedStore> change = random.nextInt(3) == 0 ? it -> it.delete(key) : it -> it.put(key, value);
                if (step % 150 == 50 && Arrays.compareUnsigned(key, other) < 0) {
                    change = it -> it.deleteRange(key, other);
                }
                List.of(expected, store).forEach(change);

                assertThat(store.get(other)).isEqualTo(expected.get(other));
                assertThat(store.keys(key, other, 5).toArray())
                        .isEqualTo(expected.keys(key, other, 5).toArray());
            }
            assertThat(directory.resolve("index")).isDirectory();
            assertThat(share.taken()).isZero();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void recordsThatComeAndGoNeedNoFiles() {
        try (SpillingStore store = open("index")) {
            for (int i = 0; i < 100; i++) {
                store.put(KEY, new byte[15_000]);
                store.put(KEY, new byte[16_000]);
                store.delete(KEY);
            }
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void allStoresShareOneLimit() {
        try (SpillingStore first = open("first");
                SpillingStore second = open("second")) {
            first.put(KEY, new byte[15_000]);
            second.put(KEY, new byte[15_000]);

            assertThat(directory.toFile().list()).containsExactly("second");
            assertThat(second.get(KEY)).hasSize(15_000);
        }
    }

    @Test
    void aMoveThatFailsIsReported() throws IOException {
        Files.createFile(directory.resolve("file"));
        try (SpillingStore store = open("file/index")) {
            store.put(KEY, KEY);

            assertThatThrownBy(() -> store.put(KEY, new byte[30_000])).isInstanceOf(UncheckedIOException.class);
        }
    }
}
