package io.barnabas.log.tier;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.ListedSegments;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.log.tier.rules.UploadRule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Checksum;

/**
 * The objects of one partition: its manifest with its {@linkplain ManifestPages pages}, and its segments, each of which is
 * batches as the log has them followed by the shards of its key filters, if it has any, and a {@link RemoteIndex}.
 * Every call blocks.
 *
 * @param directory the partition's directory in the store, ending with {@code /}
 */
public record StoredPartition(ObjectStore store, String directory) {
    public static final String MANIFEST = "manifest";

    /** A store deletes the objects of one call one after the other. */
    private static final int DELETED_PER_CALL = 32;

    /** @param topicDirectory as {@link LogConfig.Tiering#directory} */
    public static StoredPartition of(ObjectStore store, String topicDirectory, int partition) {
        return new StoredPartition(store, topicDirectory + partition + "/");
    }

    /** @param lost the manifest's pages that are missing, damaged or archived; it has holes in their place */
    public record Current(Manifest manifest, List<PageName> lost) {}

    /** The sizes of the objects in the directory. */
    record Listing(ListedSegments segments, Map<PageName, Long> pages) {}

    /** A segment that is in the store, with its index. */
    public record Indexed(RemoteSegment segment, RemoteIndex index) {}

    /** Reads the manifest with all its pages; empty when there is none. */
    public Optional<Current> manifest() throws IOException {
        Optional<RemoteCodec.Head> head = head();
        return head.isEmpty() ? Optional.empty() : Optional.of(new ManifestPages(this).load(head.get()));
    }

    /** Reads the manifest's stamp, offsets and epochs with one small request. The result lists no segments. */
    public Optional<Manifest> manifestWithoutSegments() throws IOException {
        return head().map(head -> head.manifest().withSegments(PagedSegments.of(List.of())));
    }

    /** Reads the manifest with only those pages that may list some offsets. It has holes in place of the others. */
    Manifest manifestFor(OffsetRange offsets) throws IOException {
        RemoteCodec.Head head = head().orElseThrow(() -> new IOException(directory + MANIFEST + " is missing"));
        return new ManifestPages(this).load(head, offsets).manifest();
    }

    private Optional<RemoteCodec.Head> head() throws IOException {
        Optional<ObjectStore.Versioned> stored = manifestObject();
        return stored.isEmpty() ? Optional.empty() : Optional.of(decode(stored.get()));
    }

    Optional<ObjectStore.Versioned> manifestObject() throws IOException {
        return store.get(directory + MANIFEST);
    }

    /** @throws DamagedObjectException when the checksum is wrong; a manifest of a later release fails otherwise */
    RemoteCodec.Head decode(ObjectStore.Versioned manifest) throws IOException {
        try {
            return RemoteCodec.head(manifest.bytes());
        } catch (IOException e) {
            throw explained(directory + MANIFEST, e);
        }
    }

    private static IOException explained(String what, IOException e) {
        return e instanceof DamagedObjectException
                ? new DamagedObjectException(what + " is damaged: " + e.getMessage())
                : new IOException(what + " cannot be read: " + e.getMessage(), e);
    }

    /** Replaces the manifest if it is unchanged; returns the new version, or empty. */
    Optional<String> replace(Optional<String> version, RemoteCodec.Head head) throws IOException {
        return store.replace(directory + MANIFEST, version, RemoteCodec.encode(head));
    }

    /** Lists the segments' objects with their sizes, whether the manifest has them or not. */
    public Map<SegmentName, Long> objects() throws IOException {
        return sizesOf(store.list(directory), SegmentName::parse);
    }

    /** Whether the object of any of some segments is missing, or has another size. */
    boolean lacksAny(List<RemoteSegment> segments) throws IOException {
        Map<SegmentName, Long> sizes = objects();
        ObjectStore.requireMarker(store);
        return segments.stream().anyMatch(segment -> sizes.getOrDefault(segment.name(), -1L) != segment.objectBytes());
    }

