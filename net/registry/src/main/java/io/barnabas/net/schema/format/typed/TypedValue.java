package io.barnabas.net.schema.format.typed;

import org.jspecify.annotations.Nullable;

/**
 * A decoded payload.
 *
 * @param value an object of the class that its {@link DataType} names
 * @param isComplete false if the payload has more than the value, such as unknown fields or nanoseconds
 */
public record TypedValue(DataType type, @Nullable Object value, boolean isComplete) {}
