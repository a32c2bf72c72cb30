package io.barnabas.log.directory;

import io.barnabas.tasks.NotAvailableException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Records which replica is in which log directory. The record tells a new replica from one whose disk is offline, and its
 * change is the moment at which a move takes place.
 *
 * <p>A text file of lines that end in their CRC-32C, appended to and synced at each change, rewritten at each start and
 * when most lines are outdated. A torn or damaged line is ignored: for a log directory that is online, the replicas'
 * files or stored states tell the same.
 */
final class ReplicaPlaces implements Closeable {

    private static final String AT = "at";
    private static final String GONE = "gone";
    private static final int SPARE_LINES = 100;

    private final Path file;
    private final Map<UUID, Place> places = new ConcurrentHashMap<>();
    /** The number of replicas by the id of their log directory. */
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    private final GroupCommit<Change> changes = new GroupCommit<>("replica-places", this::append);
    /** Open from {@link #rewrite} to {@link #close}. */
    private volatile @Nullable FileChannel channel;

    private int lines;

    /** @param place null when the replica is gone */
    private record Change(UUID partitionId, @Nullable Place place) {}

    /**
     * The place of a replica.
     *
     * @param directory the log directory's id
     * @param topic the topic's name
     * @param partition the partition's number
     * @param incarnation the incarnation of the replica
     */
    record Place(String directory, String topic, int partition, long incarnation) {}

    private ReplicaPlaces(Path file) {
        this.file = file;
    }

    /**
     * Reads the record; a missing file is an empty record. {@link #rewrite} must follow before the record can be changed.
     */
    static ReplicaPlaces read(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        ReplicaPlaces places = new ReplicaPlaces(file);
        text.lines().forEach(places::replay);
        return places;
    }

    private void replay(String line) {
        int end = line.lastIndexOf(' ');
        if (end < 0 || !crc(line.substring(0, end)).equals(line.substring(end + 1))) {
            return;
        }
        String[] words = line.substring(0, end).split(" ", -1);
        if (words[0].equals(AT) && words.length == 6) {
            set(
                    UUID.fromString(words[1]),
                    new Place(
                            words[2].intern(),
                            words[3].intern(),
                            Integer.parseInt(words[4]),
                            Long.parseLong(words[5])));
        } else if (words[0].equals(GONE) && words.length == 2) {
            set(UUID.fromString(words[1]), null);
        }
    }

    /** Replaces the file by the places in memory, and opens it for changes. */
    void rewrite() throws IOException {
        StringBuilder text = new StringBuilder();
        places.forEach((partitionId, place) -> text.append(line(partitionId, place)));
        Path draft = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel drafted = FileChannel.open(
                draft, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            write(drafted, text.toString());
            drafted.force(true);
        }
        closeChannel();
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        LogDirectory.sync(LogDirectory.parentOf(file));
        channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        lines = places.size();
    }

    private void rewriteIfOutdated() throws IOException {
        try {
            if (lines > 2 * places.size() + SPARE_LINES) {
                rewrite();
            }
        } catch (IOException e) {
            // A disk without room for the draft must still record deletions. The next change tries again.
            if (channel == null) {
                throw e;
            }
        }
    }

    /** Sets a place in memory, as found among the replicas' files; {@link #rewrite} makes it durable. */
    void adopt(UUID partitionId, Place place) {
        set(partitionId, place);
    }

    private void set(UUID partitionId, @Nullable Place place) {
        Place old = place == null ? places.remove(partitionId) : places.put(partitionId, place);
        if (place != null) {
            counts.merge(place.directory(), 1, Integer::sum);
        }
        if (old != null) {
            counts.merge(old.directory(), -1, Integer::sum);
        }
    }

    /** Records a replica's place; completes when that is durable. Changes at the same time share one sync. */
    CompletableFuture<Void> put(UUID partitionId, Place place) {
        return changes.add(List.of(new Change(partitionId, place)));
    }

    /** Removes a replica's place; completes when that is durable. */
    CompletableFuture<Void> remove(UUID partitionId) {
        return places.containsKey(partitionId)
                ? changes.add(List.of(new Change(partitionId, null)))
                : CompletableFuture.completedFuture(null);
    }

    private void append(List<Change> together) throws IOException {
        rewriteIfOutdated();
        FileChannel open = channel;
        if (open == null) {
            throw new NotAvailableException(file + " is not open");
        }
        StringBuilder text = new StringBuilder();
        for (Change change : together) {
            Place place = change.place();
            text.append(place == null ? line(GONE + " " + change.partitionId()) : line(change.partitionId(), place));
        }
        write(open, text.toString());
        lines += together.size();
        // Also when the sync fails, the next start may read these lines.
        together.forEach(change -> set(change.partitionId(), change.place()));
        open.force(false);
    }

    Optional<Place> get(UUID partitionId) {
        return Optional.ofNullable(places.get(partitionId));
    }

    /** A view of all places. */
    Map<UUID, Place> all() {
        return Collections.unmodifiableMap(places);
    }

    /** The number of replicas in a log directory. */
    int count(String directory) {
        return counts.getOrDefault(directory, 0);
    }

    private static String line(UUID partitionId, Place place) {
        return line(AT + " " + partitionId + " " + place.directory() + " " + place.topic() + " " + place.partition()
                + " " + place.incarnation());
    }

    private static String line(String words) {
        return words + " " + crc(words) + "\n";
    }

    private static String crc(String words) {
        CRC32C crc = new CRC32C();
        crc.update(words.getBytes(StandardCharsets.ISO_8859_1));
        return Long.toHexString(crc.getValue());
    }

    private static void write(FileChannel to, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
        while (bytes.hasRemaining()) {
            to.write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        changes.close();
        closeChannel();
    }

    private void closeChannel() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
