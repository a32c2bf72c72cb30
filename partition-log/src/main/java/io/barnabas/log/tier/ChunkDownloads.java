package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.TransferWindow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the chunks of a manifest's segments for one reader, and those that follow while the reader works. A small object takes
 * one request. A larger one takes one for its index and one for each chunk.
 *
 * <p>A chunk counts against a {@link HeapBudget} from the start of its download until the reader asks for the next. A reader waits
 * for the budget only while it holds none of it, and reads ahead only with what no other reader waits for.
 */
final class ChunkDownloads {
    /** The most indexes that are downloaded ahead. */
    private static final int INDEXES_AHEAD = 16;

    /** The budget does not count indexes, so a larger one is downloaded only when the reader has reached it. */
    private static final int SMALL_INDEX_BYTES = 64 << 10;

    /** A chunk with the index of its segment. It has no bytes if the segment ends before the wanted offset. */
    record Download(RemoteIndex index, ByteBuffer bytes) {}

    /** The range of one request. */
    private sealed interface Part {
        RemoteSegment segment();

        long bytes();

        /** Whether this has the batch that holds or follows an offset of its segment. */
        boolean has(long offset);
    }

    private record Whole(RemoteSegment segment) implements Part {
        @Override
        public long bytes() {
            return segment.objectBytes();
        }

        @Override
        public boolean has(long offset) {
            return true;
        }
    }

    private record OneChunk(RemoteSegment segment, RemoteIndex index, RemoteIndex.Chunk chunk) implements Part {
        @Override
        public long bytes() {
            return chunk.sizeInBytes();
        }

        @Override
        public boolean has(long offset) {
            return index.chunkAt(offset).equals(Optional.of(chunk));
        }
    }

    /** The bytes of a part, and the index of its segment. */
    private record Arrived(RemoteIndex index, ByteBuffer bytes) {}

    private record Started(Part part, HeapBudget.Reservation heap) {}

    private final StoredPartition stored;
    private final Manifest manifest;
    private final HeapBudget budget;
    private final StoreCalls<Part, Arrived> calls;
    private final StoreCalls<RemoteSegment, RemoteIndex> indexes;
    private final Deque<Started> started = new ArrayDeque<>();
    private HeapBudget.@Nullable Reservation inUse;
    private StoredPartition.@Nullable Indexed last;

    /** Creates downloads with a budget of their own, which adapt their number to the link. */
    ChunkDownloads(StoredPartition stored, Manifest manifest) {
        this.stored = stored;
        this.manifest = manifest;
        this.budget = new HeapBudget(Runtime.getRuntime().maxMemory() / 12, TransferWindow.MAX_CALLS);
        TransferWindow window = new TransferWindow();
        this.calls = new StoreCalls<>(window, this::download);
        this.indexes = new StoreCalls<>(window, stored::index);
    }

    /** Creates downloads that only a shared budget limits. */
    ChunkDownloads(StoredPartition stored, Manifest manifest, HeapBudget budget) {
        this.stored = stored;
        this.manifest = manifest;
        this.budget = budget;
        this.calls = new StoreCalls<>(Integer.MAX_VALUE, this::download);
        this.indexes = new StoreCalls<>(INDEXES_AHEAD, stored::index);
    }

    /**
     * Returns the chunk with the batch that holds or follows an offset.
     *
     * @param aheadTo the offset up to which the reader will go on
     */
    Download at(RemoteSegment segment, long offset, long aheadTo) throws IOException {
        releaseUsed();
        Optional<RemoteIndex> known = known(segment);
        if (known.isPresent() && known.get().chunkAt(offset).isEmpty()) {
            return new Download(known.get(), ByteBuffer.allocate(0));
        }
        if (!isNext(segment, offset)) {
            abandonChunks();
            Part part = new Whole(segment);
            if (!isSmall(segment) || known.isPresent()) {
                RemoteIndex index = known.isPresent() ? known.get() : awaitIndex(segment, aheadTo);
                Optional<Part> chunk = chunkOf(segment, index, offset);
                if (chunk.isEmpty()) {
                    return new Download(index, ByteBuffer.allocate(0));
                }
                part = chunk.get();
            }
            start(part, budget.reserve(part.bytes()));
        }
        readAhead(aheadTo);
        Started first = started.removeFirst();
        inUse = first.heap();
        Arrived arrived = calls.take();
        RemoteIndex index = arrived.index();
        last = new StoredPartition.Indexed(segment, index);
        if (first.part() instanceof OneChunk) {
            return new Download(index, arrived.bytes());
        }
        Optional<RemoteIndex.Chunk> chunk = index.chunkAt(offset);
        return new Download(
                index,
                chunk.isEmpty() ? ByteBuffer.allocate(0) : stored.chunkIn(arrived.bytes(), segment, chunk.get()));
    }

