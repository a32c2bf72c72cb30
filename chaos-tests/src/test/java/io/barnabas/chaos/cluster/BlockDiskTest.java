package io.barnabas.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.HostRights;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a power cut loses the data that was not synced, and nothing else. Needs a host with loop devices. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BlockDiskTest {

    private static final int MEGABYTES = 64;
    private static final int PAGE = 4096;
    private static final byte[] CONTENT = new byte[100_000];

    @TempDir
    private Path directory;

    private BlockDisk disk;

    @BeforeEach
    void mount() {
        assumeTrue(HostRights.isRoot());
        try {
            disk = BlockDisk.mount(directory.resolve("data"), MEGABYTES);
        } catch (HostCommandException e) {
            abort("this host has no loop devices: " + e.getMessage());
        }
    }

    @AfterEach
    void unmount() {
        if (disk != null) {
            disk.close();
        }
    }

    private Path write(String name, boolean sync) throws IOException {
        Path file = disk.directory().resolve(name);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(CONTENT));
            if (sync) {
                channel.force(false);
            }
        }
        return file;
    }

    @Test
    void aPowerCutTakesWhatWasNotSynced() throws IOException {
        Path synced = write("synced", true);
        Path unsynced = write("unsynced", false);

        disk.cutPower();
        assertThatThrownBy(() -> Files.readAllBytes(synced)).isInstanceOf(IOException.class);
        disk.reconnect();

        assertThat(synced).hasBinaryContent(CONTENT);
        assertThat(Files.notExists(unsynced) || Files.size(unsynced) == 0)
                .as("what was not synced is gone")
                .isTrue();
        assertThat(write("later", true)).hasBinaryContent(CONTENT);
    }

    /** Fills pages of a file, each with one write and one letter. */
    private Path writePages(String name, int firstPage, String letters, boolean sync) throws IOException {
        Path file = disk.directory().resolve(name);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int i = 0; i < letters.length(); i++) {
                byte[] page = new byte[PAGE];
                Arrays.fill(page, (byte) letters.charAt(i));
                channel.write(ByteBuffer.wrap(page), (long) (firstPage + i) * PAGE);
            }
            if (sync) {
                channel.force(false);
            }
        }
        return file;
    }

    /** Returns the letter of each page, and a dot for a hole. */
    private static String pagesOf(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        StringBuilder letters = new StringBuilder();
        for (int position = 0; position < bytes.length; position += PAGE) {
            letters.append(bytes[position] == 0 ? '.' : (char) bytes[position]);
        }
        return letters.toString();
    }

    @Test
    void aPowerCutUndoesOverwritesThatWereNotSynced() throws IOException {
        Path file = writePages("journal", 0, "oooo", true);
        writePages("journal", 0, "ss", true);
        writePages("journal", 2, "uu", false);

        disk.cutPower();
        disk.reconnect();

        assertThat(pagesOf(file)).isEqualTo("ssoo");
    }

    @Test
    void aPowerCutDuringWritebackLeavesHolesAndTornOverwrites() throws IOException {
        int files = 20;
        for (int i = 0; i < files; i++) {
            writePages("appended-" + i, 0, "s", true);
            writePages("overwritten-" + i, 0, "sooo", true);
        }
        for (int i = 0; i < files; i++) {
            writePages("appended-" + i, 1, "uuu", false);
            writePages("overwritten-" + i, 1, "uuu", false);
        }

        disk.cutPowerDuringWriteback(new SplittableRandom(1));
        disk.reconnect();

        List<String> appended = new ArrayList<>();
        List<String> overwritten = new ArrayList<>();
        for (int i = 0; i < files; i++) {
            appended.add(pagesOf(disk.directory().resolve("appended-" + i)));
            overwritten.add(pagesOf(disk.directory().resolve("overwritten-" + i)));
        }
        assertThat(appended).allMatch(pages -> pages.matches("s[.u]*")).anyMatch(pages -> pages.contains(".u"));
        assertThat(overwritten).allMatch(pages -> pages.matches("s[ou]{3}")).anyMatch(pages -> pages.contains("ou"));
    }

    @Test
    void aBrokenDiskAnswersWithErrorsUntilItIsReplaced() throws IOException {
        Path kept = write("kept", true);

        disk.breakDown();
        assertThatThrownBy(() -> write("refused", true)).isInstanceOf(IOException.class);
        disk.reconnect();

        assertThat(kept).hasBinaryContent(CONTENT);
    }

    /** The holder stands for any process that creates a mount namespace, which copies all mounts. */
    @Test
    void aBrokenDiskThatSomebodyStillHoldsIsNotTakenForTheNewOne() throws Exception {
        Path kept = write("kept", true);
        Process holder = new ProcessBuilder(
                        "unshare", "--mount", "--propagation", "private", "sh", "-c", "echo holds; exec sleep 1")
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("holds");

        disk.breakDown();
        disk.reconnect();

        assertThat(kept).hasBinaryContent(CONTENT);
        assertThat(write("later", true)).hasBinaryContent(CONTENT);
    }

    @Test
    void aStalledDiskLetsWritersWaitAndThenGoOn() throws Exception {
        disk.stall();
        CompletableFuture<Path> written = CompletableFuture.supplyAsync(() -> {
            try {
                return write("late", true);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        assertThatThrownBy(() -> written.get(200, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

        disk.goOn();

        assertThat(written.get()).hasBinaryContent(CONTENT);
    }

    @Test
    void aFullDiskTakesNothingAndHasRoomAgain() throws IOException {
        disk.fill();
        assertThatThrownBy(() -> write("refused", true)).isInstanceOf(IOException.class);

        disk.free();

        assertThat(write("taken", true)).hasBinaryContent(CONTENT);
    }
}
