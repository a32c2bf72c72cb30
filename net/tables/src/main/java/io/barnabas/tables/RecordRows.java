package io.barnabas.tables;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.JsonTypes;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.tables.rules.ChangeEvent;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.KafkaColumn.Value;
import io.barnabas.tables.rules.LogRecord;
import io.barnabas.tables.rules.RowKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** Turns the records of one order into rows. A value that cannot be decoded becomes a row with its bytes and the reason. */
final class RecordRows {
    private static final int MAX_ERROR = 500;
    private static final int MAX_KEY_FORMS = 16;

    private final Columns columns;
    private final RecordValues values;
    private final RecordKeys keys;
    private final boolean keepsLatest;
    private final List<Integer> keyForms;
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);

    RecordRows(ConversionContext context, TableState table) {
        Schemas schemas = new Schemas(context);
        this.keepsLatest = table.keepsLatest();
        this.columns = new Columns(table.columns());
        this.values = new RecordValues(
                schemas,
                new Typing(
                        keepsLatest, false, JsonTypes.parse(context.settings().columns())),
                !context.settings().valueSubject().isEmpty());
        this.keys = new RecordKeys(schemas);
        this.keyForms = new ArrayList<>(table.remarks().keyForms());
    }

    Columns columns() {
        return columns;
    }

    RecordKeys keys() {
        return keys;
    }

    /** Adds what the records so far have shown. */
    TableState.Remarks addTo(TableState.Remarks remarks, long nowMs) {
        return new TableState.Remarks(remarks.noticedMs(), List.copyOf(keyForms))
                .with(notices, nowMs)
                .with(columns.notices(), nowMs);
    }

    /**
     * Returns the row of a record. In mode latest that may be a {@linkplain KafkaColumn#tombstone tombstone}, or null.
     *
     * @throws IOException if the record has to wait for the registry
     */
    @Nullable
    StructLike of(int partition, LogRecord record) throws IOException {
        Decoded decoded = record.omission() != null
                ? Decoded.failed(record.omission(), Notice.OMITTED_VALUES)
                : record.value() instanceof ByteBuffer bytes ? values.decode(record, bytes.slice()) : Decoded.RAW;
        return keepsLatest
                ? change(partition, record, decoded)
                : KafkaColumn.row(partition, record, null, mapped(decoded));
    }

    private @Nullable StructLike change(int partition, LogRecord record, Decoded decoded) throws IOException {
        ChangeEvent event = decoded.value() instanceof TypedValue value ? ChangeEvent.of(value) : null;
        if (event instanceof ChangeEvent.Truncate || !(record.key() instanceof ByteBuffer bytes)) {
            boolean hasChangedKeys = event instanceof ChangeEvent.Truncate || record.omission() != null;
            notices.add(hasChangedKeys ? Notice.UNREAD_CHANGES : Notice.RECORDS_WITHOUT_KEY);
            return null;
        }
        RecordKeys.Key key = keys.of(record, bytes, false);
        noteForm(key.form());
        boolean isTombstone = record.value() == null || event instanceof ChangeEvent.Delete;
        byte[] sortKey = RowKey.sortKey(key.identity(), bytes, isTombstone, partition, KafkaColumn.timestampMs(record));
        if (isTombstone) {
            return KafkaColumn.tombstone(partition, record, sortKey);
        }
        Decoded row = decoded;
        if (event instanceof ChangeEvent.Upsert(TypedValue value, boolean isPartial)) {
            row = isPartial
                    ? new Decoded(
                            value,
                            decoded.schema(),
                            "a column has " + ChangeEvent.PLACEHOLDER + " instead of its value",
                            Notice.UNAVAILABLE_VALUES)
                    : new Decoded(value, decoded.schema(), decoded.error(), decoded.notice());
        }
        return KafkaColumn.row(partition, record, new KafkaColumn.Key(mapped(key), sortKey), mapped(row));
    }

    private void noteForm(int form) {
        if (!keyForms.contains(form)) {
            if (!keyForms.isEmpty()) {
                notices.add(Notice.KEY_FORMS);
            }
            keyForms.addFirst(form);
            keyForms.subList(Math.min(keyForms.size(), MAX_KEY_FORMS), keyForms.size())
                    .clear();
        }
    }

    private @Nullable StructLike mapped(RecordKeys.Key key) {
        try {
            return key.shown() instanceof TypedValue(DataType type, Object value, var _, var _) && value != null
                    ? columns.mapKey(type, value, key.schema())
                    : null;
        } catch (Columns.TooLargeException _) {
            notices.add(Notice.FIELDS_WITHOUT_COLUMNS);
            return null;
        }
    }

    private Value mapped(Decoded decoded) {
        TypedValue typed = decoded.value();
        String error = decoded.error();
        Notice notice = decoded.notice();
        StructLike fields = null;
        if (typed != null && typed.omission() != null && error == null) {
            error = typed.omission();
            notice = Notice.OMITTED_VALUES;
        }
        try {
            if (typed != null && typed.value() instanceof Object value) {
                fields = columns.map(typed.type(), value, decoded.schema());
            }
        } catch (Columns.TooLargeException e) {
            error = Causes.message(e);
            notice = Notice.OMITTED_VALUES;
        }
        if (notice != null) {
            notices.add(notice);
        } else if (error != null && columns.all().children().size() > 1) {
            // Without columns, these are rather binary values that begin like JSON or like a schema id.
            notices.add(Notice.OMITTED_VALUES);
        }
        boolean keepsRaw = typed == null || !typed.isComplete() || error != null;
        return new Value(
                fields, decoded.schema().id(), keepsRaw, error == null ? null : Words.shortened(error, MAX_ERROR));
    }
}
