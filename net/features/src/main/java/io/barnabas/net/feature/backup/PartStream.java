package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stream that holds one part of an object or a file at a time. */
final class PartStream extends InputStream {

    static final int PART_BYTES = 2 << 20;

    private final long size;
    private final Source source;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
    private long position;
    private @Nullable IOException failure;

    /** Reads exactly one range. */
    interface Source {
        byte[] read(long position, int length) throws IOException;
    }

    PartStream(long size, Source source) {
        this.size = size;
        this.source = source;
    }

    static PartStream of(ObjectStore objects, String key, long size) {
        return new PartStream(size, (position, length) -> {
            ByteArrayOutputStream part = new ByteArrayOutputStream(length);
            objects.read(key, position, length, part);
            return part.toByteArray();
        });
    }

    /** The failure of the source, which a parser may have reported as damage. */
    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    private InputStream current() throws IOException {
        if (part.available() == 0 && position < size) {
            try {
                part = new ByteArrayInputStream(source.read(position, (int) Math.min(PART_BYTES, size - position)));
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            position += PART_BYTES;
        }
        return part;
    }

    @Override
    public int read() throws IOException {
        return current().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return current().read(into, offset, length);
    }
}