    /**
     * As {@link #objects}, for a partition that has a manifest. A listing without it comes from another store, such as an
     * empty mount point, and says nothing about the segments. Such a store may have received a manifest, but never has the
     * cluster's marker, which is therefore read before and after the listing.
     *
     * @param fromOffset objects whose names begin with a lower offset may be left out
     */
    Listing objectsBesideManifest(Manifest manifest, long fromOffset) throws IOException {
        ListedSegments segments = new ListedSegments(manifest);
        Predicate<ObjectStore.Listed> takingSegments = listed -> {
            Optional<SegmentName> name = SegmentName.parse(listed.name());
            name.ifPresent(segment -> segments.add(segment, listed.size()));
            return name.isEmpty();
        };
        ObjectStore.requireMarker(store);
        List<ObjectStore.Listed> listing = store.listAfter(
                directory,
                fromOffset == 0 ? "" : String.format(Locale.ROOT, "%020d", fromOffset),
                takingSegments,
                () -> {});
        ObjectStore.requireMarker(store);
        if (listing.stream().noneMatch(listed -> listed.name().equals(MANIFEST))) {
            throw new IOException(directory + MANIFEST + " is missing");
        }
        return new Listing(segments, sizesOf(listing, PageName::parse));
    }

    private static <N> Map<N, Long> sizesOf(List<ObjectStore.Listed> listing, Function<String, Optional<N>> parser) {
        Map<N, Long> objects = new HashMap<>();
        for (ObjectStore.Listed listed : listing) {
            parser.apply(listed.name()).ifPresent(name -> objects.put(name, listed.size()));
        }
        return objects;
    }

    /** Deletes segments or pages by their names. */
    void delete(Collection<?> names) throws IOException {
        List<List<String>> parts = names.stream()
                .map(name -> directory + name)
                .gather(Gatherers.windowFixed(DELETED_PER_CALL))
                .toList();
        StoreCalls.map(parts, new TransferWindow(), keys -> {
            store.delete(keys);
            return keys;
        });
    }

    /**
     * Uploads batches with their index, and reads the index back from the object's end.
     *
     * @param shards opens the shards of the index's filters
     */
    Indexed upload(SegmentName name, BatchRegion batches, Supplier<InputStream> shards, RemoteIndex index)
            throws IOException {
        byte[] encoded = RemoteCodec.encode(index);
        long indexPosition = batches.sizeInBytes() + index.filterBytes();
        store.put(directory + name, new ObjectStore.Content() {
            @Override
            public long size() {
                return indexPosition + encoded.length;
            }

            @Override
            public InputStream open() {
                return new SequenceInputStream(Collections.enumeration(
                        List.of(batches.open(), shards.get(), new ByteArrayInputStream(encoded))));
            }
        });
        if (!bytes(name, indexPosition, encoded.length).equals(ByteBuffer.wrap(encoded))) {
            throw new IOException(directory + name + " differs from the uploaded data");
        }
        return indexed(name, batches.sizeInBytes(), encoded.length, index);
    }

    /** Downloads a whole segment, and checks the checksums of its batches and its index. */
    void verify(RemoteSegment segment) throws IOException {
        StoreCalls.map(index(segment).chunks(), new TransferWindow(), chunk -> {
            read(segment, chunk, OutputStream.nullOutputStream());
            return chunk;
        });
    }

    static Indexed indexed(SegmentName name, int recordBytes, int indexBytes, RemoteIndex index) {
        return new Indexed(
                new RemoteSegment(
                        name,
                        name.baseOffset(),
                        name.nextOffset(),
                        recordBytes,
                        (int) index.filterBytes(),
                        indexBytes,
                        index.maxTimestamp(),
                        0),
                index);
    }

