package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.compact.LastOffsets;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.segment.Compactable;
import io.barnabas.log.segment.ScratchSegment;
import io.barnabas.log.tier.rules.AbortedLookup;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.log.tier.rules.UploadRule;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uploaded segments of a compacted partition as the cleaner sees them. They are compacted like the log of one more
 * replica: a rewritten segment is a new object, which replaces the old ones through the manifest.
 *
 * <p>Local logs are compacted only below the manifest's {@link Manifest#cleanedTo}. So no replica drops a tombstone while
 * the store has an older value of its key.
 */
final class RemoteCompaction implements CleanableLog, Compactable {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteCompaction.class);

    private final StoredPartition stored;
    private final LocalLog local;
    private final ManifestWriter writer;
    private final SegmentUploader uploader;
    private final TieredStorage node;
    private final long finalTo;
    private final Consumer<Exception> onFailure;

    /** The aborted transactions of the batches that were read last. */
    private AbortedLookup aborted = new AbortedLookup(List.of());

    RemoteCompaction(
            StoredPartition stored,
            LocalLog local,
            ManifestWriter writer,
            SegmentUploader uploader,
            TieredStorage node,
            long finalTo,
            Consumer<Exception> onFailure) {
        this.stored = stored;
        this.local = local;
        this.writer = writer;
        this.uploader = uploader;
        this.node = node;
        this.finalTo = finalTo;
        this.onFailure = onFailure;
    }

    private Manifest manifest() {
        return writer.written().orElseThrow();
    }

    @Override
    public String name() {
        return local.name() + " in the remote storage";
    }

    /** The uploaded segments belong to the leader of one epoch, and a closed replica does not lead. */
    @Override
    public boolean isWithdrawn() {
        return !writer.leads();
    }

    @Override
    public Compactable segments() {
        return this;
    }

    @Override
    public LogConfig config() {
        LogConfig config = local.config();
        LogConfig.Segments segments = config.segments();
        return config.with(new LogConfig.Segments(
                Math.min(segments.bytes(), UploadRule.MAX_BYTES), segments.ms(), segments.indexIntervalBytes()));
    }

    @Override
    public long finalTo() {
        return finalTo;
    }

    @Override
    public LastOffsets lastOffsets() throws IOException {
        return local.lastOffsets();
    }

    @Override
    public boolean isAborted(BatchHeader batch) {
        return aborted.of(batch).isPresent();
    }

    /** Does nothing: an index has only the transactions whose records are in its segment. */
    @Override
    public void forgetAborted(Set<Long> markers) {}

    @Override
    public <T> Optional<T> exclusively(Change<T> change) throws IOException {
        return Optional.of(change.run());
    }

    @Override
    public boolean isDiskHung() {
        return local.isDiskHung();
    }

    @Override
    public void cleaningFailed(Exception cause) {
        onFailure.accept(cause);
    }

    /** Leaves the replica running: the manifest is whole whatever a write did. */
    @Override
    public void failed(String reason, Throwable cause) {
        LOG.debug("{}: {}", name(), reason, cause);
    }

    @Override
    public List<SegmentFacts> facts() {
        Manifest manifest = manifest();
        SegmentFacts open = new SegmentFacts(manifest.endOffset(), manifest.endOffset(), 0, -1, 0);
        return Stream.concat(manifest.live().stream().map(RemoteSegment::facts), Stream.of(open))
                .toList();
    }

    @Override
    public long sizeInBytes() {
        return manifest().live().stream().mapToLong(RemoteSegment::recordBytes).sum();
    }

    @Override
    public long cleanedTo() {
        return manifest().cleanedTo();
    }

    @Override
    public void cleanedTo(long offset) throws IOException {
        writer.update(manifest -> manifest.holes().isEmpty() ? manifest.cleanedTo(offset) : manifest);
    }

    @Override
    public long records(long fromOffset, long toOffset) throws IOException {
        return StoreCalls.map(
                        manifest().between(fromOffset, toOffset),
                        new TransferWindow(),
                        segment -> stored.index(segment).records())
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Override
    public Reader reader() {
        return new Reader() {
            private RemoteBatches batches = new RemoteBatches(stored, manifest());

            @Override
            public void seek(long offset) {
                batches = new RemoteBatches(stored, manifest());
                batches.seek(offset);
            }

            @Override
            public ByteBuffer next(long upperOffset) throws IOException {
                ByteBuffer piece = batches.next(upperOffset, upperOffset);
                aborted = new AbortedLookup(batches.aborted());
                return piece;
            }
        };
    }

    @Override
    public Optional<Rewrite> replacement(long fromOffset, long toOffset) throws IOException {
        Manifest manifest = manifest();
        List<RemoteSegment> old = manifest.between(fromOffset, toOffset);
        boolean fits = !old.isEmpty()
                && old.getFirst().fromOffset() == fromOffset
                && old.getLast().toOffset() == toOffset
                && manifest.holes().isEmpty();
        return fits ? Optional.of(new Replacing(old, node.scratch(local))) : Optional.empty();
    }

    /** The old segments stay listed for a restore. */
    private Manifest replacing(Manifest manifest, RemoteSegment compacted) {
        return node.config()
                .filter(config -> config.keepExpiredMs() > 0)
                .map(config -> manifest.withCompacted(compacted, node.nowMs(), config.keepExpiredMs()))
                .orElseGet(() -> manifest.with(compacted, List.of()));
    }

    /** A compacted segment, which gathers on the local disk before its upload. */
    private final class Replacing implements Rewrite {
        private final List<RemoteSegment> old;
        private final ScratchSegment file;
        private final Set<AbortedTransaction> kept = new HashSet<>();
        private StoredPartition.@Nullable Indexed uploaded;
        private long nextOffset;

        Replacing(List<RemoteSegment> old, ScratchSegment file) {
            this.old = old;
            this.file = file;
            this.nextOffset = old.getFirst().fromOffset();
        }

        @Override
        public void append(ByteBuffer batch) throws IOException {
            node.requireSpaceFor(file);
            BatchHeader header = BatchHeader.parse(batch, batch.position());
            aborted.of(header).ifPresent(kept::add);
            nextOffset = header.nextOffset();
            file.append(batch.duplicate());
        }

        @Override
        public long sizeInBytes() {
            return file.sizeInBytes();
        }

        @Override
        public void finish() throws IOException {
            long end = old.getLast().toOffset();
            if (nextOffset < end) {
                // A repair of the manifest has cut the last segment where it has no batch.
                ByteBuffer empty = BatchHeader.copiedGap(end - 1, end - 1);
                BatchHeader.writePartitionLeaderEpoch(
                        empty, empty.position(), manifest().epochOf(end - 1));
                append(empty);
            }
            uploaded = uploader.upload(old.getFirst().fromOffset(), file.region(), kept);
            if (uploaded.segment().toOffset() != end) {
                throw new IllegalStateException(uploaded.segment().name() + " does not end where the old segments do");
            }
            stored.verify(uploaded.segment());
        }

        @Override
        public boolean commit() throws IOException {
            RemoteSegment next = Objects.requireNonNull(uploaded).segment();
            Manifest after = writer.update(manifest ->
                    manifest.between(next.fromOffset(), next.toOffset()).equals(old)
                            ? replacing(manifest, next)
                            : manifest);
            return after.segmentAt(next.fromOffset()).equals(Optional.of(next));
        }

        @Override
        public void close() throws IOException {
            Optional.ofNullable(uploaded).ifPresent(uploader::settled);
            file.close();
        }
    }
}
