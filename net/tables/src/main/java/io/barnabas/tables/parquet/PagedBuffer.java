package io.barnabas.tables.parquet;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;

/** The bytes of one file until it is uploaded. They are never copied while it grows. */
final class PagedBuffer extends PositionOutputStream implements OutputFile, ObjectStore.Content {
    private static final int PAGE = 64 << 10;

    private final List<byte[]> pages = new ArrayList<>();
    private long size;

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            int at = (int) (size % PAGE);
            if (at == 0) {
                pages.add(new byte[PAGE]);
            }
            int part = Math.min(length - done, PAGE - at);
            System.arraycopy(bytes, offset + done, pages.getLast(), at, part);
            done += part;
            size += part;
        }
    }

    @Override
    public long getPos() {
        return size;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public InputStream open() {
        List<InputStream> parts = new ArrayList<>();
        for (int i = 0; i < pages.size(); i++) {
            parts.add(new ByteArrayInputStream(pages.get(i), 0, (int) Math.min(PAGE, size - (long) i * PAGE)));
        }
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    @Override
    public PositionOutputStream create(long blockSizeHint) {
        return this;
    }

    @Override
    public PositionOutputStream createOrOverwrite(long blockSizeHint) {
        return this;
    }

    @Override
    public boolean supportsBlockSize() {
        return false;
    }

    @Override
    public long defaultBlockSize() {
        return 0;
    }
}
