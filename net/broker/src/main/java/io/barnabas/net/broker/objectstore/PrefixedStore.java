package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A view of one directory of a store as a store of its own. */
public final class PrefixedStore implements ObjectStore {
    private final ObjectStore store;
    private final String prefix;

    private PrefixedStore(ObjectStore store, String prefix) {
        this.store = store;
        this.prefix = prefix;
    }

    /** Returns the view of a directory, which is named with or without a {@code /} at its end. */
    public static ObjectStore under(ObjectStore store, String prefix) {
        return prefix.isEmpty() ? store : new PrefixedStore(store, prefix.endsWith("/") ? prefix : prefix + "/");
    }

    @Override
    public void put(String key, Content content) throws IOException {
        store.put(prefix + key, content);
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        return store.get(prefix + key);
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        return store.replace(prefix + key, version, bytes);
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        store.read(prefix + key, position, length, into);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return store.listAfter(prefix + directory, name, filter, onProgress);
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        store.delete(keys.stream().map(key -> prefix + key).toList());
    }
}
