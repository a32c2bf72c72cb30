package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.TransferWindow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Downloads the chunks of a manifest's segments for one reader, and those that follow while the reader works. */
final class ChunkDownloads {

    /** The heap for the chunks of one reader. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    /** A chunk with the index of its segment. It has no bytes if the segment ends before the wanted offset. */
    record Download(RemoteIndex index, ByteBuffer bytes) {}

    private record Place(RemoteSegment segment, long offset) {}

    private final StoredPartition stored;
    private final Manifest manifest;
    private final StoreCalls<Place, Download> calls = new StoreCalls<>(new TransferWindow(), this::download);
    private volatile StoredPartition.@Nullable Indexed last;

    ChunkDownloads(StoredPartition stored, Manifest manifest) {
        this.stored = stored;
        this.manifest = manifest;
    }

    /**
     * Returns the chunk with the batch that holds or follows an offset.
     *
     * @param aheadTo the offset up to which the reader will go on
     */
    Download at(RemoteSegment segment, long offset, long aheadTo) throws IOException {
        calls.startAhead(upcoming(new Place(segment, offset), aheadTo));
        Download download = calls.take();
        last = new StoredPartition.Indexed(segment, download.index());
        return download;
    }

    /** Begins the download for a later call of {@link #at}. */
    void begin(RemoteSegment segment, long offset) {
        calls.startAhead(List.of(new Place(segment, offset)));
    }

    private List<Place> upcoming(Place first, long aheadTo) {
        List<Place> places = new ArrayList<>();
        long bytes = 0;
        for (Optional<Place> next = Optional.of(first);
                next.isPresent() && places.size() < TransferWindow.MAX_CALLS && bytes < MAX_BYTES;
                next = after(next.get()).filter(place -> place.offset() < aheadTo)) {
            places.add(next.get());
            bytes += Math.min(next.get().segment().recordBytes(), RemoteIndex.CHUNK_BYTES);
        }
        return places;
    }

    /** Returns the start of the next chunk; empty if only an index that is not here yet can tell. */
    private Optional<Place> after(Place place) {
        RemoteSegment segment = place.segment();
        Optional<RemoteIndex> index = known(segment);
        if (index.isEmpty() && segment.recordBytes() > RemoteIndex.CHUNK_BYTES) {
            return Optional.empty();
        }
        long end = index.flatMap(found -> found.chunkAt(place.offset()))
                .map(RemoteIndex.Chunk::nextOffset)
                .orElse(segment.toOffset());
        if (end < segment.toOffset()) {
            return Optional.of(new Place(segment, end));
        }
        List<RemoteSegment> later = manifest.from(segment.toOffset());
        return later.isEmpty()
                ? Optional.empty()
                : Optional.of(new Place(later.getFirst(), later.getFirst().fromOffset()));
    }

    private Optional<RemoteIndex> known(RemoteSegment segment) {
        return Optional.ofNullable(last)
                .filter(indexed -> indexed.segment().equals(segment))
                .map(StoredPartition.Indexed::index);
    }

    private Download download(Place place) throws IOException {
        RemoteSegment segment = place.segment();
        Optional<RemoteIndex> known = known(segment);
        RemoteIndex index = known.isPresent() ? known.get() : stored.index(segment);
        Optional<RemoteIndex.Chunk> chunk = index.chunkAt(place.offset());
        if (chunk.isEmpty()) {
            return new Download(index, ByteBuffer.allocate(0));
        }
        ByteArrayOutputStream bytes = StoredPartition.bufferFor(chunk.get().sizeInBytes());
        stored.read(segment, chunk.get(), bytes);
        return new Download(index, ByteBuffer.wrap(bytes.toByteArray()));
    }
}
