package io.barnabas.net.feature.backup.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.fuzz.Parts;
import io.barnabas.log.proto.IndexedChunk;
import io.barnabas.log.proto.StoredSegmentIndex;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteBytes;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.EpochStart;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.testing.Cost;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The fuzz target for the restore of a partition. An input is a manifest and the index of its one segment, and gets correct
 * checksums; the batches are always valid. The restore fails with an {@link IOException}, or it ends and returns valid batches
 * whose offsets follow each other.
 */
public final class PartitionBackupFuzz {

    private static final Cost ALLOWANCE = new Cost(256 << 20, Duration.ofSeconds(5));
    private static final long TIME_MS = 1_000;
    private static final int BATCHES = 4;
    private static final SegmentName NAME = new SegmentName(0, 2 * BATCHES, 1, TIME_MS + 10);
    private static final ByteString RECORDS = records();

    private PartitionBackupFuzz() {}

    /** Returns batches of equal size with two records each. */
    private static ByteString records() {
        ByteString records = ByteString.EMPTY;
        for (long offset = 0; offset < 2 * BATCHES; offset += 2) {
            records = records.concat(ByteString.copyFrom(MemoryRecords.withRecords(
                            offset,
                            Compression.NONE,
                            1,
                            new SimpleRecord(TIME_MS + offset, new byte[1]),
                            new SimpleRecord(TIME_MS + offset + 1, new byte[1]))
                    .buffer()));
        }
        return records;
    }

    public static Stream<byte[]> seeds() {
        int half = RECORDS.size() / 2;
        byte[] index = withChecksums(RemoteBytes.withoutTrailer(RemoteBytes.of(new RemoteIndex(
                List.of(
                        new RemoteIndex.Chunk(BATCHES, 0, half, TIME_MS + BATCHES - 1, 0),
                        new RemoteIndex.Chunk(2 * BATCHES, half, half, TIME_MS + 2 * BATCHES - 1, 0)),
                List.of(),
                List.of(new EpochStart(1, 0)),
                List.of(),
                2 * BATCHES))));
        Manifest manifest = Manifest.empty(0)
                .with(
                        new RemoteSegment(NAME, 0, NAME.nextOffset(), RECORDS.size(), index.length, TIME_MS + 7, 0),
                        List.of(new EpochStart(1, 0)))
                .stamped(1, TIME_MS + 10, NAME.nextOffset(), false);
        return Stream.of(
                        manifest,
                        manifest.startingAt(2, TIME_MS + 20).reaching(20),
                        manifest.abandonedFrom(6, TIME_MS + 30),
                        manifest.without(_ -> true))
                .map(one ->
                        Parts.join(RemoteBytes.withoutTrailer(RemoteBytes.of(one)), RemoteBytes.withoutTrailer(index)));
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() {
        byte[] intact = seeds().findFirst().orElseThrow();
        assertThat(restore(intact, OptionalLong.empty())).as("records").isEqualTo(2 * BATCHES);
        assertThat(restore(intact, OptionalLong.of(TIME_MS + 4))).as("records").isEqualTo(5);
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, ALLOWANCE, bytes -> {
            restore(bytes, OptionalLong.empty());
            restore(bytes, OptionalLong.of(TIME_MS + 4));
        });
    }

    /** Returns the number of restored records. */
    private static int restore(byte[] input, OptionalLong untilMs) {
        List<byte[]> parts = Parts.split(input, 2);
        Map<String, ByteString> objects = new TreeMap<>();
        objects.put("manifest", ByteString.copyFrom(RemoteBytes.withTrailer(parts.get(0))));
        objects.put(NAME.toString(), RECORDS.concat(ByteString.copyFrom(withChecksums(parts.get(1)))));
        int records = 0;
        try {
            PartitionBackup backup = new PartitionBackup(
                    new StoredPartition(new FixedStore(objects), ""), ReadLimits.ofHeap(), untilMs, 0, false);
            PartitionBackup.Reader reader = backup.reader(0);
            long end = 0;
            for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                assertThat(next.get().endOffset()).as("progress").isGreaterThan(end);
                for (RecordBatch batch :
                        MemoryRecords.readableRecords(next.get().batches()).batches()) {
                    batch.ensureValid();
                    assertThat(batch.baseOffset()).isEqualTo(end);
                    end = batch.nextOffset();
                    records += batch.countOrNull();
                }
                assertThat(next.get().endOffset()).isEqualTo(end);
            }
        } catch (IOException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
        return records;
    }

    /** Returns an index with its trailer, in which each chunk that lies within the batches has its correct checksum. */
    private static byte[] withChecksums(byte[] message) {
        StoredSegmentIndex.Builder index;
        try {
            index = StoredSegmentIndex.parseFrom(message).toBuilder();
        } catch (InvalidProtocolBufferException e) {
            return RemoteBytes.withTrailer(message);
        }
        int position = 0;
        for (IndexedChunk.Builder chunk : index.getChunksBuilderList()) {
            if (chunk.getBytes() < 0 || chunk.getBytes() > RECORDS.size() - position) {
                break;
            }
            CRC32C crc = new CRC32C();
            crc.update(RECORDS.substring(position, position + chunk.getBytes()).toByteArray());
            chunk.setCrc((int) crc.getValue());
            position += chunk.getBytes();
        }
        return RemoteBytes.withTrailer(index.build().toByteArray());
    }

    /** A read-only store of one directory. */
    private record FixedStore(Map<String, ByteString> objects) implements ObjectStore {

        @Override
        public Optional<Versioned> get(String key) {
            return Optional.ofNullable(objects.get(key)).map(bytes -> new Versioned(bytes.asReadOnlyByteBuffer(), "1"));
        }

        @Override
        public void read(String key, long position, long length, OutputStream into) throws IOException {
            ByteString bytes = Optional.ofNullable(objects.get(key)).orElseThrow(() -> new NoSuchFileException(key));
            if (position + length > bytes.size()) {
                throw new IOException(key + " ends early");
            }
            bytes.substring((int) position, (int) (position + length)).writeTo(into);
        }

        @Override
        public List<Listed> list(String directory) {
            return objects.entrySet().stream()
                    .map(object -> new Listed(object.getKey(), object.getValue().size()))
                    .toList();
        }

        @Override
        public void put(String key, Content content) {
            throw new AssertionError("a restore has written " + key);
        }

        @Override
        public Optional<String> replace(String key, Optional<String> version, byte[] bytes) {
            throw new AssertionError("a restore has replaced " + key);
        }

        @Override
        public void delete(Collection<String> keys) {
            throw new AssertionError("a restore has deleted " + keys);
        }
    }
}
