package io.barnabas.net.schema.format.typed;

import org.jspecify.annotations.Nullable;

/**
 * A decoded payload.
 *
 * @param value an object of the class that its {@link DataType} names
 * @param isComplete false if the payload has more than the value, such as unknown fields or nanoseconds
 * @param omission why a field is null although the payload has a valid value for it; null if there is no such field
 */
public record TypedValue(
        DataType type,
        @Nullable Object value,
        boolean isComplete,
        @Nullable String omission) {
    public TypedValue(DataType type, @Nullable Object value, boolean isComplete) {
        this(type, value, isComplete, null);
    }
}
