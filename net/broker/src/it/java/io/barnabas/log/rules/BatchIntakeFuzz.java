package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Whatever a client sends as a batch is refused, or every consumer can read it. */
public final class BatchIntakeFuzz {

    private static final long NOW = 1_750_000_000_000L;

    /** A topic that takes batches as they come, one that is compacted, and one that packs them anew. */
    private static final List<LogConfig> CONFIGS = List.of(
            LogConfig.DEFAULT,
            LogConfig.DEFAULT.with(new LogConfig.Compaction(true, 1000, 0, Long.MAX_VALUE, 0.5)),
            LogConfig.DEFAULT.with(new LogConfig.Compression("lz4", -1, 9, 3)));

    private static final int CONFIG_BYTES = 1;

    private BatchIntakeFuzz() {}

    /** A valid batch of each codec for each topic. */
    public static Stream<byte[]> seeds() {
        return Stream.of(CompressionType.values())
                .flatMap(codec -> Stream.of(0, 1, 2).map(config -> {
                    ByteBuffer batch = MemoryRecords.withRecords(
                                    Compression.of(codec).build(), record(0), record(1), record(2))
                            .buffer();
                    return ByteBuffer.allocate(CONFIG_BYTES + batch.remaining())
                            .put(config.byteValue())
                            .put(batch)
                            .array();
                }));
    }

    private static SimpleRecord record(int number) {
        return new SimpleRecord(NOW + number, new byte[] {(byte) number}, new byte[5]);
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() {
        seeds().forEach(BatchIntakeFuzz::fuzzerTestOneInput);
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length < CONFIG_BYTES + BatchHeader.SIZE) {
            return;
        }
        ByteBuffer batch = ByteBuffer.wrap(input, CONFIG_BYTES, input.length - CONFIG_BYTES)
                .slice();
        // The fuzzer cannot guess a checksum.
        BatchHeader.writeSize(batch, 0, batch.remaining());
        BatchHeader.writeCrc(batch, 0, BatchRules.crcOf(batch, 0, batch.remaining()));

        LogConfig config = CONFIGS.get(Math.floorMod(input[0], CONFIGS.size()));
        if (BatchValidator.validate(batch, config, NOW) instanceof BatchCheck.Valid taken) {
            read(taken.bytes());
        }
    }

    private static void read(ByteBuffer taken) {
        ByteBuffer stored =
                ByteBuffer.allocate(taken.remaining()).put(taken.duplicate()).flip();
        BatchHeader.writeBaseOffset(stored, 0, 0);
        int batches = 0;
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(stored).batches()) {
            batches++;
            batch.ensureValid();
            long next = 0;
            try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                while (records.hasNext()) {
                    assertThat(records.next().offset()).isEqualTo(next++);
                }
            }
            assertThat(batch.nextOffset()).isEqualTo(next);
        }
        assertThat(batches).isEqualTo(1);
    }
}
