package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.PrefixedStore;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.feature.table.shared.ConverterMessages.Places;
import io.barnabas.net.feature.table.shared.TableStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The two stores of a converter. No other class opens one, so none can change the log's objects. */
record Stores(ObjectStore log, TableStore tables) {
    Stores {
        log = new ReadOnly(log);
    }

    static Stores open(Places places) {
        return new Stores(
                PrefixedStore.under(StorageUrl.parse(places.storageUrl()).open(), places.storageId()),
                TableStore.open(StorageUrl.parse(places.tableUrl()), places.storageId()));
    }

    private record ReadOnly(ObjectStore store) implements ObjectStore {
        @Override
        public Optional<Versioned> get(String key) throws IOException {
            return store.get(key);
        }

        @Override
        public void read(String key, long position, long length, OutputStream into) throws IOException {
            store.read(key, position, length, into);
        }

        /** Even a listing deletes something in a directory: the temporary files of dead writers. */
        @Override
        public List<Listed> list(String directory) {
            throw refusal();
        }

        @Override
        public void put(String key, Content content) {
            throw refusal();
        }

        @Override
        public Optional<String> replace(String key, Optional<String> version, byte[] bytes) {
            throw refusal();
        }

        @Override
        public void delete(Collection<String> keys) {
            throw refusal();
        }

        private static UnsupportedOperationException refusal() {
            return new UnsupportedOperationException("the converter only reads the objects of the log");
        }
    }
}
