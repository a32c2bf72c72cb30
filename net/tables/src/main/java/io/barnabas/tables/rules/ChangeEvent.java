package io.barnabas.tables.rules;

import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.TypedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The meaning of a value in mode latest. Debezium wraps each row in an envelope that says what has happened to it. */
public sealed interface ChangeEvent {
    /** PostgreSQL leaves a large value out of an update that has not changed it, and Debezium writes this instead. */
    String PLACEHOLDER = "__debezium_unavailable_value";

    /** @param isPartial whether a field has the {@link #PLACEHOLDER} */
    record Upsert(TypedValue row, boolean isPartial) implements ChangeEvent {}

    record Delete() implements ChangeEvent {}

    /** All rows of the source are deleted. The event does not say which records of the other partitions came before it. */
    record Truncate() implements ChangeEvent {}

    static ChangeEvent of(TypedValue value) {
        if (!(value.type() instanceof DataType.Struct struct) || !(value.value() instanceof Object[] fields)) {
            return value.value() == null ? new Delete() : new Upsert(value, false);
        }
        int op = struct.indexOf("op");
        int after = op < 0 || struct.indexOf("source") < 0 ? -1 : struct.indexOf("after");
        boolean isEnvelope = after >= 0
                || (op >= 0
                        && struct.indexOf("source") >= 0
                        && struct.indexOf("ts_ms") >= 0
                        && struct.indexOf("before") >= 0);
        return switch (isEnvelope ? String.valueOf(fields[op]) : "") {
            case "d" -> new Delete();
            case "t" -> new Truncate();
            case "c", "r", "u" ->
                upsert(
                        after < 0 || fields[after] == null
                                ? new TypedValue(struct, null, false, "the change event has no row")
                                : new TypedValue(
                                        struct.fields().get(after).type(),
                                        fields[after],
                                        value.isComplete(),
                                        value.omission()));
            default -> upsert(value);
        };
    }

    private static Upsert upsert(TypedValue row) {
        return new Upsert(
                row,
                row.value() instanceof Object[] fields && Arrays.stream(fields).anyMatch(ChangeEvent::isPlaceholder));
    }

    private static boolean isPlaceholder(@Nullable Object value) {
        return switch (value) {
            case CharSequence text -> text.length() == PLACEHOLDER.length() && PLACEHOLDER.equals(text.toString());
            case ByteBuffer bytes ->
                bytes.remaining() == PLACEHOLDER.length()
                        && bytes.equals(StandardCharsets.US_ASCII.encode(PLACEHOLDER));
            // An array of numbers has the bytes of the text.
            case List<?> items
            when items.size() == PLACEHOLDER.length() ->
                IntStream.range(0, items.size())
                        .allMatch(
                                i -> items.get(i) instanceof Number code && code.longValue() == PLACEHOLDER.charAt(i));
            case List<?> items -> items.size() == 1 && isPlaceholder(items.getFirst());
            case null, default -> false;
        };
    }
}
