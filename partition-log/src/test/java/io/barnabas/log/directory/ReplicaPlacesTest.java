package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaPlacesTest {
    private static final ReplicaPlaces.Place PLACE = new ReplicaPlaces.Place("disk", "orders", 0, 1);
    private static final UUID FIRST = new UUID(1, 1);
    private static final UUID LAST = new UUID(1, 2);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedReplicasLeaveTheFileWhenItCanBeRewritten(boolean canRewrite, @TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("places");
        try (ReplicaPlaces places = ReplicaPlaces.read(file)) {
            places.rewrite();
            if (!canRewrite) {
                Files.createDirectory(directory.resolve("places.tmp"));
            }
            places.put(FIRST, PLACE).join();
            List<UUID> ids =
                    IntStream.range(0, 1_000).mapToObj(i -> new UUID(0, i)).toList();
            ids.stream().map(id -> places.put(id, PLACE)).toList().forEach(CompletableFuture::join);
            ids.stream().map(places::remove).toList().forEach(CompletableFuture::join);
            places.put(LAST, PLACE).join();
        }

        assertThat(Files.readAllLines(file).size() < 200).isEqualTo(canRewrite);
        try (ReplicaPlaces read = ReplicaPlaces.read(file)) {
            assertThat(read.all()).containsOnlyKeys(FIRST, LAST);
        }
    }
}
