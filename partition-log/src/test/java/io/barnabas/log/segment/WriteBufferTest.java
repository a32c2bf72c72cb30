package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.MemoryShare;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A segment file acts as if its buffered bytes were written. */
class WriteBufferTest {

    private final MemoryShare memory = new MemoryShare("buffers", 48 << 10);
    private final DiskFaults disk = new DiskFaults();

    @TempDir
    Path directory;

    @Test
    @Tag("search")
    void readsFindTheBytesWhereverTheyAre() throws Exception {
        Seeds.run("buffered writes", Seeds.bound(10, 200), random -> {
            Path path = Files.createTempDirectory(directory, "log").resolve("0.log");
            SegmentFile file = SegmentFile.onFirstWrite(disk, path);
            byte[] model = new byte[1 << 20];
            int size = 0;
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(12)) {
                    case 0 -> file.writeBuffered();
                    case 1 -> {
                        size = random.nextInt(size + 1);
                        file.truncate(size);
                    }
                    case 2 -> size += append(file, model, size, random, false);
                    default -> size += append(file, model, size, random, true);
                }
                int from = random.nextInt(size + 1);
                assertThat(file.size()).isEqualTo(size);
                assertThat(read(file, from, size - from + 5)).isEqualTo(ByteBuffer.wrap(model, from, size - from));
            }
            append(file, model, size, random, true);
            size = (int) file.size();

            file.force();

            assertThat(path).hasBinaryContent(Arrays.copyOf(model, size));
            assertThat(memory.taken()).isZero();
            file.release();
        });
    }

    @Test
    void anotherChannelFindsTheBufferedBytes() throws IOException {
        SegmentFile file = SegmentFile.onFirstWrite(disk, directory.resolve("0.log"));
        file.write(new ByteBuffer[] {ByteBuffer.allocate(10)}, 0);
        file.writeLater(new ByteBuffer[] {ByteBuffer.allocate(5)}, 10, memory);

        try (FileChannel another = file.openAgain()) {
            assertThat(another.size()).isEqualTo(15);
        }
        file.release();
    }

    @Test
    void smallWritesNeedNoFileUntilTheMemoryIsUsedUp() throws IOException {
        Path path = directory.resolve("0.log");
        SegmentFile file = SegmentFile.onFirstWrite(disk, path);

        file.writeLater(new ByteBuffer[] {ByteBuffer.allocate(40 << 10)}, 0, memory);
        assertThat(path).doesNotExist();
        file.writeLater(new ByteBuffer[] {ByteBuffer.allocate(10 << 10)}, 40 << 10, memory);

        assertThat(path).hasSize(50 << 10);
        file.release();
        assertThat(memory.taken()).isZero();
    }

    @Test
    void aSyncFailsUntilTheBufferIsWrittenAndLosesNothing() throws IOException {
        Path path = directory.resolve("0.log");
        SegmentFile file = new SegmentFile(disk, path);
        file.writeLater(new ByteBuffer[] {ByteBuffer.wrap(new byte[] {1, 2})}, 0, memory);
        disk.failWrites(new IOException("No space left on device"));

        assertThatThrownBy(file::force).matches(DiskFault::isHarmless);
        disk.failWrites(null);
        file.force();

        assertThat(path).hasBinaryContent(new byte[] {1, 2});
        file.release();
    }

    @Test
    void otherThreadsWriteAndReadTheBufferWhileItGrows() throws Exception {
        SegmentFile file = new SegmentFile(disk, directory.resolve("0.log"));
        byte[] model = new byte[2 << 20];
        new SplittableRandom(1).nextBytes(model);
        AtomicInteger size = new AtomicInteger();
        CompletableFuture<?> appends = CompletableFuture.runAsync(() -> {
            for (int at = 0; at < model.length; at = size.addAndGet(64)) {
                try {
                    file.writeLater(new ByteBuffer[] {ByteBuffer.wrap(model, at, 64)}, at, memory);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }
        });

        while (!appends.isDone()) {
            int end = size.get();
            int from = Math.max(0, end - 5_000);
            assertThat(read(file, from, end - from)).isEqualTo(ByteBuffer.wrap(model, from, end - from));
            file.writeBuffered();
        }

        appends.join();
        file.force();
        assertThat(Arrays.mismatch(Files.readAllBytes(file.path()), model)).isNegative();
        file.release();
    }

    private int append(SegmentFile file, byte[] model, int at, SplittableRandom random, boolean isLate)
            throws IOException {
        byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 200 : 16 << 10)];
        random.nextBytes(bytes);
        System.arraycopy(bytes, 0, model, at, bytes.length);
        int half = bytes.length / 2;
        ByteBuffer[] parts = {ByteBuffer.wrap(bytes, 0, half), ByteBuffer.wrap(bytes, half, bytes.length - half)};
        if (isLate) {
            file.writeLater(parts, at, memory);
        } else {
            file.write(parts, at);
        }
        return bytes.length;
    }

    private static ByteBuffer read(SegmentFile file, int from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        file.read(bytes, from);
        return bytes.flip();
    }
}
