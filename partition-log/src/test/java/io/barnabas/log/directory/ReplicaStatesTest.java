package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.directory.ReplicaStates.DamagedException;
import io.barnabas.log.directory.ReplicaStates.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica's stored term and vote are current or known to be lost, and never outdated. */
class ReplicaStatesTest {

    private static final UUID REPLICA = UUID.randomUUID();
    private static final int LAST = 5;

    @TempDir
    Path directory;

    private Path killed;
    private int copies;

    /** As a killed process leaves it: some promises are in table files, and some in the write-ahead log only. */
    @BeforeEach
    void promise() throws Exception {
        Path running = directory.resolve("running");
        killed = directory.resolve("killed");
        try (ReplicaStates states = new ReplicaStates(running)) {
            states.store(REPLICA, Item.STATE, new byte[] {0}).get();
        }
        try (ReplicaStates states = new ReplicaStates(running)) {
            for (byte promise = 1; promise <= LAST; promise++) {
                states.store(REPLICA, Item.STATE, new byte[] {promise}).get();
            }
            copy(running, killed);
        }
    }

    @Test
    void whateverFileVanishesNoPromiseIsForgotten() throws Exception {
        List<String> damaged = new ArrayList<>();
        for (Path file : filesOf(killed)) {
            Path copy = copy();
            Files.delete(copy.resolve(file.getFileName()));
            if (open(copy) != LAST) {
                damaged.add(file.getFileName().toString().replaceAll("\\d+", "N"));
            }
        }
        assertThat(damaged).containsExactlyInAnyOrder("N.log", "N.sst", "CURRENT", "MANIFEST-N");
    }

    @Test
    void aCrashMayTearTheLastWriteOnly() throws Exception {
        byte[] whole = Files.readAllBytes(log(killed));
        int last = whole.length / LAST * (LAST - 1);
        for (int from = last; from < whole.length; from++) {
            Path cut = copy();
            Files.write(log(cut), Arrays.copyOf(whole, from));
            assertThat(open(cut)).as("cut at %d", from).isEqualTo(LAST - 1);
            Path zeros = copy();
            byte[] torn = whole.clone();
            Arrays.fill(torn, from, whole.length - 1, (byte) 0);
            Files.write(log(zeros), torn);
            assertThat(open(zeros)).as("zeros from %d", from).isGreaterThanOrEqualTo(LAST - 1);
        }
    }

    @Test
    void aDamagedByteForgetsNoPromise() throws Exception {
        byte[] whole = Files.readAllBytes(log(killed));
        for (int at = 0; at < whole.length / LAST * (LAST - 1); at++) {
            Path copy = copy();
            byte[] flipped = whole.clone();
            flipped[at] ^= 0x10;
            Files.write(log(copy), flipped);
            assertThat(open(copy)).as("byte %d", at).isEqualTo(-1);
        }
    }

    /** The last promise that is known, -1 when it is known that some are lost. */
    private static int open(Path copy) throws IOException {
        try (ReplicaStates states = new ReplicaStates(copy)) {
            return states.read(REPLICA, Item.STATE).orElseThrow()[0];
        } catch (DamagedException e) {
            return -1;
        }
    }

    private static Path log(Path database) throws IOException {
        return WriteAheadLog.newestIn(database).orElseThrow();
    }

    private Path copy() throws IOException {
        Path copy = directory.resolve("copy-" + copies++);
        copy(killed, copy);
        return copy;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (Path file : filesOf(from)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
    }

    private static List<Path> filesOf(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
