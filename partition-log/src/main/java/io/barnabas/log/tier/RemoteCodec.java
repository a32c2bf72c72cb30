package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.filter.KeyFilter;
import io.barnabas.log.proto.AbortedRange;
import io.barnabas.log.proto.FirstOfEpoch;
import io.barnabas.log.proto.IndexedChunk;
import io.barnabas.log.proto.LastOfProducer;
import io.barnabas.log.proto.ListedCompactions;
import io.barnabas.log.proto.ListedPage;
import io.barnabas.log.proto.ListedSegment;
import io.barnabas.log.proto.ListedStart;
import io.barnabas.log.proto.StoredKeyFilter;
import io.barnabas.log.proto.StoredManifest;
import io.barnabas.log.proto.StoredPage;
import io.barnabas.log.proto.StoredSegmentIndex;
import io.barnabas.log.tier.rules.CompactionHistory;
import io.barnabas.log.tier.rules.EpochStart;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The bytes of manifests, their pages and segment indexes: a message of {@code remote.proto}, and a trailer by which the index is
 * found from the end of its object.
 *
 * <pre>
 *   message   length of the message (4)   its CRC-32C (4)
 * </pre>
 */
final class RemoteCodec {
    static final int TRAILER = 2 * Integer.BYTES;
    private static final int VERSION = 1;

    /** A reader of version 1 would not see the segments in pages. */
    private static final int VERSION_WITH_PAGES = 2;

    private RemoteCodec() {}

    /**
     * The content of a manifest's own object.
     *
     * @param manifest has holes in place of the pages that the table lists
     */
    record Head(Manifest manifest, Optional<PageName> table) {}

    /** A page of a manifest, which has segments, or the table, which has pages. */
    record Page(PageName name, PagedSegments segments, List<PageName> pages) {}

    /** Encodes a manifest as one object. */
    static byte[] encode(Manifest manifest) {
        return encode(new Head(manifest, Optional.empty()));
    }

    static byte[] encode(Head head) {
        Manifest manifest = head.manifest();
        Manifest.Stamp stamp = manifest.stamp();
        StoredManifest.Builder message = StoredManifest.newBuilder()
                .setVersion(VERSION)
                .setLeaderEpoch(stamp.leaderEpoch())
                .setRevision(stamp.revision())
                .setWrittenMs(stamp.writtenMs())
                .setHighWatermark(stamp.highWatermark())
                .setIsFinal(stamp.isFinal())
                .setStartOffset(manifest.startOffset())
                .setStartMovedMs(manifest.start().movedMs())
                .setEndOffset(manifest.endOffset())
                .setCleanedTo(manifest.cleanedTo());
        head.table().ifPresent(table -> message.setVersion(VERSION_WITH_PAGES).setTable(encode(table)));
        manifest.segments().forEach(segment -> message.addSegments(encode(segment)));
        manifest.abandoned().forEach(segment -> message.addAbandoned(encode(segment)));
        manifest.compactions().periods().forEach(period -> message.addCompactions(encode(period)));
        manifest.epochs().forEach(epoch -> message.addEpochs(encode(epoch)));
        manifest.start()
                .earlier()
                .forEach(start -> message.addEarlierStarts(
                        ListedStart.newBuilder().setOffset(start.offset()).setSinceMs(start.sinceMs())));
        return framed(message.build().toByteArray());
    }

    static Head head(ByteBuffer bytes) throws IOException {
        StoredManifest message = StoredManifest.parseFrom(unframed(bytes));
        requireKnown(message.getVersion(), message.hasTable() ? VERSION_WITH_PAGES : VERSION);
        Manifest manifest = new Manifest(
                new Manifest.Stamp(
                        message.getLeaderEpoch(),
                        message.getRevision(),
                        message.getWrittenMs(),
                        message.getHighWatermark(),
                        message.getIsFinal()),
                new Manifest.Start(
                        message.getStartOffset(),
                        message.getStartMovedMs(),
                        message.getEarlierStartsList().stream()
                                .map(start -> new Manifest.EarlierStart(start.getOffset(), start.getSinceMs()))
                                .toList()),
                message.getEndOffset(),
                message.getCleanedTo(),
                PagedSegments.of(segments(message.getSegmentsList())),
                segments(message.getAbandonedList()),
                compactions(message.getCompactionsList()),
                decode(message.getEpochsList()));
        return new Head(manifest, message.hasTable() ? Optional.of(decode(message.getTable())) : Optional.empty());
    }

