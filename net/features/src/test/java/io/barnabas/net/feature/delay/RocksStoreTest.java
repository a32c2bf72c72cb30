package io.barnabas.net.feature.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStoreTest {

    private static byte[] bytes(int value) {
        return new byte[] {(byte) value};
    }

    @Test
    void readsSeeEarlierWritesInUnsignedOrderAndNothingOutlivesTheStore(@TempDir Path temp) throws IOException {
        Path directory = Files.createDirectories(temp.resolve("index"));
        Files.writeString(directory.resolve("CURRENT"), "left by a crash");
        try (RocksStore.Memory memory = new RocksStore.Memory();
                RocksStore store = new RocksStore(directory, memory)) {
            IntStream.of(200, 1, 2, 3, 100, 250).forEach(key -> store.put(bytes(key), bytes(key + 1)));
            assertThat(store.get(bytes(100))).isEqualTo(bytes(101));

            store.delete(bytes(100));
            store.deleteRange(bytes(1), bytes(3));

            assertThat(store.keys(bytes(0), bytes(250), 10)).containsExactly(bytes(3), bytes(200));
            assertThat(store.keys(bytes(3), bytes(255), 1)).containsExactly(bytes(3));
            assertThat(store.get(bytes(100))).isNull();
        }
        assertThat(directory).doesNotExist();
    }
}
