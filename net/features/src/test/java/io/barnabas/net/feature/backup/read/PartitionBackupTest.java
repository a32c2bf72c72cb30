package io.barnabas.net.feature.backup.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteBytes;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PagedSegments;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PartitionBackupTest {

    private static final long TIME_MS = 1_000;
    private static final int CHUNK = RemoteIndex.CHUNK_BYTES;

    @TempDir
    private Path root;

    private ObjectStore store;
    private StoredPartition stored;
    private Manifest manifest = Manifest.empty(0);

    @BeforeEach
    void open() {
        store = StorageUrl.parse(root.toString()).open();
        stored = StoredPartition.of(store, "t/", 0);
    }

    /** Uploads and lists a segment with one batch for each offset; timestamps grow with the offsets. */
    private SegmentName upload(long from, long to, long highWatermark) throws IOException {
        return upload(from, to, highWatermark, 1);
    }

    private SegmentName upload(long from, long to, long highWatermark, int valueBytes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RemoteIndex.Builder index = new RemoteIndex.Builder(List.of());
        for (long offset = from; offset < to; offset++) {
            ByteBuffer batch = MemoryRecords.withRecords(
                            offset, Compression.NONE, 0, new SimpleRecord(TIME_MS + offset, new byte[valueBytes]))
                    .buffer();
            index.add(BatchHeader.parse(batch, 0), batch, TIME_MS + offset);
            bytes.write(batch.array(), 0, batch.limit());
        }
        return list(new SegmentName(from, to, 0, manifest.stamp().revision() + 1), bytes, index, highWatermark);
    }

    private void uploadPlaceholder(long from, long to) throws IOException {
        BatchHeader empty = Pending.empty(from, to - 1, 0).header();
        RemoteIndex.Builder index = new RemoteIndex.Builder(List.of());
        index.add(empty, empty.withoutRecords(), -1);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(empty.withoutRecords().array());
        list(SegmentName.placeholder(from, to, 1), bytes, index, to);
    }

    private SegmentName list(
            SegmentName name, ByteArrayOutputStream bytes, RemoteIndex.Builder index, long highWatermark)
            throws IOException {
        bytes.write(RemoteBytes.of(index.build()));
        store.put(stored.directory() + name, ObjectStore.Content.of(bytes.toByteArray()));
        manifest = manifest.with(
                        stored.describe(name, bytes.size()).orElseThrow().segment(), List.of())
                .stamped(0, TIME_MS + highWatermark, highWatermark, false);
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.of(manifest));
        return name;
    }

    private static List<Long> offsets(PartitionBackup.Reader reader) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
            MemoryRecords.readableRecords(next.get().batches())
                    .records()
                    .forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    @Test
    void objectsThatAreMergedAwayMeanwhileAreReadFromTheirSuccessor() throws IOException {
        List<SegmentName> small = List.of(upload(0, 2, 2), upload(2, 4, 4));
        // Without room to read ahead.
        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.of(1), OptionalLong.empty(), 0, false);
        PartitionBackup.Reader reader = backup.reader(0);
        assertThat(reader.next().orElseThrow().endOffset()).isEqualTo(2);

        upload(0, 6, 6);
        store.delete(small.stream().map(name -> stored.directory() + name).toList());

        assertThat(offsets(reader)).containsExactly(2L, 3L);
        assertThat(backup.gaps()).isEmpty();
    }

    @Test
    void anUploadThatHasOvertakenAnUnfinishedOneIsNotRestored() throws IOException {
        upload(0, 2, 8);
        Manifest listed = manifest;
        upload(2, 4, 8);
        upload(6, 8, 8);
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.of(listed));

        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

        assertThat(offsets(backup.reader(0))).containsExactly(0L, 1L, 2L, 3L);
        assertThat(backup.gaps()).containsExactly(new Gap(4, 8, Gap.Kind.EXPECTED, "not uploaded"));
    }

    /** Replaces offsets 0 to 3 with the last of them, later than all timestamps. */
    private void compact(BiFunction<Manifest, RemoteSegment, Manifest> listing) throws IOException {
        Manifest before = manifest;
        ByteBuffer batch = MemoryRecords.withRecords(3, Compression.NONE, 0, new SimpleRecord(TIME_MS + 3, new byte[1]))
                .buffer();
        RemoteIndex.Builder index = new RemoteIndex.Builder(List.of());
        index.add(BatchHeader.parse(batch, 0), batch, TIME_MS + 3);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(batch.array(), 0, batch.limit());
        list(new SegmentName(0, 4, 0, 3 * TIME_MS), bytes, index, 4);
        manifest = listing.apply(before, manifest.live().getFirst());
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.of(manifest));
    }

    private PartitionBackup until(long timeMs) throws IOException {
        return new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.of(timeMs), 0, false);
    }

    @Test
    void aCompactionIsUndoneAsFarAsTheOldSegmentsExist() throws IOException {
        SegmentName first = upload(0, 2, 2);
        upload(2, 4, 4);
        compact((before, compacted) ->
                before.withCompacted(compacted, 3 * TIME_MS, TIME_MS).cleanedTo(4));

        assertThat(offsets(until(2 * TIME_MS).reader(0))).containsExactly(0L, 1L, 2L, 3L);
        assertThat(until(2 * TIME_MS).gaps()).isEmpty();
        assertThat(offsets(until(3 * TIME_MS).reader(0))).containsExactly(3L);

        store.delete(List.of(stored.directory() + first));
        assertThat(until(2 * TIME_MS).gaps())
                .containsExactly(new Gap(0, 2, Gap.Kind.COMPACTED, "compacted after that time"));
    }

    @Test
    void anInterruptedCompactionThatHasKeptNothingIsReported() throws IOException {
        upload(0, 4, 4);
        upload(4, 6, 6);
        compact((before, compacted) -> before.with(compacted, List.of()));

        assertThat(until(2 * TIME_MS).gaps())
                .containsExactly(new Gap(0, 4, Gap.Kind.COMPACTED, "compacted after that time"));
        assertThat(until(3 * TIME_MS).gaps()).isEmpty();
    }

    @Test
    void offsetsKnownToHaveExistedAreMissingUnlessTheTimeIsEarlier() throws IOException {
        upload(0, 4, 6);

        assertThat(new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 5, false).gaps())
                .containsExactly(new Gap(4, 6, Gap.Kind.EXPECTED, "not uploaded"));
        assertThat(new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 9, false).gaps())
                .containsExactly(new Gap(4, 9, Gap.Kind.EXPECTED, "not uploaded"));
        PartitionBackup earlier =
                new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.of(TIME_MS + 2), 0, false);
        assertThat(earlier.gaps()).isEmpty();
        assertThat(offsets(earlier.reader(1))).containsExactly(1L, 2L);
    }

    @Test
    void aPlaceholderIsReportedAsFarAsNoObjectHasReturned() throws IOException {
        upload(0, 2, 2);
        upload(3, 5, 5);
        uploadPlaceholder(2, 8);
        upload(8, 9, 9);

        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

        assertThat(offsets(backup.reader(0))).containsExactly(0L, 1L, 3L, 4L, 8L);
        assertThat(backup.gaps())
                .containsExactly(
                        new Gap(2, 3, Gap.Kind.EXPECTED, "given up by a recovery"),
                        new Gap(5, 8, Gap.Kind.EXPECTED, "given up by a recovery"));
    }

    @Test
    void withoutAManifestOverlappingObjectsYieldEachRecordOnce() throws IOException {
        upload(0, 5, 5);
        upload(1, 3, 5);
        upload(6, 7, 7);
        store.delete(List.of(stored.directory() + "manifest"));

        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

        assertThat(backup.isRebuilt()).isTrue();
        assertThat(offsets(backup.reader(0))).containsExactly(0L, 1L, 2L, 3L, 4L, 6L);
        assertThat(backup.gaps()).containsExactly(new Gap(5, 6, Gap.Kind.LOST, "no object contains these records"));
    }

    @Test
    @Tag("cluster")
    void allRecordsAreReadWithTheManifestsPagesAndWithoutThem() throws IOException {
        List<Long> all =
                LongStream.range(0, PagedSegments.PAGE_SIZE + 100).boxed().toList();
        for (long offset : all) {
            upload(offset, offset + 1, offset + 1);
        }
        store.put(ObjectStore.MARKER, ObjectStore.Content.of(new byte[1]));
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.withPagesIn(stored, manifest));

        for (boolean arePagesLost : List.of(false, true)) {
            PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

            assertThat(offsets(backup.reader(0))).isEqualTo(all);
            assertThat(backup.gaps()).isEmpty();
            assertThat(backup.usesUnlistedObjects()).isEqualTo(arePagesLost);
            store.delete(store.list(stored.directory()).stream()
                    .map(listed -> stored.directory() + listed.name())
                    .filter(key -> key.endsWith(".page"))
                    .toList());
        }
    }

    @Test
    void objectsFillTheHolesOfAManifestAndContinueItsEnd() throws IOException {
        SegmentName first = upload(0, 2, 2);
        upload(2, 4, 4);
        Manifest old = manifest.without(segment -> segment.name().equals(first));
        upload(4, 6, 6);
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.of(old));

        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 6, false);

        assertThat(offsets(backup.reader(0))).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(backup.gaps()).isEmpty();
        assertThat(backup.usesUnlistedObjects()).isTrue();
    }

    @Test
    void aLostObjectIsReplacedByTheOnesThatItWasMergedFrom() throws IOException {
        upload(0, 2, 2);
        upload(2, 4, 4);
        SegmentName merged = upload(0, 5, 5);
        store.delete(List.of(stored.directory() + merged));

        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 5, false);

        assertThat(offsets(backup.reader(0))).containsExactly(0L, 1L, 2L, 3L);
        assertThat(backup.gaps())
                .containsExactly(new Gap(4, 5, Gap.Kind.LOST, stored.directory() + merged + " is missing"));
    }

    @Test
    void recordsThatARecoveryHasAbandonedDoNotContinueTheLog() throws IOException {
        upload(0, 2, 2);
        upload(2, 4, 4);
        upload(2, 6, 6);
        Manifest recovered = manifest.abandonedFrom(2, 5_000).stamped(1, 5_000, 2, false);
        Files.write(root.resolve(stored.directory() + "manifest"), RemoteBytes.of(recovered));

        assertThat(offsets(new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false).reader(0)))
                .containsExactly(0L, 1L);
    }

    @Test
    void withoutAManifestOffsetsBeforeAndAfterTheObjectsAreLost() throws IOException {
        upload(2, 4, 4);
        store.delete(List.of(stored.directory() + "manifest"));

        assertThat(new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 6, false).gaps())
                .extracting(Gap::from, Gap::to, Gap::isLoss)
                .containsExactly(tuple(0L, 2L, true), tuple(4L, 6L, true));
    }

    @Test
    void aChunkThatDoesNotConsistOfWholeBatchesIsLost() throws IOException {
        // The first is shorter than a header, and the header of the second has the size 0.
        for (ByteBuffer chunk :
                List.of(ByteBuffer.allocate(10), ByteBuffer.allocate(100).putInt(8, -12))) {
            CRC32C crc = new CRC32C();
            crc.update(chunk.array());
            uploadWithIndex(chunk.array(), new RemoteIndex.Chunk(2, 0, chunk.limit(), -1, (int) crc.getValue()));
            PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

            assertThat(offsets(backup.reader(0))).isEmpty();
            assertThat(backup.gaps())
                    .containsExactly(new Gap(
                            0,
                            2,
                            Gap.Kind.LOST,
                            "a segment in t/0/ has a chunk that does not consist of whole batches"));
        }
    }

    @Test
    void aChunkThatIsLargerThanItsObjectIsLost() throws IOException {
        uploadWithIndex(new byte[100], new RemoteIndex.Chunk(2, 0, Integer.MAX_VALUE, -1, 0));
        PartitionBackup backup = new PartitionBackup(stored, ReadLimits.ofHeap(), OptionalLong.empty(), 0, false);

        assertThat(offsets(backup.reader(0))).isEmpty();
        assertThat(backup.gaps()).extracting(Gap::from, Gap::to, Gap::isLoss).containsExactly(tuple(0L, 2L, true));
    }

    /** Writes the offsets 0 and 1 as the only object, with an index that has a correct checksum. */
    private void uploadWithIndex(byte[] records, RemoteIndex.Chunk chunk) throws IOException {
        Path object = Files.createDirectories(root.resolve(stored.directory()))
                .resolve(new SegmentName(0, 2, 0, 1).toString());
        Files.write(object, records);
        Files.write(
                object,
                RemoteBytes.of(new RemoteIndex(List.of(chunk), List.of(), List.of(), List.of(), 2)),
                StandardOpenOption.APPEND);
    }

    @Test
    void anArchivedObjectIsNamedAndNotWaitedFor() throws IOException {
        String key = stored.directory() + upload(0, 2, 2);
        upload(2, 4, 4);
        store.put(ObjectStore.MARKER, ObjectStore.Content.of(new byte[1]));
        ObjectStore retrying = new RetryingStore(withArchived(key), (cause, _, _) -> fail(cause));

        PartitionBackup backup = new PartitionBackup(
                StoredPartition.of(retrying, "t/", 0), ReadLimits.ofHeap(), OptionalLong.empty(), 4, false);

        assertThat(backup.archivedObjects()).containsExactly(key);
        assertThat(backup.gaps()).containsExactly(new Gap(0, 2, Gap.Kind.LOST, key + " is archived"));
        assertThatThrownBy(() -> retrying.read(key, 0, 1, new ByteArrayOutputStream()))
                .hasCauseInstanceOf(ArchivedObjectException.class);
    }

    /** Returns the store with all objects in a class that may be archived, and one that is. */
    private ObjectStore withArchived(String archived) {
        return new ObservedStore(store) {
            @Override
            public void read(String key, long position, long length, OutputStream into) throws IOException {
                if (key.equals(archived)) {
                    throw new ArchivedObjectException(key);
                }
                store.read(key, position, length, into);
            }

            @Override
            public List<Listed> list(String directory) throws IOException {
                return store.list(directory).stream()
                        .map(listed -> new Listed(listed.name(), listed.size(), true))
                        .toList();
            }
        };
    }

    /** Returns a partition that is read through another view of the store. */
    private PartitionBackup through(ObjectStore view, ReadLimits limits) throws IOException {
        return new PartitionBackup(StoredPartition.of(view, "t/", 0), limits, OptionalLong.empty(), 0, false);
    }

    /** A store that answers no read until a number of them are in flight. */
    private final class Gathering extends ObservedStore {
        final AtomicInteger reads = new AtomicInteger();
        private final int count;

        Gathering(int count) {
            super(store);
            this.count = count;
        }

        @Override
        public void read(String key, long position, long length, OutputStream into) throws IOException {
            reads.incrementAndGet();

            await("all reads are in flight together")
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> reads.get() >= count);
            super.read(key, position, length, into);
        }
    }

    private void uploadSmallObjects(int count) throws IOException {
        for (long offset = 0; offset < count; offset++) {
            upload(offset, offset + 1, offset + 1);
        }
    }

    @Test
    void smallObjectsTakeOneRequestEachAndOneWaitTogether() throws IOException {
        uploadSmallObjects(100);
        Gathering slow = new Gathering(100);

        assertThat(offsets(through(slow, ReadLimits.ofHeap()).reader(0)))
                .isEqualTo(LongStream.range(0, 100).boxed().toList());
        assertThat(slow.reads).hasValue(100);
    }

    @Test
    void theIndexesOfLargeObjectsAreReadTogether() throws IOException {
        for (long offset = 0; offset < 3; offset++) {
            upload(offset, offset + 1, offset + 1, CHUNK);
        }
        Gathering slow = new Gathering(3);

        assertThat(offsets(through(slow, ReadLimits.of(8L * CHUNK)).reader(0))).containsExactly(0L, 1L, 2L);
        assertThat(slow.reads).hasValue(6);
    }

    @Test
    void objectsAreDescribedTogetherWhenTheManifestIsLost() throws IOException {
        uploadSmallObjects(20);
        store.delete(List.of(stored.directory() + "manifest"));

        assertThat(through(new Gathering(20), ReadLimits.ofHeap()).endOffset()).isEqualTo(20);
    }

    @Test
    void objectsThatMayBeArchivedAreProbedTogether() throws IOException {
        uploadSmallObjects(20);
        ObjectStore tiering = new ObservedStore(new Gathering(20)) {
            @Override
            public List<Listed> list(String directory) throws IOException {
                return withArchived("none").list(directory);
            }
        };

        assertThat(through(tiering, ReadLimits.ofHeap()).archivedObjects()).isEmpty();
    }

    @Test
    void aReaderIsAsFarAheadAsTheBudgetAllowsAndNoFurther() throws IOException {
        upload(0, 6, 6, CHUNK);
        AtomicInteger chunks = new AtomicInteger();
        ObjectStore counting = new ObservedStore(store) {
            @Override
            public void read(String key, long position, long length, OutputStream into) throws IOException {
                chunks.addAndGet(length >= CHUNK ? 1 : 0);
                super.read(key, position, length, into);
            }
        };

        try (PartitionBackup.Reader reader =
                through(counting, ReadLimits.of(7L * CHUNK / 2)).reader(0)) {
            for (int taken = 0; taken < 6; taken++) {
                assertThat(reader.next().orElseThrow().endOffset()).isEqualTo(taken + 1);
                int begun = Math.min(6, taken + 3);
                await().pollInterval(Duration.ofMillis(5)).until(() -> chunks.get() == begun);
            }
        }
    }

    @Test
    void readersShareABudgetThatIsSmallerThanAChunk() throws IOException {
        upload(0, 2, 2, CHUNK);
        upload(2, 3, 3);
        ReadLimits limits = ReadLimits.of(CHUNK / 2);

        assertThat(ReadLimits.forAll(
                        List.of(1, 2, 3), _ -> offsets(through(store, limits).reader(0))))
                .containsOnly(List.of(0L, 1L, 2L));
    }

    @Test
    void damageThatIsDownloadedAheadCostsOnlyItsOwnRecordsAndNoMemory() throws IOException {
        upload(0, 1, 1);
        SegmentName small = upload(1, 2, 2);
        SegmentName badChunk = upload(2, 4, 4, CHUNK);
        SegmentName badIndex = upload(4, 5, 5, CHUNK);
        upload(5, 6, 6);
        flipByte(small, 0);
        flipByte(badChunk, 0);
        flipByte(badIndex, -1);
        ReadLimits limits = ReadLimits.of(8L * CHUNK);
        PartitionBackup backup = through(store, limits);

        assertThat(offsets(backup.reader(0))).containsExactly(0L, 3L, 5L);
        assertThat(backup.gaps())
                .extracting(Gap::from, Gap::to, gap -> gap.reason().replaceFirst(" is damaged: .*", ""))
                .containsExactly(
                        tuple(1L, 2L, "t/0/" + small),
                        tuple(2L, 3L, "t/0/" + badChunk),
                        tuple(4L, 5L, "the index of t/0/" + badIndex));

        try (PartitionBackup.Reader stopped = backup.reader(0)) {
            assertThat(stopped.next()).isPresent();
        }
        // This waits for ever if a reader has kept a part of the budget.
        limits.downloads().reserve(Long.MAX_VALUE).close();
    }

    /** @param position negative counts from the end */
    private void flipByte(SegmentName name, int position) throws IOException {
        Path file = root.resolve(stored.directory() + name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[Math.floorMod(position, bytes.length)] ^= 1;
        Files.write(file, bytes);
    }
}
