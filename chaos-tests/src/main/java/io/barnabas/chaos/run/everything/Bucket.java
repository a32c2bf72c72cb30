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
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A shared directory as remote storage, which can be unmounted. */
record Bucket(Path directory) {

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

    /** Returns the keys of the records in all objects. */
    Set<String> keys() {
        Set<String> keys = new HashSet<>();
        for (Path place : List.of(directory, unmounted().toPath())) {
            StoredKeys.forEachFile(place.toFile(), ".segment", object -> read(object, keys));
        }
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
