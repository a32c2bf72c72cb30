package io.barnabas.net.schema.format.typed;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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

        /** Returns the type, unless no column can have it. */
        public static Optional<Decimal> of(int precision, int scale) {
            return precision > 0 && precision <= MAX_PRECISION && scale >= 0 && scale <= precision
                    ? Optional.of(new Decimal(precision, scale))
                    : Optional.empty();
        }

        /** Returns a number as a value of this type; empty if that would lose digits. */
        public Optional<BigDecimal> exactly(BigDecimal number) {
            BigDecimal plain = number.stripTrailingZeros();
            boolean fits = plain.signum() == 0
                    || (plain.scale() <= scale && (long) plain.precision() - plain.scale() <= precision - scale);
            return fits ? Optional.of(plain.setScale(scale)) : Optional.empty();
        }
    }

    /**
     * An {@code Object[]} with an element for each field.
     *
     * @param name that of the record or message, which all its versions have; empty if it has none
     */
    record Struct(String name, List<Field> fields) implements DataType {
        /** The name of every Avro union, which has a field for each branch. */
        public static final String UNION = "|";

        /** Returns the position of a field; -1 if there is none. */
        public int indexOf(String field) {
            return IntStream.range(0, fields.size())
                    .filter(i -> fields.get(i).name().equals(field))
                    .findFirst()
                    .orElse(-1);
        }
    }

    /**
     * A field of a struct.
     *
     * @param id identifies it in other versions of the struct: Protobuf's number, the full name of a branch, or else its name
     * @param aliases its ids in earlier versions
     */
    record Field(String name, String id, List<String> aliases, Origin origin, DataType type) {
        public Field(String name, Origin origin, DataType type) {
            this(name, name, List.of(), origin, type);
        }
    }

    /** What has decided the type of a field. */
    enum Origin {
        VALUE,
        SCHEMA,
        SETTING
    }

    /** A {@code List}. */
    record ListOf(DataType element) implements DataType {}

    /** A {@code Map} without null keys. */
    record MapOf(DataType key, DataType value) implements DataType {}
}
