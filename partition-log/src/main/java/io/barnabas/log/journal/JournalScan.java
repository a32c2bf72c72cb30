package io.barnabas.log.journal;

import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The contents of a journal that was left by a crash. Every block of both files is looked at. The rounds from the mark on must
 * follow each other without a gap: each was synced before the next was written, so only the last one can be torn.
 *
 * <p>The batches stay in the files until they are asked for. Any number of threads may read.
 */
public final class JournalScan implements Closeable {

    private final Path directory;
    private final Map<Integer, FileChannel> channels = new HashMap<>();
    private final Map<UUID, List<JournalRound.Entry>> entries = new HashMap<>();
    private Optional<String> damage = Optional.empty();

    private JournalScan(Path directory) {
        this.directory = directory;
    }

    /**
     * Reads a journal.
     *
     * @throws IOException when its files are there and cannot be read, which may pass
     */
    public static JournalScan read(SegmentFiles files, Path directory, JournalMark mark) throws IOException {
        JournalScan scan = new JournalScan(directory);
        try {
            SortedMap<Long, List<JournalRound.Entry>> rounds = new TreeMap<>();
            scan.readFile(files, 0, mark, rounds);
            scan.readFile(files, 1, mark, rounds);
            scan.collect(mark, rounds);
            return scan;
        } catch (IOException e) {
            scan.close();
            throw new IOException("the journal in " + directory + " cannot be read: " + DiskFault.reasonOf(e), e);
        }
    }

    /**
     * Reads all that is left of the last journal in a directory, when its mark is lost. That includes rounds that are in the
     * segments already, and {@link #damage} has no meaning.
     */
    public static Optional<JournalScan> readUnmarked(SegmentFiles files, Path directory) throws IOException {
        // A journal begins in file 0, and writes the start of that file again only after it has used file 1.
        for (int file = 0; file < 2; file++) {
            Path path = JournalFiles.fileOf(directory, file);
            if (exists(files, directory, path)) {
                try (FileChannel channel = files.open(path)) {
                    Optional<ByteBuffer> first = channel.size() < JournalRound.HEADER
                            ? Optional.empty()
                            : readRound(channel, 0, read(channel, 0, JournalRound.HEADER));
                    if (first.isPresent()) {
                        long id = JournalRound.journalIdOf(first.get());
                        return Optional.of(read(files, directory, new JournalMark(id, 0, 0, 0, true)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private void readFile(SegmentFiles files, int file, JournalMark mark, Map<Long, List<JournalRound.Entry>> rounds)
            throws IOException {
        Path path = JournalFiles.fileOf(directory, file);
        if (!exists(files, directory, path)) {
            damaged(path + " is missing");
            return;
        }
        FileChannel channel = files.open(path);
        channels.put(file, channel);
        long size = channel.size();
        if (size < mark.bytesOf(file)) {
            damaged(path + " has " + size + " bytes instead of " + mark.bytesOf(file));
        }
        for (long at = 0; at + JournalRound.HEADER <= size; ) {
            ByteBuffer header = read(channel, at, JournalRound.HEADER);
            boolean isNeeded = JournalRound.journalIdOf(header) == mark.id()
                    && JournalRound.sequenceOf(header) >= mark.firstRound();
            Optional<ByteBuffer> intact = isNeeded ? readRound(channel, at, header) : Optional.empty();
            if (intact.isPresent()) {
                ByteBuffer round = intact.get();
                List<JournalRound.Entry> found = new ArrayList<>();
                for (round.position(JournalRound.HEADER); round.hasRemaining(); ) {
                    found.add(JournalRound.readEntry(round, file, at));
                }
                rounds.put(JournalRound.sequenceOf(header), found);
                at += JournalRound.padded(round.limit());
            } else {
                at += JournalRound.BLOCK;
            }
        }
    }

    /** Reads the round that a header claims, without its padding; empty unless it is intact. */
    private static Optional<ByteBuffer> readRound(FileChannel channel, long position, ByteBuffer header)
            throws IOException {
        long size = JournalRound.sizeOf(header);
        return size <= Math.min(channel.size() - position, JournalConfig.MAX_ROUND_BYTES)
                ? Optional.of(read(channel, position, (int) size)).filter(JournalRound::isIntact)
                : Optional.empty();
    }

    private static boolean exists(SegmentFiles files, Path directory, Path file) throws IOException {
        try {
            return files.list(directory).contains(file);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return false;
        }
    }

    private void collect(JournalMark mark, SortedMap<Long, List<JournalRound.Entry>> rounds) {
        long missing = mark.firstRound();
        while (rounds.containsKey(missing)) {
            missing++;
        }
        if (rounds.isEmpty() || missing < rounds.lastKey()) {
            damaged("round " + missing + " in " + directory + " is damaged or missing");
        }
        for (List<JournalRound.Entry> round : rounds.values()) {
            for (JournalRound.Entry entry : round) {
                entries.computeIfAbsent(entry.log().partition(), _ -> new ArrayList<>())
                        .add(entry);
            }
        }
    }

    private void damaged(String reason) {
        damage = damage.or(() -> Optional.of(reason));
    }

    private static ByteBuffer read(FileChannel channel, long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        for (int at = 0; at < size; ) {
            // The JDK reads through a direct buffer of the same size, which the thread keeps.
            int read = channel.read(bytes.slice(at, Math.min(size - at, JournalConfig.ROUND_BYTES)), position + at);
            if (read < 0) {
                throw new EOFException("a file became shorter while it was read");
            }
            at += read;
        }
        return bytes;
    }

    /** Why batches that were durable may be missing; empty when the journal is whole. */
    public Optional<String> damage() {
        return damage;
    }

    /** The partitions that have entries. */
    public Set<UUID> partitions() {
        return entries.keySet();
    }

    /** Whether there are entries for a replica, whether or not its log was truncated since. */
    public boolean hasEntries(UUID partition, long incarnation) {
        return entries.getOrDefault(partition, List.of()).stream()
                .anyMatch(entry -> entry.log().incarnation() == incarnation);
    }

    /**
     * Returns the writes of a partition's log since the last truncation that the journal shows.
     *
     * @param incarnation that of the replica; negative for the last one
     */
    public List<JournaledWrite> newestWritesOf(UUID partition, long incarnation) {
        return entries.getOrDefault(partition, List.of()).reversed().stream()
                .map(JournalRound.Entry::log)
                .filter(log -> incarnation < 0 || log.incarnation() == incarnation)
                .findFirst()
                .map(this::writesOf)
                .orElse(List.of());
    }

    /** Returns the writes of a log that are in the journal, oldest first. */
    public List<JournaledWrite> writesOf(LogIdentity log) {
        return entries.getOrDefault(log.partition(), List.of()).stream()
                .filter(entry -> entry.log().equals(log))
                .map(entry -> new JournaledWrite(
                        entry.from(),
                        entry.to(),
                        () -> read(Objects.requireNonNull(channels.get(entry.file())), entry.position(), entry.size())))
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : channels.values()) {
            channel.close();
        }
    }
}
