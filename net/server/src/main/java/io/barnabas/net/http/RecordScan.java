package io.barnabas.net.http;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.client.BytesText;
import io.barnabas.net.client.HeadersJson;
import io.barnabas.net.client.JsonField;
import io.barnabas.net.client.RecordSearch;
import io.barnabas.net.client.RecordSearch.Found;
import io.barnabas.net.schema.format.DecodedRecord;
import io.barnabas.net.schema.format.RecordDecoder;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.text.FieldPath;
import io.barnabas.net.topic.PartitionReader;
import io.barnabas.net.topic.PartitionReader.Batches;
import io.barnabas.net.topic.PartitionReader.Bounds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the records of one partition, and picks those that match a search. */
final class RecordScan implements RecordSearch.Partition<Map<String, Object>> {

    private static final int CHUNK = 1 << 20;
    private static final int KEPT_KEY = 1 << 10;
    private static final int KEPT_VALUE = 32 << 10;
    private static final int MOST_HEADERS = 50;
    private static final int ALL = Integer.MAX_VALUE;
    private final PartitionReader reader;
    private final Bounds range;
    private final DecompressionBudget unpacking;
    private final Wanted wanted;
    private final String topic;
    private final RecordDecoder decoder;
    private final Finder key;
    private final Finder value;
    private final Finder headerName;
    private final Finder headerValue;
    private long scanned;
    /** The offset of the last record that was passed on. */
    private long given;

    /**
     * The records that a search looks for.
     *
     * @param text a text in key, value or headers
     * @param field a JSON field in the value
     * @param columns the JSON fields of the value that are returned separately
     * @param whole whether long values are returned to their ends
     */
    record Wanted(String text, Optional<JsonField> field, List<FieldPath> columns, boolean whole) {}

    /** @param range the offsets to read */
    RecordScan(
            PartitionReader reader,
            Bounds range,
            DecompressionBudget unpacking,
            Wanted wanted,
            String topic,
            RecordDecoder decoder) {
        this.reader = reader;
        this.range = range;
        this.unpacking = unpacking;
        this.wanted = wanted;
        this.topic = topic;
        this.decoder = decoder;
        // The header with the id of a schema comes after key and value, so these are kept in any case.
        this.key = new Finder(wanted.text(), wanted.whole() ? ALL : RecordDecoder.MAX_BYTES);
        this.value =
                new Finder(wanted.text(), wanted.whole() || wanted.field().isPresent() ? ALL : RecordDecoder.MAX_BYTES);
        this.headerName = new Finder(wanted.text(), ALL);
        this.headerValue = new Finder(wanted.text(), wanted.whole() ? ALL : KEPT_KEY);
    }

    @Override
    public long start() {
        return range.start();
    }

    @Override
    public long end() {
        return range.end();
    }

    int partition() {
        return reader.partition();
    }

    /** The number of records that were examined. */
    long scanned() {
        return scanned;
    }

    @Override
    public long read(long from, long below, Predicate<Found<Map<String, Object>>> take) throws IOException {
        try {
            return readChunk(from, below, take);
        } finally {
            // A search has a scan for each partition.
            key.release();
            value.release();
        }
    }

    private long readChunk(long from, long below, Predicate<Found<Map<String, Object>>> take) throws IOException {
        Batches batches = reader.read(from, CHUNK);
        ByteBuffer bytes = batches.bytes();
        Map<Long, Long> open = new HashMap<>();
        batches.aborted().forEach(one -> open.merge(one.producerId(), one.firstOffset(), Math::min));
        long next = batches.from();
        while (bytes.remaining() >= BatchHeader.SIZE && next < below) {
            BatchHeader batch = BatchHeader.parse(bytes, bytes.position());
            ByteBuffer one = bytes.slice(bytes.position(), batch.sizeInBytes());
            bytes.position(bytes.position() + batch.sizeInBytes());
            if (batch.isControl()) {
                // The marker ends the producer's transaction: later batches belong to another one.
                open.remove(batch.producerId());
            } else if (!batch.isTransactional()
                    || open.getOrDefault(batch.producerId(), Long.MAX_VALUE) > batch.baseOffset()) {
                if (!read(one, batch, from, below, take)) {
                    return given + 1;
                }
            }
            next = batch.baseOffset() + batch.lastOffsetDelta() + 1;
        }
        return next;
    }

