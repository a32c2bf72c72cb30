package io.barnabas.tables;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.avro.AvroSchemaUtil;
import org.apache.iceberg.avro.InternalReader;
import org.apache.iceberg.avro.InternalWriter;
import org.jspecify.annotations.Nullable;

/** Rows of one schema that wait to be sorted. They are kept as Avro, because objects would take five times the heap. */
final class SortBuffer {
    private static final long MAX_BYTES = 48 << 20;
    private static final int ENTRY_BYTES = 64;

    private final Schema schema;
    private final InternalWriter<StructLike> writer;
    private final InternalReader<StructLike> reader;
    private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    private final BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(encoded, null);
    private @Nullable BinaryDecoder decoder;
    private List<Entry> entries = new ArrayList<>();
    private long bytes;

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Entry(long day, byte[] key, byte[] row) {}

    SortBuffer(Schema schema) {
        var avro = AvroSchemaUtil.convert(schema, "row");
        this.schema = schema;
        this.writer = InternalWriter.create(avro);
        this.reader = InternalReader.create(schema);
        reader.setSchema(avro);
    }

    Schema schema() {
        return schema;
    }

    void add(long day, byte[] key, StructLike row) throws IOException {
        encoded.reset();
        writer.write(row, encoder);
        encoder.flush();
        entries.add(new Entry(day, key, encoded.toByteArray()));
        bytes += ENTRY_BYTES + key.length + encoded.size();
    }

    boolean isFull() {
        return bytes >= MAX_BYTES;
    }

    /** Gives all rows away. Equal ones keep their order. */
    List<Entry> drain(Comparator<Entry> order) {
        List<Entry> sorted = entries;
        entries = new ArrayList<>();
        bytes = 0;
        sorted.sort(order);
        return sorted;
    }

    StructLike rowOf(Entry entry) throws IOException {
        decoder = DecoderFactory.get().binaryDecoder(entry.row(), decoder);
        return reader.read(null, decoder);
    }
}
