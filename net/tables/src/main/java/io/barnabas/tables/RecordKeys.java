package io.barnabas.tables;

import com.google.protobuf.ByteString;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.LogRecord;
import io.barnabas.tables.rules.RowKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the keys of records. */
record RecordKeys(Schemas schemas) {

    /**
     * A key.
     *
     * @param identity the result of {@link RowKey}
     * @param form the same for all keys that can have one identity
     * @param shown the content of the column {@code _key}; null for binary keys
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Key(byte[] identity, int form, @Nullable TypedValue shown, Columns.Version schema) {}

    /**
     * Decodes a key. Many binary keys begin like a schema id, so only the schemas of the topic's own subject give one an identity.
     *
     * @param takesAnySchema whether the others count too, as in a search
     * @throws IOException if the record has to wait for the registry
     */
    Key of(LogRecord record, ByteBuffer key, boolean takesAnySchema) throws IOException {
        ByteBuffer bytes = key.slice();
        Optional<SchemaId.Framed> framed = SchemaId.frame(record.header(SchemaId.KEY_HEADER), bytes)
                .filter(found -> !(found.id() instanceof SchemaId.Numeric(int id)) || id > 0);
        Decoded decoded = Decoded.RAW;
        if (framed.isEmpty()) {
            decoded = Decoded.ofJson(record, bytes, Typing.KEY);
        } else if (schemas.withId(record, true, framed.get().id()) instanceof Schemas.Found found
                && (found.isOwn() || takesAnySchema)) {
            decoded = Decoded.with(found, framed.get().payload(), Typing.KEY);
        }
        if (decoded.value() instanceof TypedValue value && value.isComplete()) {
            return new Key(
                    RowKey.ofValue(value.type(), value.value()), RowKey.formOf(value.type()), value, decoded.schema());
        }
        return new Key(
                RowKey.ofBytes(bytes), 0, decoded.value() == null ? text(bytes) : decoded.value(), decoded.schema());
    }

    private static @Nullable TypedValue text(ByteBuffer key) {
        ByteString bytes = ByteString.copyFrom(key.duplicate());
        String text = bytes.toStringUtf8();
        return bytes.isValidUtf8() && text.chars().noneMatch(Character::isISOControl)
                ? new TypedValue(Scalar.STRING, text, true)
                : null;
    }
}
