package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A store that is made by its first call, on that call's thread. After a failure the next call tries again. */
final class LazyStore implements ObjectStore {
    interface Opener {
        ObjectStore open() throws IOException;
    }

    private final Opener opener;
    private @Nullable ObjectStore store;

    LazyStore(Opener opener) {
        this.opener = opener;
    }

    private synchronized ObjectStore store() throws IOException {
        if (store == null) {
            store = opener.open();
        }
        return store;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        store().put(key, content);
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        return store().get(key);
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        return store().replace(key, version, bytes);
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        store().read(key, position, length, into);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return store().listAfter(directory, name, filter, onProgress);
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        store().delete(keys);
    }

    @Override
    public void discardUnfinished(String directory) throws IOException {
        store().discardUnfinished(directory);
    }
}
