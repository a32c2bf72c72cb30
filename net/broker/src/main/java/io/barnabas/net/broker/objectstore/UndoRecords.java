package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.store.ObjectStore.Versioned;
import io.barnabas.log.tier.StoredPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/**
 * The objects by which an owner's writes can be undone. Before its first change of {@code KEY} during an undo period, the owner copies
 * the object to {@code earlier/PERIOD/KEY.undo}. An empty copy means that there was none. Every method may be repeated.
 */
final class UndoRecords {

    private static final String DIRECTORY = "earlier/";
    private static final String SUFFIX = ".undo";
    private static final byte[] ABSENT = {};

    private final ObjectStore objects;
    /** The newest undo period in which this node has saved each replaceable object. */
    private final Map<String, Long> saved = new ConcurrentHashMap<>();

    /** Fails when the work must stop. */
    interface Guard {
        void check() throws IOException;
    }

    UndoRecords(ObjectStore objects) {
        this.objects = objects;
    }

    /** Whether an object can change. All others are written once. */
    static boolean isReplaceable(String key) {
        return key.endsWith("/" + StoredPartition.MANIFEST) || key.startsWith(StorageLayout.DELETED);
    }

    private static String keyOf(long undoPeriod, String key) {
        return DIRECTORY + undoPeriod + "/" + key + (key.isEmpty() || key.endsWith("/") ? "" : SUFFIX);
    }

    /** Lists the records and directories of an undo period under their original names. */
    private List<ObjectStore.Listed> list(long undoPeriod, String directory) throws IOException {
        return objects.list(keyOf(undoPeriod, directory)).stream()
                .filter(listed -> listed.name().endsWith("/") || listed.name().endsWith(SUFFIX))
                .map(listed -> new ObjectStore.Listed(
                        listed.name().replaceFirst(Pattern.quote(SUFFIX) + "$", ""), listed.size()))
                .toList();
    }

    void beforeWrite(List<Long> undoPeriods, String key) throws IOException {
        if (undoPeriods.isEmpty()) {
            saved.clear();
        } else if (!isReplaceable(key)) {
            objects.put(keyOf(undoPeriods.getLast(), key), ObjectStore.Content.of(ABSENT));
        } else if (!undoPeriods.getLast().equals(saved.get(key))) {
            byte[] present =
                    objects.get(key).map(found -> Utils.toArray(found.bytes())).orElse(ABSENT);
            objects.replace(keyOf(undoPeriods.getLast(), key), Optional.empty(), present);
            saved.put(key, undoPeriods.getLast());
        }
    }

    /** Returns a replaceable object as it was before some undo periods, given how it was just read. */
    Optional<Versioned> before(List<Long> undoPeriods, String key, Optional<Versioned> present) throws IOException {
        for (long undoPeriod : undoPeriods) {
            Optional<Versioned> earlier = objects.get(keyOf(undoPeriod, key));
            if (earlier.isPresent()) {
                return earlier.filter(found -> found.bytes().hasRemaining());
            }
        }
        return present;
    }

    /** Returns the objects that are written once, by their keys, as a directory had them before some undo periods. */
    Map<String, StoredContent> objectsBefore(List<Long> undoPeriods, String directory) throws IOException {
        Map<String, StoredContent> all = new HashMap<>();
        StoredContent.sizesIn(objects, directory)
                .forEach((key, size) -> all.put(key, new StoredContent(objects, key, size)));
        for (long undoPeriod : undoPeriods.reversed()) {
            for (ObjectStore.Listed earlier : list(undoPeriod, directory)) {
                String key = directory + earlier.name();
                all.put(key, new StoredContent(objects, keyOf(undoPeriod, key), earlier.size()));
            }
        }
        all.entrySet()
                .removeIf(object ->
                        isReplaceable(object.getKey()) || object.getValue().size() == 0);
        return all;
    }

    /** Passes on the key of each object that was written or replaced during an undo period, in a directory or below it. */
    void forEachWritten(long undoPeriod, String directory, Consumer<String> keys) throws IOException {
        for (ObjectStore.Listed earlier : list(undoPeriod, directory)) {
            String key = directory + earlier.name();
            if (key.endsWith("/")) {
                forEachWritten(undoPeriod, key, keys);
            } else if (earlier.size() == 0 || isReplaceable(key)) {
                keys.accept(key);
            }
        }
    }

    /** Undoes the writes of some undo periods. It saves what it changes under the newest undo period, so it can be undone in turn. */
    void undo(List<Long> undoPeriods, long newest, Guard guard) throws IOException {
        for (long undoPeriod : undoPeriods.reversed()) {
            undo(undoPeriod, "", newest, guard);
        }
    }

    private void undo(long undoPeriod, String directory, long newest, Guard guard) throws IOException {
        Map<String, Long> present = StoredContent.sizesIn(objects, directory);
        Map<String, Long> savedBefore = StoredContent.sizesIn(objects, keyOf(newest, directory));
        for (ObjectStore.Listed earlier : list(undoPeriod, directory)) {
            String key = directory + earlier.name();
            guard.check();
            if (key.endsWith("/")) {
                undo(undoPeriod, key, newest, guard);
                continue;
            }
            if (isReplaceable(key)) {
                beforeWrite(List.of(newest), key);
            } else if (!savedBefore.containsKey(keyOf(newest, key))) {
                objects.put(keyOf(newest, key), new StoredContent(objects, key, present.getOrDefault(key, 0L)));
            }
            restore(keyOf(undoPeriod, key), earlier.size(), key);
        }
    }

    private void restore(String earlier, long size, String key) throws IOException {
        if (size == 0) {
            objects.delete(List.of(key));
        } else if (isReplaceable(key)) {
            StoredContent.overwrite(
                    objects, key, objects.get(earlier).orElseThrow(() -> new IOException(earlier + " is missing")));
        } else {
            objects.put(key, new StoredContent(objects, earlier, size));
        }
    }

    /** Deletes the records of the undo periods up to a counter. Later ones belong to a new start. */
    void deleteUpTo(long counter) throws IOException {
        for (ObjectStore.Listed undoPeriod : objects.list(DIRECTORY)) {
            if (undoPeriod.name().matches("\\d{1,18}/")
                    && Long.parseLong(undoPeriod.name().replace("/", "")) <= counter) {
                deleteAll(DIRECTORY + undoPeriod.name());
            }
        }
    }

    private void deleteAll(String directory) throws IOException {
        List<String> keys = new ArrayList<>();
        for (ObjectStore.Listed listed : objects.list(directory)) {
            if (listed.name().endsWith("/")) {
                deleteAll(directory + listed.name());
            } else {
                keys.add(directory + listed.name());
            }
        }
        if (!keys.isEmpty()) {
            objects.delete(keys);
        }
    }
}
