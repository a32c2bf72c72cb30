package io.barnabas.log.journal;

import io.barnabas.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The two files of a journal, which take turns: rounds are written into the active one while the other is checkpointed. Both
 * are filled with zeros beforehand and then overwritten, so a round needs no space on the disk and its fsync writes no metadata.
 *
 * <p>One thread writes rounds; another may {@link #growIdle grow} the idle file meanwhile.
 */
final class JournalFiles implements Closeable {

    private static final int GROWTH = 8;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect((256 << 10) + Round.BLOCK)
            .alignedSlice(Round.BLOCK)
            .slice(0, 256 << 10);

    private final long id = ThreadLocalRandom.current().nextLong();
    private final JournalConfig config;
    private final FileChannel[] channels;
    private final long[] sizes = new long[2];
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
        FileChannel first = files.openUncached(fileOf(directory, 0), Round.BLOCK);
        FileChannel second;
        try {
            second = files.openUncached(fileOf(directory, 1), Round.BLOCK);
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
        sizes[file] = Math.min(channels[file].size() / Round.BLOCK * Round.BLOCK, config.fileBytes());
        channels[file].truncate(sizes[file]);
        fill(file, Math.max(sizes[file], config.roundBytes()));
    }

    private void fill(int file, long size) throws IOException {
        FileChannel channel = channels[file].position(sizes[file]);
        for (long at = sizes[file]; at < size; ) {
            at += channel.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), size - at)));
        }
        channel.force(true);
        sizes[file] = size;
    }

    /** Whether the active file has room for a round. */
    boolean fits(Round round) {
        return position + round.size() <= sizes[active];
    }

    /** Makes the idle file the active one; its rounds must not be needed any more. */
    void switchFiles() {
        active = 1 - active;
        position = 0;
    }

    /** Writes a round that {@link #fits}; durable on return. Returns its sequence number. */
    long append(Round round) throws IOException {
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
     * Enlarges the idle file, as far as the configuration allows. A journal begins small, so that a node with little to write
     * starts quickly and takes little space.
     *
     * @param usableBytes the free space of the disk, most of which is left to the segments
     */
    void growIdle(long usableBytes) throws IOException {
        int idle = 1 - active;
        long size = Math.min(GROWTH * Math.max(sizes[0], sizes[1]), config.fileBytes());
        if (size > sizes[idle] && size < usableBytes / GROWTH) {
            try {
                fill(idle, size);
            } catch (IOException e) {
                channels[idle].truncate(sizes[idle]);
                throw e;
            }
        }
    }

    /** Returns the mark by which the rounds from {@code firstRound} on are needed. */
    JournalMark mark(long firstRound) {
        return new JournalMark(id, firstRound, sizes[0], sizes[1], false);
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
