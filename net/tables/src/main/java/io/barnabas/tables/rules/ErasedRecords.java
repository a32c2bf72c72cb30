package io.barnabas.tables.rules;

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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.iceberg.StructLike;

/**
 * The records of a topic that no table may have. Each is stored as its offset, with a hash of its timestamp and the size of its
 * value. So it stays erased in a copy of the log, but another record that gets its offset is not erased.
 */
public final class ErasedRecords {
    /** Every round reads all of them. */
    public static final int MAX_RECORDS = 1_000_000;

    public static final ErasedRecords NONE = new ErasedRecords(0, Map.of());

    private static final int VERSION = 1;
    private static final Comparator<Entry> ORDER = Comparator.comparingInt(Entry::partition)
            .thenComparingLong(Entry::offset)
            .thenComparingInt(Entry::check);

    private final int number;
    private final Map<Integer, Partition> partitions;

    public record Entry(int partition, long offset, int check) {
        public static Entry of(int partition, LogRecord record) {
            int size = record.value() instanceof ByteBuffer value ? value.remaining() : -1;
            return new Entry(partition, record.offset(), checkOf(KafkaColumn.timestampMs(record), size));
        }

        public static Entry of(StructLike row) {
            return new Entry(
                    KafkaColumn.partition(row),
                    KafkaColumn.offset(row),
                    checkOf(KafkaColumn.timestampMs(row), KafkaColumn.valueSize(row)));
        }

        private static int checkOf(long timestampMs, int valueSize) {
            return Long.hashCode(timestampMs * 0x9E3779B97F4A7C15L + valueSize);
        }
    }

    /** The entries of a partition, by offset. */
    private static final class Partition {
        private final long[] offsets;
        private final int[] checks;

        Partition(int size) {
            offsets = new long[size];
            checks = new int[size];
        }

        boolean has(Entry entry) {
            int at = Arrays.binarySearch(offsets, entry.offset());
            while (at > 0 && offsets[at - 1] == entry.offset()) {
                at--;
            }
            for (; at >= 0 && at < offsets.length && offsets[at] == entry.offset(); at++) {
                if (checks[at] == entry.check()) {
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

    public boolean has(int partition, LogRecord record) {
        return partitions.get(partition) instanceof Partition entries && entries.has(Entry.of(partition, record));
    }

    public boolean has(StructLike row) {
        return partitions.get(KafkaColumn.partition(row)) instanceof Partition entries && entries.has(Entry.of(row));
    }

    public Stream<Entry> entries() {
        return partitions.entrySet().stream()
                .flatMap(one -> IntStream.range(0, one.getValue().offsets.length)
                        .mapToObj(i -> new Entry(one.getKey(), one.getValue().offsets[i], one.getValue().checks[i])));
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
