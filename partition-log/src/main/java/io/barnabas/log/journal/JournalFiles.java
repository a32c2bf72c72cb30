package io.barnabas.log.journal;

import io.barnabas.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The two files of a journal, which take turns: rounds are written into the active one while the other is checkpointed. Both
 * are filled with zeros beforehand and then overwritten, so a round needs no space on the disk and its fsync writes no metadata.
 *
 * <p>One thread writes rounds; another may ask for the {@link #mark} meanwhile.
 */
final class JournalFiles implements Closeable {

    /** A file grows by the size of so many full rounds, so that the round which waits for it is not delayed for long. */
    private static final int GROWTH_ROUNDS = 2;

    /** A file grows only while the disk has room for this many times its size. */
    private static final int ROOM_FOR_GROWTH = 8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect((256 << 10) + JournalRound.BLOCK)
            .alignedSlice(JournalRound.BLOCK)
            .slice(0, 256 << 10);

    private final long id = ThreadLocalRandom.current().nextLong();
    private final JournalConfig config;
    private final FileChannel[] channels;
    private final AtomicLongArray sizes = new AtomicLongArray(2);
    private int active;
    private long position;
    private long nextRound;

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
        long size = Math.min(channels[file].size() / JournalRound.BLOCK * JournalRound.BLOCK, config.fileBytes());
        channels[file].truncate(size);
        fill(file, size, Math.max(size, config.roundBytes()));
    }

    private void fill(int file, long from, long size) throws IOException {
        FileChannel channel = channels[file].position(from);
        for (long at = from; at < size; ) {
            at += channel.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), size - at)));
        }
        channel.force(true);
        sizes.set(file, size);
    }

    /** Whether the active file has room for a round. */
    boolean fits(JournalRound round) {
        return position + round.size() <= sizes.get(active);
    }

    /** Whether the rounds in the active file take more than half of the size to which it may grow. */
    boolean isHalfUsed() {
        return position > config.fileBytes() / 2;
    }

    /** Makes the idle file the active one; its rounds must not be needed any more. */
    void switchFiles() {
        active = 1 - active;
        position = 0;
    }

    /** Writes a round that {@link #fits}; durable on return. Returns its sequence number. */
    long append(JournalRound round) throws IOException {
        ByteBuffer bytes = round.seal(id, nextRound);
        FileChannel channel = channels[active];
        if (position == 0) {
            channel.position(0);
        }
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        channel.force(false);
        position += bytes.limit();
        return nextRound++;
    }

    /**
     * Enlarges the active file so that any round fits, if the configuration and the free space allow that. A journal begins
     * small, so that a node with little to write starts quickly and takes little space.
     *
     * @param usableBytes the free space of the disk, most of which is left to the segments
     */
    boolean grow(long usableBytes) throws IOException {
        long before = sizes.get(active);
        long size = Math.min(before + (long) GROWTH_ROUNDS * config.roundBytes(), config.fileBytes());
        if (size < position + config.roundBytes() || size > usableBytes / ROOM_FOR_GROWTH) {
            return false;
        }
        fill(active, before, size);
        channels[active].position(position);
        return true;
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