    /** Begins the download for a later call of {@link #at}, if the object is small. */
    void begin(RemoteSegment segment, long offset) {
        if (isSmall(segment) && !isNext(segment, offset)) {
            abandonChunks();
            tryStart(new Whole(segment));
        }
    }

    /** Stops all downloads, and gives the budget back. */
    void release() {
        releaseUsed();
        abandonChunks();
        indexes.abandon();
    }

    private static boolean isSmall(RemoteSegment segment) {
        return segment.objectBytes() <= RemoteIndex.CHUNK_BYTES;
    }

    private static Optional<Part> chunkOf(RemoteSegment segment, RemoteIndex index, long offset) {
        return index.chunkAt(offset).map(chunk -> new OneChunk(segment, index, chunk));
    }

    private Optional<RemoteIndex> known(RemoteSegment segment) {
        return Optional.ofNullable(last)
                .filter(indexed -> indexed.segment().equals(segment))
                .map(StoredPartition.Indexed::index);
    }

    private boolean isNext(RemoteSegment segment, long offset) {
        return !started.isEmpty()
                && started.getFirst().part().segment().equals(segment)
                && started.getFirst().part().has(offset);
    }

    private RemoteIndex awaitIndex(RemoteSegment segment, long aheadTo) throws IOException {
        List<RemoteSegment> wanted = new ArrayList<>(List.of(segment));
        wanted.addAll(indexedAfter(segment, aheadTo));
        indexes.startAhead(wanted);
        return indexes.take();
    }

    /** Starts the downloads that follow the last one, as far as there is room and their indexes have arrived. */
    private void readAhead(long aheadTo) {
        boolean goesOn = true;
        while (goesOn && calls.hasRoom()) {
            goesOn = startAfter(started.getLast().part(), aheadTo);
        }
        List<RemoteSegment> wanted = indexedAfter(started.getLast().part().segment(), aheadTo);
        if (!wanted.isEmpty()) {
            indexes.startAhead(wanted);
        }
    }

    private boolean startAfter(Part part, long aheadTo) {
        RemoteSegment segment = part.segment();
        if (part instanceof OneChunk one && one.chunk().nextOffset() < segment.toOffset()) {
            long offset = one.chunk().nextOffset();
            Optional<Part> next = chunkOf(segment, one.index(), offset);
            if (next.isPresent()) {
                return offset < aheadTo && tryStart(next.get());
            }
        }
        List<RemoteSegment> later = manifest.from(segment.toOffset());
        if (later.isEmpty() || later.getFirst().fromOffset() >= aheadTo) {
            return false;
        }
        RemoteSegment next = later.getFirst();
        if (isSmall(next)) {
            return tryStart(new Whole(next));
        }
        // An index that has failed stays where it is, so the reader gets the failure when it has reached that segment.
        boolean hasStarted = indexes.arrived(next)
                .flatMap(index -> chunkOf(next, index, next.fromOffset()))
                .filter(this::tryStart)
                .isPresent();
        if (hasStarted) {
            indexes.skip();
        }
        return hasStarted;
    }

    /** Returns the large segments, within the budget's reach after one, whose indexes may be downloaded ahead. */
    private List<RemoteSegment> indexedAfter(RemoteSegment segment, long aheadTo) {
        List<RemoteSegment> large = new ArrayList<>();
        List<RemoteSegment> later = manifest.from(segment.toOffset());
        long bytes = 0;
        for (RemoteSegment next : later.subList(0, Math.min(later.size(), INDEXES_AHEAD))) {
            if (bytes >= budget.bytes() || next.fromOffset() >= aheadTo || next.indexBytes() > SMALL_INDEX_BYTES) {
                break;
            }
            if (!isSmall(next)) {
                large.add(next);
            }
            bytes += next.recordBytes();
        }
        return large;
    }

    private boolean tryStart(Part part) {
        Optional<HeapBudget.Reservation> heap = budget.tryReserve(part.bytes());
        heap.ifPresent(reserved -> start(part, reserved));
        return heap.isPresent();
    }

    private void start(Part part, HeapBudget.Reservation heap) {
        started.addLast(new Started(part, heap));
        calls.start(part);
    }

    private void abandonChunks() {
        calls.abandon();
        started.forEach(one -> one.heap().close());
        started.clear();
    }

    private void releaseUsed() {
        if (inUse != null) {
            inUse.close();
            inUse = null;
        }
    }

    private Arrived download(Part part) throws IOException {
        if (part instanceof OneChunk one) {
            return new Arrived(one.index(), stored.read(one.segment(), one.chunk()));
        }
        ByteBuffer object = stored.read(part.segment());
        return new Arrived(stored.indexIn(object, part.segment()), object);
    }
}
