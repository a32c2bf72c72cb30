package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoreCalls;
import io.barnabas.log.tier.rules.TransferWindow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A stream that holds one part of a file at a time, or a few of an object. */
final class PartStream extends InputStream {

    static final int PART_BYTES = 2 << 20;

    /** The parts of an object that are downloaded at a time. */
    private static final long PARTS_AT_ONCE = Math.max(1, Runtime.getRuntime().maxMemory() / 16 / PART_BYTES);

    private final long size;
    private final Source source;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
    private long position;
    private byte @Nullable [] onlyPart;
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
        StoreCalls<Long, byte[]> parts = new StoreCalls<>(new TransferWindow(), position -> {
            int length = (int) Math.min(PART_BYTES, size - position);
            ByteArrayOutputStream part = new ByteArrayOutputStream(length);
            objects.read(key, position, length, part);
            return part.toByteArray();
        });
        return new PartStream(size, (position, _) -> {
            parts.startAhead(LongStream.iterate(position, next -> next < size, next -> next + PART_BYTES)
                    .limit(PARTS_AT_ONCE)
                    .boxed()
                    .toList());
            return parts.take();
        });
    }

    /** Returns all bytes again, if they were one part that has been read. */
    Optional<InputStream> again() {
        return Optional.ofNullable(onlyPart).map(ByteArrayInputStream::new);
    }

    /** The failure of the source, which a parser may have reported as damage. */
    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    private InputStream current() throws IOException {
        if (part.available() == 0 && position < size) {
            try {
                byte[] bytes = source.read(position, (int) Math.min(PART_BYTES, size - position));
                part = new ByteArrayInputStream(bytes);
                onlyPart = size <= PART_BYTES ? bytes : null;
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
