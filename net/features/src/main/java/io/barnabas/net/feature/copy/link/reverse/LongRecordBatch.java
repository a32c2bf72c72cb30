package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Builds the batch that saves one record with {@link LongFields}. Kafka's builder would need the whole key and value. */
final class LongRecordBatch {

    private final LogRecord saved;
    private final int maxBytes;
    private final int keyLength;
    private final int valueLength;
    private final int bodyBytes;

    /** @param maxBytes the size of the largest batch */
    LongRecordBatch(LogRecord saved, int maxBytes) {
        this.saved = saved;
        this.maxBytes = maxBytes;
        this.keyLength = LongFields.length(saved.key());
        this.valueLength = LongFields.length(saved.value());
        this.bodyBytes = DefaultRecord.sizeOfBodyInBytes(
                0, 0, keyLength, valueLength, saved.headers().toArray(Header[]::new));
    }

    /** The size of the batch without compression. */
    long plainBytes() {
        return (long) BatchHeader.SIZE + ByteUtils.sizeOfVarint(bodyBytes) + bodyBytes;
    }

    /** Returns the batch, with the key and the value of the record at which a stream stands. */
    ByteBuffer build(RecordStream original) throws UnreadableRecordsException {
        // A record above the limit was compressed in the original too.
        Compression codec = plainBytes() > maxBytes ? Compression.zstd().build() : Compression.NONE;
        ByteBufferOutputStream out = new ByteBufferOutputStream((int) Math.min(plainBytes(), maxBytes));
        out.position(BatchHeader.SIZE);
        try (DataOutputStream packed = new DataOutputStream(codec.wrapForOutput(out, BatchHeader.MAGIC))) {
            Pieces copy = (bytes, offset, length) -> {
                try {
                    if (out.position() <= maxBytes) {
                        packed.write(bytes, offset, length);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            ByteUtils.writeVarint(bodyBytes, packed);
            // The attributes, and the deltas of the timestamp and the offset.
            packed.write(new byte[3]);
            ByteUtils.writeVarint(keyLength, packed);
            requireLength(keyLength, original.key(copy));
            ByteUtils.writeVarint(valueLength, packed);
            requireLength(valueLength, original.value(copy));
            writeHeaders(packed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (out.position() > maxBytes) {
            throw UnreadableRecordsException.overLimit("the record at offset " + original.offset()
                    + " does not fit into a batch of " + maxBytes + " bytes; raise message.max.bytes");
        }
        ByteBuffer batch = out.buffer().flip();
        DefaultRecordBatch.writeHeader(
                batch.duplicate(),
                saved.offset(),
                0,
                batch.remaining(),
                BatchHeader.MAGIC,
                codec.type(),
                TimestampType.CREATE_TIME,
                saved.timestamp(),
                saved.timestamp(),
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                false,
                false,
                false,
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                1);
        return batch;
    }

    private static void requireLength(int expected, int found) throws UnreadableRecordsException {
        if (Math.max(-1, found) != expected) {
            throw UnreadableRecordsException.broken("the record has changed since it was compared");
        }
    }

    private void writeHeaders(DataOutputStream packed) throws IOException {
        ByteUtils.writeVarint(saved.headers().size(), packed);
        for (Header header : saved.headers()) {
            byte[] name = Utils.utf8(header.key());
            byte[] value = header.value();
            ByteUtils.writeVarint(name.length, packed);
            packed.write(name);
            ByteUtils.writeVarint(value == null ? -1 : value.length, packed);
            packed.write(value == null ? new byte[0] : value);
        }
    }
}
