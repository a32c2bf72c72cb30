package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Found;
import io.barnabas.net.feature.table.shared.ConverterMessages.Search;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.json.TypedJson;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.tables.rules.ColumnTypes;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.ErasedRecords.Entry;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.LogRecord;
import io.barnabas.tables.rules.RowKey;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the records of a key in the uploaded log and in all tables of a topic. The key is stored nowhere. */
final class KeySearch {
    /** Longer than the usual interval of uploads. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration UPLOAD_PAUSE = Duration.ofMillis(500);
    private static final int FENCE_ATTEMPTS = 5;

    private final ConversionContext context;
    private final Search search;
    private final RecordKeys keys;
    private final ByteBuffer bytes;
    private final Set<ByteBuffer> identities = new HashSet<>();
    private final Set<Entry> found = new TreeSet<>(ErasedRecords.ORDER);

    /** The names of the fields of the first key that may be another version of the wanted one. */
    private List<String> similarFields = List.of();

    private @Nullable TypedValue fields;
    private ErasedRecords earlier = ErasedRecords.NONE;

    /** The first offset of each partition that the remote storage has. */
    private final Map<Integer, Long> starts = new HashMap<>();

    KeySearch(ConversionContext context, Search search) {
        this.context = context;
        this.search = search;
        this.keys = new RecordKeys(new Schemas(context));
        this.bytes = ByteBuffer.wrap(search.key());
    }

    Found run() throws IOException {
        findIdentities();
        earlier = context.erased();
        for (Map.Entry<Integer, Long> end : search.ends().entrySet()) {
            if (end.getValue() > 0 && !context.order().topic().source().isEmpty()) {
                searchLog(end.getKey(), end.getValue());
            }
        }
        long inLog = found.size();
        int number = 0;
        for (TableVersion table : Erasure.openAll(context)) {
            searchTable(search.isDryRun() ? table : fenced(table));
            number = Math.max(number, table.state().forgotten().nextErasure());
        }
        Optional<ObjectStore.Versioned> stored = context.stores().log().get(ConverterMessages.ERASED + context.topic());
        ErasedRecords before = context.erasedIn(stored);
        byte[] after = ErasedRecords.encode(
                Math.max(number, before.number()) + 1, Stream.concat(kept(before), found.stream()));
        return new Found(
                found.size(),
                inLog,
                similarFields,
                after,
                stored.map(ObjectStore.Versioned::version).orElse(null));
    }

    /** The user's text may be the bytes of the key, its decoded value as JSON, or a decoded string without quotes. */
    private void findIdentities() throws IOException {
        LogRecord record = new LogRecord(0, -1, bytes, null, List.of(), 0, null);
        identities.add(ByteBuffer.wrap(RowKey.ofBytes(bytes)));
        identities.add(ByteBuffer.wrap(keys.of(record, bytes, true).identity()));
        identities.add(
                ByteBuffer.wrap(RowKey.ofValue(Scalar.STRING, StandardCharsets.UTF_8.decode(bytes.duplicate()))));
        try {
            TypedValue json = TypedJson.decode(bytes, Typing.KEY);
            if (json.isComplete()) {
                fields = json;
                identities.add(ByteBuffer.wrap(RowKey.ofValue(json.type(), json.value())));
            }
        } catch (SchemaException _) {
            // Most keys are not JSON.
        }
    }

    private boolean matches(LogRecord record, BooleanSupplier isErased) throws IOException {
        if (!(record.key() instanceof ByteBuffer raw)) {
            return false;
        }
        RecordKeys.Key key = keys.of(record, raw, true);
        boolean matches = raw.equals(bytes) || identities.contains(ByteBuffer.wrap(key.identity()));
        if (!matches
                && similarFields.isEmpty()
                && fields != null
                && key.shown() instanceof TypedValue other
                && RowKey.differOnlyInAddedFields(fields, other)
                && !isErased.getAsBoolean()) {
            similarFields = RowKey.namesOf(other.type());
        }
        return matches;
    }

    private void add(Entry entry) {
        if (found.add(entry) && found.size() > ErasedRecords.MAX_RECORDS) {
            throw new UncheckedIOException(tooMany());
        }
    }

    private IOException tooMany() {
        return new IOException("a topic can have " + ErasedRecords.MAX_RECORDS
                + " erased records that its log or its backup still has");
    }

    private void searchLog(int partition, long end) throws IOException {
        StoredPartition stored = context.partition(partition);
        if (!Waits.IO.until(
                UPLOAD_TIMEOUT,
                UPLOAD_PAUSE,
                () -> stored.manifestWithoutSegments()
                        .filter(head -> head.endOffset() >= end)
                        .isPresent())) {
            throw new IOException("partition " + partition + " is not uploaded up to offset " + end + " after "
                    + Words.duration(UPLOAD_TIMEOUT) + "; its uploads may be behind, or a transaction may be open");
        }
        // A table that is behind also converts expired records.
        Manifest manifest = new UploadedLog(stored).manifest();
        long start = manifest.segments().isEmpty()
                ? manifest.startOffset()
                : Math.min(
                        manifest.startOffset(), manifest.segments().getFirst().fromOffset());
        starts.put(partition, start);
        String source = context.order().topic().source();
        UploadedLog.readAll(stored, Cursor.at(start), end, record -> {
            if (matches(record, () -> earlier.has(source, partition, record))) {
                add(Entry.of(source, partition, record));
            }
        });
    }

    /** Publishes a version, so that no round can add a record that the log had lost before this search. */
    private TableVersion fenced(TableVersion opened) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                TableVersion table = TableVersion.read(
                        context,
                        context.tables()
                                .build(context.topic(), opened.build().number())
                                .orElse(opened.build()));
                table.publish(table.state());
                return table;
            } catch (IOException e) {
                if (attempt == FENCE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void searchTable(TableVersion table) throws IOException {
        // The rows of another log, or of records that a recovery has lost, are older than this search at any offset.
        boolean followsLog = table.agreesWithLog();
        boolean keepsLatest = table.state().keepsLatest();
        Schema schema = keepsLatest ? ColumnTypes.schemaOf(KafkaColumn.only(true)) : KafkaColumn.OWN_FIELDS;
        TableFiles files = context.filesOf(table);
        for (DataFile file : files.data()) {
            files.read(file, schema, (row, _, _) -> {
                long offset = KafkaColumn.offset(row);
                if (followsLog && offset >= search.ends().getOrDefault(KafkaColumn.partition(row), 0L)) {
                    return;
                }
                if ((keepsLatest && identities.contains(ByteBuffer.wrap(RowKey.identityOf(KafkaColumn.sortKey(row)))))
                        || matches(
                                new LogRecord(
                                        offset, -1, KafkaColumn.key(row), null, KafkaColumn.headers(row), 0, null),
                                () -> earlier.has(table.state().source(), row))) {
                    add(Entry.of(table.state().source(), row));
                }
            });
        }
    }

    /** Returns the earlier entries. Without room for all, it leaves out those that no table and no log has any more. */
    private Stream<Entry> kept(ErasedRecords before) throws IOException {
        if (before.entries().count() + found.size() <= ErasedRecords.MAX_RECORDS) {
            return before.entries();
        }
        List<Entry> needed = before.entries()
                .filter(entry -> entry.offset() >= starts.getOrDefault(entry.partition(), 0L))
                .toList();
        if (needed.size() + found.size() > ErasedRecords.MAX_RECORDS
                || Erasure.openAll(context).stream()
                        .anyMatch(table -> table.state().forgotten().erasure() < before.number())) {
            throw tooMany();
        }
        return needed.stream();
    }
}
