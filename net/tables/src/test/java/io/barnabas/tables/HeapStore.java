package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** A store in the heap, in which a test can act before and after each change. */
final class HeapStore implements ObjectStore {
    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    Hook before = _ -> {};
    Hook after = _ -> {};
    volatile Runnable beforeRead = () -> {};

    /** Whether a successful conditional write is answered as refused, as its repetition would be. */
    boolean refusesAfterWriting;

    interface Hook {
        void run(String key) throws IOException;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        before.run(key);
        objects.put(key, content.open().readAllBytes());
        after.run(key);
    }

    @Override
    public Optional<Versioned> get(String key) {
        beforeRead.run();
        return Optional.ofNullable(objects.get(key))
                .map(bytes -> new Versioned(ByteBuffer.wrap(bytes.clone()), Integer.toString(Arrays.hashCode(bytes))));
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        before.run(key);
        if (!get(key).map(Versioned::version).equals(version)) {
            return Optional.empty();
        }
        objects.put(key, bytes);
        Optional<String> written = get(key).map(Versioned::version);
        after.run(key);
        return written.filter(_ -> !refusesAfterWriting);
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        beforeRead.run();
        byte[] bytes = objects.get(key);
        if (bytes == null) {
            throw new NoSuchFileException(key);
        }
        into.write(bytes, (int) position, (int) length);
    }

    @Override
    public List<Listed> list(String directory) {
        return keys(directory).stream()
                .map(key -> new Listed(key.substring(directory.length()).replaceFirst("/.*", "/"), 0))
                .distinct()
                .toList();
    }

    List<String> keys(String prefix) {
        return List.copyOf(objects.subMap(prefix, prefix + Character.MAX_VALUE).keySet());
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        for (String key : keys) {
            before.run(key);
            objects.remove(key);
        }
    }
}
