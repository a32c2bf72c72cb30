package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A store for reading, whose tests override single calls. */
class ObservedStore implements ObjectStore {
    private final ObjectStore store;

    ObservedStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        return store.get(key);
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        store.read(key, position, length, into);
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return store.list(directory);
    }

    @Override
    public void put(String key, Content content) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void delete(Collection<String> keys) {
        throw new UnsupportedOperationException();
    }
}
