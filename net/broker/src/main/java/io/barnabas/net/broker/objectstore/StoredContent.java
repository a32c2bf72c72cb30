package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/** An object as the content of its copy. It is downloaded in parts. */
record StoredContent(ObjectStore store, String key, long size) implements ObjectStore.Content {

    private static final int PART_BYTES = 4 << 20;

    /** Returns the sizes of the objects that are directly in a directory, by their keys. */
    static Map<String, Long> sizesIn(ObjectStore store, String directory) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        store.list(directory).stream()
                .filter(listed -> !listed.name().endsWith("/"))
                .forEach(listed -> sizes.put(directory + listed.name(), listed.size()));
        return sizes;
    }

    /** Writes a small object, whether it exists or not. */
    static void overwrite(ObjectStore store, String key, ObjectStore.Versioned content) throws IOException {
        if (store.replace(key, store.get(key).map(ObjectStore.Versioned::version), Utils.toArray(content.bytes()))
                .isEmpty()) {
            throw new IOException("another writer has changed " + key);
        }
    }

    @Override
    public InputStream open() {
        return new InputStream() {
            private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
            private long position;

            @Override
            public int read() throws IOException {
                return filled().read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return filled().read(into, offset, length);
            }

            private InputStream filled() throws IOException {
                if (part.available() == 0 && position < size) {
                    int length = (int) Math.min(PART_BYTES, size - position);
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream(length);
                    store.read(key, position, length, bytes);
                    position += length;
                    part = new ByteArrayInputStream(bytes.toByteArray());
                }
                return part;
            }
        };
    }
}
