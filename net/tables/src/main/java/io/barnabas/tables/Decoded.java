package io.barnabas.tables;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.schema.format.Candidates;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.json.TypedJson;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.tables.Schemas.Found;
import io.barnabas.tables.Schemas.Parsed;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.LogRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of decoding a key or a value. Not even a fault in a library may stop a table, so a failure is a result too.
 *
 * @param value null if the bytes are not decoded
 * @param error why they are not, or why the value may be wrong; null for bytes that have no known format
 * @param notice what {@code status} reports for the error; null if the bytes are neither JSON nor of a known schema
 */
record Decoded(
        @Nullable TypedValue value,
        Columns.Version schema,
        @Nullable String error,
        @Nullable Notice notice) {
    /** Decoded, a value takes many times its size. */
    static final int MAX_BYTES = 4 << 20;

    private static final Columns.Version NO_SCHEMA = new Columns.Version(null, 0);
    static final Decoded RAW = new Decoded(null, NO_SCHEMA, null, null);

    private interface Decoding {
        TypedValue run() throws SchemaException;
    }

    static Decoded failed(String error, @Nullable Notice notice) {
        return new Decoded(null, NO_SCHEMA, error, notice);
    }

    static Decoded with(Found found, ByteBuffer payload, Typing typing) {
        Candidates.Choice<Parsed> choice;
        try {
            // A value that is too large gets its error with any schema.
            choice = payload.remaining() > MAX_BYTES
                    ? new Candidates.Choice<>(found.only(), Optional.empty())
                    : found.schemas().choose(payload, Parsed::schema);
        } catch (RuntimeException | StackOverflowError e) {
            return failed(e.toString(), Notice.OMITTED_VALUES);
        }
        return choice.schema()
                .map(one -> of(one.version(), payload, () -> one.schema().decodeTyped(payload, typing)))
                .orElseGet(() -> failed(
                        choice.ambiguity().orElse(found.absence()),
                        choice.ambiguity().isPresent() ? Notice.OMITTED_VALUES : null));
    }

    /** Decodes bytes without a schema id, if they look like JSON. */
    static Decoded ofJson(LogRecord record, ByteBuffer bytes, Typing typing) {
        // Kafka Connect's schemas have no versions, so the newest record has the newest.
        Columns.Version schema =
                typing.readsConnect() ? new Columns.Version(null, Math.max(1, record.timestampMs())) : NO_SCHEMA;
        return looksLikeJson(bytes) ? of(schema, bytes, () -> TypedJson.decode(bytes, typing)) : RAW;
    }

    /** Whether a value begins with an object or an array of them, after a byte-order mark and white space. */
    private static boolean looksLikeJson(ByteBuffer value) {
        int at = value.remaining() > 3 && value.getInt(0) >>> 8 == 0xEFBBBF ? 3 : 0;
        while (at < value.limit() && Character.isWhitespace(value.get(at))) {
            at++;
        }
        int last = value.limit() - 1;
        while (last > at && Character.isWhitespace(value.get(last))) {
            last--;
        }
        // Lines of logs begin with a bracket too.
        return at < value.limit() && (value.get(at) == '{' || (value.get(at) == '[' && value.get(last) == ']'));
    }

    private static Decoded of(Columns.Version schema, ByteBuffer payload, Decoding decoding) {
        if (payload.remaining() > MAX_BYTES) {
            return new Decoded(
                    null, schema, "values of more than " + MAX_BYTES + " bytes are not decoded", Notice.OMITTED_VALUES);
        }
        try {
            return new Decoded(decoding.run(), schema, null, null);
        } catch (SchemaException e) {
            return new Decoded(null, schema, Causes.message(e), schema.id() == null ? null : Notice.OMITTED_VALUES);
        } catch (RuntimeException | StackOverflowError e) {
            return new Decoded(null, schema, e.toString(), Notice.OMITTED_VALUES);
        }
    }
}