    /** Describes a segment by its object alone; empty when the object's index is damaged. */
    public Optional<Indexed> describe(SegmentName name, long size) throws IOException {
        if (size < RemoteCodec.TRAILER || size > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        long indexBytes = (long) bytes(name, size - RemoteCodec.TRAILER, RemoteCodec.TRAILER)
                        .getInt()
                + RemoteCodec.TRAILER;
        if (indexBytes < RemoteCodec.TRAILER || indexBytes > Math.min(size, UploadRule.MAX_BYTES / 4)) {
            return Optional.empty();
        }
        ByteBuffer encoded = bytes(name, size - indexBytes, (int) indexBytes);
        try {
            RemoteIndex index = RemoteCodec.index(encoded);
            long recordBytes = size - indexBytes - index.filterBytes();
            return recordBytes < 0
                    ? Optional.empty()
                    : Optional.of(indexed(name, (int) recordBytes, (int) indexBytes, index));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    public RemoteIndex index(RemoteSegment segment) throws IOException {
        return indexIn(
                bytes(segment.name(), segment.objectBytes() - segment.indexBytes(), segment.indexBytes()), segment);
    }

    /** Decodes the index with which some bytes of a segment's object end. */
    RemoteIndex indexIn(ByteBuffer tail, RemoteSegment segment) throws IOException {
        ByteBuffer encoded = tail.slice(tail.limit() - segment.indexBytes(), segment.indexBytes());
        try {
            return RemoteCodec.index(encoded);
        } catch (IOException e) {
            throw explained("the index of " + directory + segment.name(), e);
        }
    }

    /** Downloads a shard of a key filter, which the caller checks. */
    byte[] shard(RemoteSegment segment, long position, int length) throws IOException {
        return bytes(segment.name(), position, length).array();
    }

    /** Downloads a chunk and checks it. The stream's content is of no use after a failure. */
    public void read(RemoteSegment segment, RemoteIndex.Chunk chunk, OutputStream into) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(into, new CRC32C());
        read(segment.name(), chunk.position(), chunk.sizeInBytes(), checked);
        requireChecksum(segment, chunk, checked.getChecksum());
    }

    /** Downloads a chunk into the heap, and checks it. */
    ByteBuffer read(RemoteSegment segment, RemoteIndex.Chunk chunk) throws IOException {
        DownloadBuffer buffer = new DownloadBuffer(chunk.sizeInBytes());
        read(segment, chunk, buffer);
        return buffer.bytes();
    }

    /** Downloads a small object with one request, for {@link #indexIn} and {@link #chunkIn} to check. */
    ByteBuffer read(RemoteSegment segment) throws IOException {
        return bytes(segment.name(), 0, Math.toIntExact(segment.objectBytes()));
    }

    /** Returns a chunk of a whole object, and checks it. */
    ByteBuffer chunkIn(ByteBuffer object, RemoteSegment segment, RemoteIndex.Chunk chunk) throws IOException {
        if (chunk.sizeInBytes() > object.limit() - chunk.position()) {
            throw new DamagedObjectException(directory + segment.name() + " is damaged: the chunk at byte "
                    + chunk.position() + " ends beyond the object");
        }
        ByteBuffer bytes = object.slice(chunk.position(), chunk.sizeInBytes());
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.duplicate());
        requireChecksum(segment, chunk, checksum);
        return bytes;
    }

    private void requireChecksum(RemoteSegment segment, RemoteIndex.Chunk chunk, Checksum checksum)
            throws DamagedObjectException {
        if ((int) checksum.getValue() != chunk.crc()) {
            throw new DamagedObjectException(directory + segment.name()
                    + " is damaged: the checksum of the chunk at byte " + chunk.position() + " is wrong");
        }
    }

    /** The target of a download. A length that the store has stated is not allocated in full before the bytes arrive. */
    private static final class DownloadBuffer extends ByteArrayOutputStream {
        private final int length;

        DownloadBuffer(int length) {
            super(Math.min(length, 2 * RemoteIndex.CHUNK_BYTES));
            this.length = length;
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int size) {
            if (count + size > buf.length) {
                buf = Arrays.copyOf(buf, (int) Math.min(length, 2L * buf.length));
            }
            super.write(bytes, offset, size);
        }

        synchronized ByteBuffer bytes() {
            return ByteBuffer.wrap(buf, 0, count);
        }
    }

    private ByteBuffer bytes(SegmentName name, long position, int length) throws IOException {
        DownloadBuffer buffer = new DownloadBuffer(length);
        read(name, position, length, buffer);
        return buffer.bytes();
    }

    private void read(SegmentName name, long position, int length, OutputStream into) throws IOException {
        try {
            store.read(directory + name, position, length, into);
        } catch (NoSuchFileException e) {
            throw new IOException(directory + name + " is missing", e);
        }
    }
}