    /** Reads a batch; one that cannot be read is passed on as an error. Returns false when {@code take} refuses more. */
    private boolean read(
            ByteBuffer bytes, BatchHeader batch, long from, long below, Predicate<Found<Map<String, Object>>> take)
            throws IOException {
        try {
            return unpacking.read(bytes, batch, records -> {
                while (records.next()) {
                    if (records.offset() >= from && records.offset() < below && !pick(records, take)) {
                        return false;
                    }
                }
                return true;
            });
        } catch (UnreadableRecordsException e) {
            given = batch.baseOffset() + batch.lastOffsetDelta();
            return take.test(new Found<>(
                    partition(),
                    batch.baseOffset(),
                    batch.maxTimestamp(),
                    0,
                    Map.of("partition", partition(), "offset", batch.baseOffset(), "error", e.getMessage())));
        }
    }

    private boolean pick(RecordStream record, Predicate<Found<Map<String, Object>>> take)
            throws UnreadableRecordsException {
        scanned++;
        key.begin();
        value.begin();
        boolean hasKey = record.key(key) >= 0;
        boolean hasValue = record.value(value) >= 0;
        boolean found = key.found() || value.found();
        boolean cut = !wanted.whole() && (key.length() > KEPT_KEY || value.length() > KEPT_VALUE);
        long size = Math.min(value.length(), wanted.whole() ? ALL : KEPT_VALUE) + key.length();
        HeadersJson headers = new HeadersJson();
        Map<String, byte[]> ids = new HashMap<>();
        int count = record.headers();
        for (int i = 0; i < count && (wanted.whole() || i < MOST_HEADERS); i++) {
            headerName.begin();
            headerValue.begin();
            record.headerKey(headerName);
            boolean isNull = record.headerValue(headerValue) < 0;
            String name = BytesText.of(headerName.first(ALL));
            String text = isNull ? null : BytesText.ofHeader(headerValue.first(ALL));
            headers.add(name, text);
            if (name.equals(SchemaId.KEY_HEADER) || name.equals(SchemaId.VALUE_HEADER)) {
                ids.compute(name, (same, earlier) -> text == null ? null : BytesText.bytes(text));
            }
            found |= headerName.found() || headerValue.found();
            cut |= headerValue.isCut();
            size += headerName.length() + headerValue.length();
        }
        cut |= !wanted.whole() && count > MOST_HEADERS;
        DecodedRecord decoded =
                decoder.decode(topic, hasKey ? key.whole() : null, hasValue ? value.whole() : null, ids::get);
        if (!(found || decoded.contains(wanted.text()))
                || !wanted.field()
                        .map(field -> hasValue && field.test(json(decoded)))
                        .orElse(true)) {
            return true;
        }
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("partition", partition());
        shown.put("offset", record.offset());
        shown.put("timestamp", record.timestamp());
        shown.put("key", hasKey ? BytesText.ofKey(key.first(wanted.whole() ? ALL : KEPT_KEY)) : null);
        shown.put("value", hasValue ? BytesText.of(value.first(wanted.whole() ? ALL : KEPT_VALUE)) : null);
        shown.put("headers", headers.values());
        if (cut) {
            shown.put("cut", true);
        }
        size += ReadableSchemas.show(decoded, wanted.whole() ? ALL : KEPT_VALUE, shown);
        if (!wanted.whole()) {
            decoded.key().flatMap(decoder::validationError).ifPresent(error -> shown.put("keyError", error));
            decoded.value().flatMap(decoder::validationError).ifPresent(error -> shown.put("valueError", error));
        }
        if (hasValue && !wanted.columns().isEmpty()) {
            Map<String, String> columns = columns(json(decoded));
            shown.put("columns", columns);
            size += columns.values().stream().mapToLong(String::length).sum();
        }
        given = record.offset();
        return take.test(new Found<>(partition(), record.offset(), record.timestamp(), size, shown));
    }

    private String json(DecodedRecord decoded) {
        return decoded.value().map(DecodedRecord.Part::json).orElseGet(() -> BytesText.of(value.first(ALL)));
    }

    /** Returns the wanted fields as they are written, by their paths; of a long one only its beginning. */
    private Map<String, String> columns(String json) {
        Map<String, String> columns = new LinkedHashMap<>();
        for (FieldPath path : wanted.columns()) {
            path.all(json).stream()
                    .findFirst()
                    .map(FieldPath.Value::text)
                    .ifPresent(text -> columns.put(
                            path.path(), text.length() > KEPT_KEY ? text.substring(0, KEPT_KEY) + "..." : text));
        }
        return columns;
    }
}