    private static ListedCompactions encode(CompactionHistory.Period period) {
        ListedCompactions.Builder listed =
                ListedCompactions.newBuilder().setFirstMs(period.firstMs()).setLastMs(period.lastMs());
        period.segments().forEach(segment -> listed.addSegments(encode(segment)));
        return listed.build();
    }

    private static CompactionHistory compactions(List<ListedCompactions> listed) throws IOException {
        List<CompactionHistory.Period> periods = new ArrayList<>();
        for (ListedCompactions one : listed) {
            periods.add(
                    new CompactionHistory.Period(one.getFirstMs(), one.getLastMs(), segments(one.getSegmentsList())));
        }
        return new CompactionHistory(List.copyOf(periods));
    }

    static byte[] encode(Page page) {
        StoredPage.Builder message =
                StoredPage.newBuilder().setVersion(VERSION_WITH_PAGES).setName(encode(page.name()));
        page.segments().forEach(segment -> message.addSegments(encode(segment)));
        page.pages().forEach(name -> message.addPages(encode(name)));
        return framed(message.build().toByteArray());
    }

    static Page page(PageName name, ByteBuffer bytes) throws IOException {
        StoredPage message = StoredPage.parseFrom(unframed(bytes));
        requireKnown(message.getVersion(), VERSION_WITH_PAGES);
        if (!decode(message.getName()).equals(name) || message.getSegmentsCount() > PagedSegments.PAGE_SIZE) {
            throw new DamagedObjectException("it is not the page that was written");
        }
        return new Page(
                name,
                PagedSegments.of(segments(message.getSegmentsList())),
                message.getPagesList().stream().map(RemoteCodec::decode).toList());
    }

    private static ListedPage encode(PageName name) {
        return ListedPage.newBuilder()
                .setFromOffset(name.fromOffset())
                .setLeaderEpoch(name.leaderEpoch())
                .setId(name.id())
                .build();
    }

    private static PageName decode(ListedPage listed) {
        return new PageName(listed.getFromOffset(), listed.getLeaderEpoch(), listed.getId());
    }

    private static List<RemoteSegment> segments(List<ListedSegment> listed) throws IOException {
        for (ListedSegment segment : listed) {
            requireSize(segment.getRecordBytes());
            requireSize(segment.getFilterBytes());
            requireSize(segment.getIndexBytes());
        }
        return listed.stream().map(RemoteCodec::decode).toList();
    }

    private static ListedSegment encode(RemoteSegment segment) {
        SegmentName name = segment.name();
        return ListedSegment.newBuilder()
                .setBaseOffset(name.baseOffset())
                .setOffsets(name.nextOffset() - name.baseOffset())
                .setLeaderEpoch(name.leaderEpoch())
                .setUploadedMs(name.uploadedMs())
                .setSkippedFirst(segment.fromOffset() - name.baseOffset())
                .setSkippedLast(name.nextOffset() - segment.toOffset())
                .setRecordBytes(segment.recordBytes())
                .setFilterBytes(segment.filterBytes())
                .setIndexBytes(segment.indexBytes())
                .setMaxTimestamp(segment.maxTimestamp())
                .setExpiredMs(segment.expiredMs())
                .build();
    }

    private static RemoteSegment decode(ListedSegment listed) {
        long next = listed.getBaseOffset() + listed.getOffsets();
        return new RemoteSegment(
                new SegmentName(listed.getBaseOffset(), next, listed.getLeaderEpoch(), listed.getUploadedMs()),
                listed.getBaseOffset() + listed.getSkippedFirst(),
                next - listed.getSkippedLast(),
                listed.getRecordBytes(),
                listed.getFilterBytes(),
                listed.getIndexBytes(),
                listed.getMaxTimestamp(),
                listed.getExpiredMs());
    }

