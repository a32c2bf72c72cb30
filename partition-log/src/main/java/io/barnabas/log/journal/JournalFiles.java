package io.barnabas.log.journal;

import io.barnabas.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The two files of a journal, which take turns: rounds are written into the active one while the other is checkpointed. Both
 * grow by zeros that are then overwritten, so most rounds need no space on the disk and their fsyncs write no metadata.
 *
 * <p>One thread writes rounds; another may ask for the {@link #mark} meanwhile.
 */
final class JournalFiles implements Closeable {

    /** A file grows by the size of so many full rounds, so that the round which waits for it is not delayed for long. */
    private static final int GROWTH_ROUNDS = 2;

    /** A file grows only while the disk has room for this many times its size. */
    private static final int ROOM_FOR_GROWTH = 8;

    /**
     * A replay keeps each entry's place in the heap. So a file is used beyond its usual size only while it has fewer entries
     * than fit into that size with so many bytes each, which is twice the smallest.
     */
    private static final int BYTES_PER_ENTRY = 256;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect((256 << 10) + JournalRound.BLOCK)
            .alignedSlice(JournalRound.BLOCK)
            .slice(0, 256 << 10);

    private final long id = ThreadLocalRandom.current().nextLong();
    private final JournalConfig config;
    private final FileChannel[] channels;
    private final AtomicLongArray sizes = new AtomicLongArray(2);
    private int active;
    private long position;
    private long writtenSize;
    private long entries;
    private long nextRound;
    private boolean hadRounds;

    private JournalFiles(JournalConfig config, FileChannel first, FileChannel second) {
        this.config = config;
        this.channels = new FileChannel[] {first, second};
    }

    static Path fileOf(Path directory, int number) {
        return directory.resolve(number + ".journal");
    }

    /** Begins a journal in new files, or in those of an earlier journal that is not needed any more. */
    static JournalFiles begin(SegmentFiles files, Path directory, JournalConfig config) throws IOException {
        files.createDirectory(directory);
        FileChannel first = files.openUncached(fileOf(directory, 0), JournalRound.BLOCK);
        FileChannel second;
        try {
            second = files.openUncached(fileOf(directory, 1), JournalRound.BLOCK);
        } catch (IOException e) {
            first.close();
            throw e;
        }
        JournalFiles journal = new JournalFiles(config, first, second);
        try {
            journal.prepare(0);
            journal.prepare(1);
            files.syncDirectory(directory);
            files.syncDirectory(Objects.requireNonNull(directory.getParent()));
            return journal;
        } catch (IOException e) {
            journal.close();
            throw e;
        }
    }

    private void prepare(int file) throws IOException {
        long size = Math.min(blocksOf(channels[file].size()), config.fileBytes());
        hadRounds |= size > 0;
        channels[file].truncate(size);
        long filled = Math.max(size, config.roundBytes());
        fill(channels[file], size, filled);
        channels[file].force(true);
        sizes.set(file, filled);
    }

    private static long blocksOf(long bytes) {
        return bytes / JournalRound.BLOCK * JournalRound.BLOCK;
    }

    private static void fill(FileChannel channel, long from, long size) throws IOException {
        channel.position(from);
        for (long at = from; at < size; ) {
            at += channel.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), size - at)));
        }
    }

    /** Whether the files are those of an earlier journal. */
    boolean hadRounds() {
        return hadRounds;
    }

    /** Overwrites the idle file with zeros. Its rounds must not be needed any more, and it must stay idle meanwhile. */
    void eraseIdle() throws IOException {
        int idle = 1 - active;
        fill(channels[idle], 0, sizes.get(idle));
        channels[idle].force(false);
    }

    /** Deletes the files of a journal that is not needed any more. */
    static void delete(SegmentFiles files, Path directory) throws IOException {
        try {
            for (Path file : files.list(directory)) {
                if (file.equals(fileOf(directory, 0)) || file.equals(fileOf(directory, 1))) {
                    files.delete(file);
                }
            }
        } catch (NoSuchFileException _) {
            // There has never been one.
        }
    }

    /** The bytes that the rounds in the active file take. */
    long used() {
        return position;
    }

    /**
     * Returns the position up to which the active file may be written. A journal begins small, so that a node with little to
     * write starts quickly and takes little space.
     *
     * @param wanted the size to which the file may grow
     * @param usableBytes the free space of the disk, most of which is left to the segments
     */
    long activeEnd(long wanted, long usableBytes) {
        return entries < config.fileBytes() / BYTES_PER_ENTRY
                ? endOf(active, wanted, usableBytes)
                : Math.min(config.fileBytes(), endOf(active, wanted, usableBytes));
    }

    /** As {@link #activeEnd}, for the idle file and its usual size. */
    long idleEnd(long usableBytes) {
        return endOf(1 - active, config.fileBytes(), usableBytes);
    }

    private long endOf(int file, long wanted, long usableBytes) {
        return Math.max(sizes.get(file), Math.min(wanted, blocksOf(usableBytes / ROOM_FOR_GROWTH)));
    }

    /** Makes the idle file the active one; its rounds must not be needed any more. */
    void switchFiles() {
        active = 1 - active;
        position = 0;
        entries = 0;
    }

    /**
     * Writes a round, which {@link #sync} must make durable before the next is written. If the file is too short, it grows with
     * the same fsync.
     *
     * @param end the size that the file may reach, and within which the round ends
     */
    void write(JournalRound round, long end) throws IOException {
        ByteBuffer bytes = round.seal(id, nextRound);
        FileChannel channel = channels[active];
        if (position == 0) {
            channel.position(0);
        }
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        position += bytes.limit();
        entries += round.entries();
        writtenSize = sizes.get(active);
        if (position > writtenSize) {
            writtenSize = Math.clamp(writtenSize + (long) GROWTH_ROUNDS * config.roundBytes(), position, end);
            fill(channel, position, writtenSize);
            channel.position(position);
        }
    }

    /** Makes the written round durable, and returns whether the file has grown. */
    boolean sync() throws IOException {
        channels[active].force(false);
        nextRound++;
        // Only now may a mark have the size, or a power cut would look like a file that was cut.
        return sizes.getAndSet(active, writtenSize) < writtenSize;
    }

    /** The sequence number that the next round gets. */
    long nextRound() {
        return nextRound;
    }

    /** Returns the mark by which the rounds from {@code firstRound} on are needed. */
    JournalMark mark(long firstRound) {
        return new JournalMark(id, firstRound, sizes.get(0), sizes.get(1), false);
    }

    @Override
    public void close() throws IOException {
        try {
            channels[0].close();
        } finally {
            channels[1].close();
        }
    }
}
