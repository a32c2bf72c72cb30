package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.util.ByteBuffers;

/**
 * Iceberg's access to the manifests of one table.
 *
 * @param location the table's address for readers
 * @param directory the table's directory in the store
 */
record StoreFileIO(ObjectStore store, String location, String directory) implements FileIO {
    String keyOf(String path) {
        if (!path.startsWith(location + "/")) {
            throw new UncheckedIOException(new IOException(path + " is outside the table's directory"));
        }
        return directory + path.substring(location.length() + 1);
    }

    @Override
    public InputFile newInputFile(String path) {
        try {
            ObjectStore.Versioned found =
                    store.get(keyOf(path)).orElseThrow(() -> new IOException(path + " is missing"));
            return new InMemoryInputFile(path, ByteBuffers.toByteArray(found.bytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OutputFile newOutputFile(String path) {
        return new Upload(path);
    }

    /** Does nothing. Iceberg cleans up after a commit that it takes for failed, but that commit may have succeeded. */
    @Override
    public void deleteFile(String path) {}

    @Override
    public Map<String, String> properties() {
        return Map.of();
    }

    private final class Upload extends PositionOutputStream implements OutputFile {
        private final String path;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isStored;

        Upload(String path) {
            this.path = path;
        }

        @Override
        public PositionOutputStream create() {
            return this;
        }

        @Override
        public PositionOutputStream createOrOverwrite() {
            return this;
        }

        @Override
        public String location() {
            return path;
        }

        @Override
        public InputFile toInputFile() {
            return new InMemoryInputFile(path, bytes.toByteArray());
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int value) {
            bytes.write(value);
        }

        @Override
        public void write(byte[] more, int offset, int length) {
            bytes.write(more, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (!isStored) {
                store.put(keyOf(path), ObjectStore.Content.of(bytes.toByteArray()));
                isStored = true;
            }
        }
    }
}