    private static FirstOfEpoch encode(EpochStart epoch) {
        return FirstOfEpoch.newBuilder()
                .setEpoch(epoch.epoch())
                .setOffset(epoch.offset())
                .build();
    }

    private static List<EpochStart> decode(List<FirstOfEpoch> epochs) {
        return epochs.stream()
                .map(epoch -> new EpochStart(epoch.getEpoch(), epoch.getOffset()))
                .toList();
    }

    static byte[] encode(RemoteIndex index) {
        StoredSegmentIndex.Builder message =
                StoredSegmentIndex.newBuilder().setVersion(VERSION).setRecords(index.records());
        index.chunks()
                .forEach(chunk -> message.addChunks(IndexedChunk.newBuilder()
                        .setNextOffset(chunk.nextOffset())
                        .setBytes(chunk.sizeInBytes())
                        .setMaxTimestamp(chunk.maxTimestamp())
                        .setCrc(chunk.crc())));
        index.aborted()
                .forEach(aborted -> message.addAborted(AbortedRange.newBuilder()
                        .setProducerId(aborted.producerId())
                        .setFirstOffset(aborted.firstOffset())
                        .setMarkerOffset(aborted.lastOffset())));
        index.filters().forEach(filter -> message.addFilters(filter.stored()));
        index.epochs().forEach(epoch -> message.addEpochs(encode(epoch)));
        index.producers()
                .forEach(producer -> message.addProducers(LastOfProducer.newBuilder()
                        .setProducerId(producer.id())
                        .setProducerEpoch(producer.epoch())
                        .setLastSequence(producer.lastSequence())
                        .setLastOffset(producer.lastOffset())));
        return framed(message.build().toByteArray());
    }

    static RemoteIndex index(ByteBuffer bytes) throws IOException {
        StoredSegmentIndex message = StoredSegmentIndex.parseFrom(unframed(bytes));
        requireKnown(message.getVersion(), VERSION);
        List<RemoteIndex.Chunk> chunks = new ArrayList<>();
        int position = 0;
        for (IndexedChunk chunk : message.getChunksList()) {
            requireSize(chunk.getBytes());
            requireSize((long) position + chunk.getBytes());
            chunks.add(new RemoteIndex.Chunk(
                    chunk.getNextOffset(), position, chunk.getBytes(), chunk.getMaxTimestamp(), chunk.getCrc()));
            position += chunk.getBytes();
        }
        List<KeyFilter> filters = new ArrayList<>();
        for (StoredKeyFilter filter : message.getFiltersList()) {
            filters.add(KeyFilter.of(filter));
        }
        return new RemoteIndex(
                List.copyOf(chunks),
                message.getAbortedList().stream()
                        .map(one -> new AbortedTransaction(
                                one.getProducerId(), one.getFirstOffset(), one.getMarkerOffset()))
                        .toList(),
                decode(message.getEpochsList()),
                message.getProducersList().stream()
                        .map(one -> new RemoteIndex.Producer(
                                one.getProducerId(),
                                (short) one.getProducerEpoch(),
                                one.getLastSequence(),
                                one.getLastOffset()))
                        .toList(),
                message.getRecords(),
                List.copyOf(filters));
    }

    private static void requireKnown(int version, int known) throws IOException {
        if (version != known) {
            throw new IOException("it has format " + version + ", and this release reads " + known);
        }
    }

    /** A correct checksum does not show that the writer was correct. */
    private static void requireSize(long bytes) throws IOException {
        if (bytes < 0 || bytes > Integer.MAX_VALUE) {
            throw new IOException("it has the invalid size " + bytes);
        }
    }

    static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(message.length + TRAILER)
                .put(message)
                .putInt(message.length)
                .putInt(crcOf(ByteBuffer.wrap(message)))
                .array();
    }

    private static ByteBuffer unframed(ByteBuffer framed) throws IOException {
        ByteBuffer bytes = framed.slice();
        int length = bytes.limit() - TRAILER;
        if (length <= 0
                || bytes.getInt(length) != length
                || bytes.getInt(length + Integer.BYTES) != crcOf(bytes.slice(0, length))) {
            throw new DamagedObjectException("its checksum is wrong");
        }
        return bytes.slice(0, length);
    }

    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
