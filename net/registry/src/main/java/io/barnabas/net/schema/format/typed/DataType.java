package io.barnabas.net.schema.format.typed;

import java.util.List;

/** The type of a value, without the differences between the formats. Any value may be null. */
public sealed interface DataType {
    /** Deeper values are JSON text. */
    int MAX_DEPTH = 32;

    /** The most values of one record. As objects they take up to a hundred bytes each. */
    int MAX_VALUES = 500_000;

    /** A type without parts, and the class of its values. */
    enum Scalar implements DataType {
        /** The value is always null, so nothing is known of its type. */
        NOTHING,
        BOOLEAN,
        INT,
        LONG,
        /** A {@code Long} from JSON without a schema, which a double holds exactly. The next value may have a fraction. */
        WHOLE_NUMBER,
        FLOAT,
        DOUBLE,
        /** A {@code CharSequence} that UTF-8 can hold. */
        STRING,
        /** The same, with JSON text. */
        JSON,
        /** A {@code ByteBuffer}. */
        BYTES,
        /** An {@code Integer} of days since 1970. */
        DATE,
        /** A {@code Long} of microseconds since 1970. */
        TIMESTAMP,
        /** The same, without a time zone. */
        LOCAL_TIMESTAMP
    }

    /** A {@code BigDecimal} of this scale, and of at most this precision. */
    record Decimal(int precision, int scale) implements DataType {
        public static final int MAX_PRECISION = 38;
    }

    /** An {@code Object[]} with an element for each field. */
    record Struct(List<Field> fields) implements DataType {}

    /** @param keys identify the field in other versions of its schema, the most reliable one first */
    record Field(String name, List<String> keys, DataType type) {
        public Field(String name, DataType type) {
            this(name, List.of(name), type);
        }
    }

    /** A {@code List}. */
    record ListOf(DataType element) implements DataType {}

    /** A {@code Map} without null keys. */
    record MapOf(DataType key, DataType value) implements DataType {}
}
