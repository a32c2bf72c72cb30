package io.barnabas.chaos.run.everything;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A shared directory as remote storage or for tables, which can be unmounted. For one thread. */
final class Bucket {
    /** The name of the directory for remote storage. */
    static final String NAME = "bucket";

    private final Path directory;
    private Optional<String> storageId = Optional.empty();
    private boolean hasClone;

    Bucket(Path directory) {
        this.directory = directory;
    }

    /** Returns the settings with which a cluster uses the bucket. */
    Map<String, String> settings() {
        return Map.of("storage.url", url(), "storage.backup.interval.ms", "1000");
    }

    /** Returns the name of the cluster's directory. It must have been found before another cluster uses the bucket. */
    Optional<String> storageId() {
        if (storageId.isEmpty()) {
            storageId = directories()
                    .filter(one -> new File(one, "cluster.json").exists())
                    .map(File::getName)
                    .findFirst();
        }
        return storageId;
    }

    private Stream<File> directories() {
        return Stream.of(directory.toFile(), unmounted())
                .flatMap(place -> Stream.ofNullable(place.listFiles(File::isDirectory)))
                .flatMap(Stream::of);
    }

    void noteClone() {
        hasClone = true;
    }

    /** Whether a clone of the cluster has had access. */
    boolean hasClone() {
        return hasClone;
    }

    String url() {
        return "file://" + directory;
    }

    private File unmounted() {
        return new File(directory + "-unmounted");
    }

    void unmount() {
        rename(directory.toFile(), unmounted());
    }

    void mount() {
        rename(unmounted(), directory.toFile());
    }

    private static void rename(File from, File to) {
        if (from.exists() && !from.renameTo(to)) {
            throw new IllegalStateException("cannot rename " + from + " to " + to);
        }
    }

    /** Returns the keys of the records in the cluster's objects. */
    Set<String> keys() {
        return keysIn(directories().filter(one -> !isOfOther(one)));
    }

    Set<String> keysOfOthers() {
        return keysIn(directories().filter(this::isOfOther));
    }

    private boolean isOfOther(File one) {
        return storageId.filter(id -> !id.equals(one.getName())).isPresent();
    }

    private static Set<String> keysIn(Stream<File> directories) {
        Set<String> keys = new HashSet<>();
        directories.forEach(one -> StoredKeys.forEachFile(one, ".segment", object -> read(object, keys)));
        return keys;
    }

    /** Returns the keys that a manifest must list. An object whose records are still on a disk may not be in one yet. */
    Set<String> keysOnNoDisk(Disks disks) {
        Set<String> keys = keys();
        keys.removeAll(disks.count().keySet());
        return keys;
    }

    private static void read(Path object, Set<String> keys) {
        try {
            for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(object)))
                    .batches()) {
                for (var record : batch) {
                    if (!batch.isControlBatch() && record.hasKey()) {
                        keys.add(StandardCharsets.UTF_8.decode(record.key()).toString());
                    }
                }
            }
        } catch (KafkaException e) {
            // The batches are followed by the object's footer.
        } catch (NoSuchFileException e) {
            // A node has just deleted the object.
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + object, e);
        }
    }
}
