package io.barnabas.log.tier;

import io.barnabas.log.filter.KeyFilter;
import io.barnabas.log.filter.KeyFilterBuilder;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.ScratchSegment;
import io.barnabas.log.tier.rules.RemoteIndex;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the key filters of one upload from the batches that it sends, with a block for each chunk. The shards wait in a
 * temporary file. When that cannot be written the segment goes up without filters, since uploads are what frees a full disk.
 */
final class UploadFilters implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(UploadFilters.class);

    /** Keeps the index small whatever the records decompress to; later batches get no filter. */
    private static final int MAX_FILTERS = 128;

    private final TieredStorage node;
    private final LocalLog local;
    private final List<KeyFilter> filters = new ArrayList<>();
    private boolean isActive;
    private long nextOffset;
    private @Nullable KeyFilterBuilder builder;
    private @Nullable ScratchSegment file;
    private @Nullable BatchRegion shards;

    UploadFilters(TieredStorage node, LocalLog local, long baseOffset) {
        this.node = node;
        this.local = local;
        this.nextOffset = baseOffset;
        this.isActive = local.hasKeyFilters();
    }

    void add(BatchHeader header, ByteBuffer batch) {
        if (!isActive || header.nextOffset() <= nextOffset) {
            return;
        }
        if (builder == null) {
            builder = new KeyFilterBuilder(nextOffset, RemoteIndex.CHUNK_BYTES, node.decompression());
        }
        nextOffset = header.nextOffset();
        try {
            builder.add(header, batch);
            if (builder.isFull()) {
                store(builder.build());
            }
        } catch (IOException e) {
            giveUp(e);
        }
    }

    /** Returns the headers of the filters, once all batches are added. */
    List<KeyFilter> finish() {
        try {
            if (builder != null) {
                store(builder.build());
            }
        } catch (IOException e) {
            giveUp(e);
        }
        return List.copyOf(filters);
    }

    private void store(KeyFilterBuilder.Built built) throws IOException {
        builder = null;
        if (file == null) {
            file = node.scratch(local);
        }
        node.requireSpaceFor(file);
        file.append(ByteBuffer.wrap(built.shards()));
        shards = file.region();
        filters.add(built.filter());
        isActive = filters.size() < MAX_FILTERS;
    }

    /** Keeps the filters that are complete. */
    private void giveUp(IOException cause) {
        LOG.warn("offsets below {} are uploaded without a key filter: {}", nextOffset, DiskFault.reasonOf(cause));
        isActive = false;
        builder = null;
    }

    /** Opens the shards of all filters. */
    InputStream shards() {
        return shards == null ? InputStream.nullInputStream() : shards.open();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
