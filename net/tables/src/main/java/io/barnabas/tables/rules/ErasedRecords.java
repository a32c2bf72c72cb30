package io.barnabas.tables.rules;

import com.google.common.hash.Hashing;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/**
 * The records of a topic that no table may have. Each is stored as its offset, with two hashes. So it stays erased in a copy of the
 * log, but another record that gets its offset is not erased.
 */
public final class ErasedRecords {
    /** Every round reads all of them. */
    public static final int MAX_RECORDS = 1_000_000;

    public static final ErasedRecords NONE = new ErasedRecords(0, Map.of());

    private static final int VERSION = 1;
    /** The entries of one record are equal in this order. */
    public static final Comparator<Entry> ORDER = Comparator.comparingInt(Entry::partition)
            .thenComparingLong(Entry::offset)
            .thenComparingInt(Entry::check);

    private final int number;
    private final Map<Integer, Partition> partitions;

    /**
     * An erased record.
     *
     * @param check a hash of its log's directory, its timestamp and the size of its value
     * @param copyCheck finds it in another log, as after a restore. It has only one byte of a hash of the key, and one of the value,
     *     so that neither can be guessed. It is 0 if only a table had the record
     */
    public record Entry(int partition, long offset, int check, int copyCheck) {
        public static Entry of(String source, int partition, LogRecord record) {
            int size = record.value() instanceof ByteBuffer value ? value.remaining() : -1;
            long timestampMs = KafkaColumn.timestampMs(record);
            int content = byteOf(record.key()) << Byte.SIZE | byteOf(record.value());
            return new Entry(
                    partition,
                    record.offset(),
                    hash(source.hashCode(), timestampMs, size),
                    hash(content, timestampMs, size) | 1);
        }

        public static Entry of(String source, StructLike row) {
            return new Entry(
                    KafkaColumn.partition(row),
                    KafkaColumn.offset(row),
                    hash(source.hashCode(), KafkaColumn.timestampMs(row), KafkaColumn.valueSize(row)),
                    0);
        }

        private static int byteOf(@Nullable ByteBuffer bytes) {
            return bytes == null ? 0 : crcOf(bytes.duplicate()) & 0xFF;
        }

        private static int hash(int seed, long timestampMs, int valueSize) {
            return Hashing.murmur3_32_fixed(seed)
                    .newHasher()
                    .putLong(timestampMs)
                    .putInt(valueSize)
                    .hash()
                    .asInt();
        }
    }

    /** The entries of a partition, by offset. */
    private static final class Partition {
        private final long[] offsets;
        private final int[] checks;
        private final int[] copyChecks;

        Partition(int size) {
            offsets = new long[size];
            checks = new int[size];
            copyChecks = new int[size];
        }

        boolean has(long offset, Supplier<Entry> wanted) {
            int at = Arrays.binarySearch(offsets, offset);
            while (at > 0 && offsets[at - 1] == offset) {
                at--;
            }
            for (; at >= 0 && at < offsets.length && offsets[at] == offset; at++) {
                Entry entry = wanted.get();
                if (checks[at] == entry.check() || (entry.copyCheck() != 0 && copyChecks[at] == entry.copyCheck())) {
                    return true;
                }
            }
            return false;
        }
    }

    private ErasedRecords(int number, Map<Integer, Partition> partitions) {
        this.number = number;
        this.partitions = partitions;
    }

    /** The number of the last erasure; 0 before the first. */
    public int number() {
        return number;
    }

    public boolean has(String source, int partition, LogRecord record) {
        return partitions.get(partition) instanceof Partition entries
                && entries.has(record.offset(), () -> Entry.of(source, partition, record));
    }

    public boolean has(String source, StructLike row) {
        return partitions.get(KafkaColumn.partition(row)) instanceof Partition entries
                && entries.has(KafkaColumn.offset(row), () -> Entry.of(source, row));
    }

    public Stream<Entry> entries() {
        return partitions.entrySet().stream()
                .flatMap(one -> IntStream.range(0, one.getValue().offsets.length)
                        .mapToObj(i -> new Entry(
                                one.getKey(),
                                one.getValue().offsets[i],
                                one.getValue().checks[i],
                                one.getValue().copyChecks[i])));
    }

    /** Returns the stored form: Protobuf's varints, and a CRC-32C. */
    public static byte[] encode(int number, Stream<Entry> entries) throws IOException {
        Map<Integer, List<Entry>> byPartition = entries.sorted(ORDER)
                .distinct()
                .collect(Collectors.groupingBy(Entry::partition, TreeMap::new, Collectors.toList()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeUInt32NoTag(VERSION);
        out.writeUInt32NoTag(number);
        for (List<Entry> partition : byPartition.values()) {
            out.writeUInt32NoTag(partition.getFirst().partition());
            out.writeUInt32NoTag(partition.size());
            long previous = 0;
            for (Entry entry : partition) {
                out.writeUInt64NoTag(entry.offset() - previous);
                out.writeFixed32NoTag(entry.check());
                out.writeFixed32NoTag(entry.copyCheck());
                previous = entry.offset();
            }
        }
        out.flush();
        return ByteBuffer.allocate(bytes.size() + Integer.BYTES)
                .put(bytes.toByteArray())
                .putInt(crcOf(ByteBuffer.wrap(bytes.toByteArray())))
                .array();
    }

    public static ErasedRecords decode(ByteBuffer stored) throws IOException {
        ByteBuffer bytes = stored.slice();
        int length = bytes.limit() - Integer.BYTES;
        if (length <= 0 || bytes.getInt(length) != crcOf(bytes.slice(0, length))) {
            throw new IOException("its checksum is wrong");
        }
        CodedInputStream in = CodedInputStream.newInstance(bytes.slice(0, length));
        int version = in.readUInt32();
        if (version != VERSION) {
            throw new IOException("it has format " + version + ", and this release reads " + VERSION);
        }
        int number = in.readUInt32();
        Map<Integer, Partition> partitions = new HashMap<>();
        while (!in.isAtEnd()) {
            int id = in.readUInt32();
            Partition partition = new Partition(in.readUInt32());
            for (int i = 0; i < partition.offsets.length; i++) {
                partition.offsets[i] = (i == 0 ? 0 : partition.offsets[i - 1]) + in.readUInt64();
                partition.checks[i] = in.readFixed32();
                partition.copyChecks[i] = in.readFixed32();
            }
            partitions.put(id, partition);
        }
        return new ErasedRecords(number, partitions);
    }

    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
