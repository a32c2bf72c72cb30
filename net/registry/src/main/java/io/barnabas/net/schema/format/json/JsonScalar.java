package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import io.barnabas.net.schema.format.typed.ConnectTypes;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.value.JsonText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A type without parts, and the JSON values that it takes. */
record JsonScalar(DataType type, Conversion conversion) {
    static final JsonScalar BOOLEAN =
            new JsonScalar(Scalar.BOOLEAN, (json, _) -> json.isBoolean() ? json.booleanValue() : null);
    static final JsonScalar LONG = new JsonScalar(Scalar.LONG, (json, _) -> isLong(json) ? json.longValue() : null);
    static final JsonScalar WHOLE_NUMBER = new JsonScalar(Scalar.WHOLE_NUMBER, LONG.conversion);
    static final JsonScalar DOUBLE = new JsonScalar(Scalar.DOUBLE, JsonScalar::toDouble);
    static final JsonScalar STRING = new JsonScalar(Scalar.STRING, (json, _) -> json.textValue());
    static final JsonScalar JSON = new JsonScalar(Scalar.JSON, (json, _) -> JsonText.write(json));
    static final JsonScalar BYTES = ofText(Scalar.BYTES, (json, _) -> base64(json));
    static final JsonScalar DATE = ofText(
            Scalar.DATE,
            (json, _) -> Math.toIntExact(LocalDate.parse(json.textValue()).toEpochDay()));
    static final JsonScalar TIMESTAMP = ofText(
            Scalar.TIMESTAMP,
            (json, onInexact) ->
                    ConnectTypes.micros(OffsetDateTime.parse(json.textValue()).toInstant(), onInexact));

    /** Kafka Connect writes {@code NaN} and the infinities as text. */
    static final JsonScalar DOUBLE_OR_NAN = new JsonScalar(
            Scalar.DOUBLE,
            (json, onInexact) -> json.isTextual() ? Double.valueOf(json.textValue()) : toDouble(json, onInexact));

    /** A program that prints a double needs at most these digits. */
    private static final int DOUBLE_DIGITS = 17;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,100}(\\.\\d{1,100})?");

    /** Converts a value that is not null. For one that does not fit, it returns null or throws a {@link RuntimeException}. */
    interface Conversion {
        @Nullable
        Object convert(JsonNode json, Runnable onInexact);
    }

    boolean takes(JsonNode json) {
        try {
            return conversion.convert(json, () -> {}) != null;
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException | ClassCastException _) {
            return false;
        }
    }

    /** Returns a type of {@code table.columns}. Numbers may be in quotes, and a string takes the text of any scalar. */
    static JsonScalar ofSetting(DataType type) {
        JsonScalar strict = switch (type) {
            case DataType.Decimal decimal ->
                new JsonScalar(
                        type,
                        (json, _) -> json.isNumber()
                                ? decimal.exactly(json.decimalValue()).orElse(null)
                                : null);
            case Scalar.BOOLEAN -> BOOLEAN;
            case Scalar.LONG -> LONG;
            case Scalar.DOUBLE -> DOUBLE;
            case Scalar.DATE -> DATE;
            case Scalar.TIMESTAMP -> TIMESTAMP;
            case Scalar.STRING -> new JsonScalar(type, (json, _) -> json.isValueNode() ? json.asText() : null);
            default -> JSON;
        };
        return type == Scalar.STRING || type == Scalar.JSON
                ? strict
                : new JsonScalar(type, (json, onInexact) -> strict.conversion.convert(unquoted(json), onInexact));
    }

    private static JsonNode unquoted(JsonNode json) {
        return json.isTextual() && NUMBER.matcher(json.textValue()).matches()
                ? DecimalNode.valueOf(new BigDecimal(json.textValue()))
                : json;
    }

    /** Returns the logical type of Kafka Connect or Debezium that has a name. */
    static Optional<JsonScalar> ofConnect(String name, JsonNode parameters) {
        if (name.equals(ConnectTypes.DECIMAL)) {
            int scale = parameters.path("scale").asInt();
            Function<JsonNode, BigDecimal> number =
                    json -> json.isNumber() ? json.decimalValue() : ConnectTypes.decimal(base64(json), scale);
            int precision = parameters.path("connect.decimal.precision").asInt(DataType.Decimal.MAX_PRECISION);
            return Optional.of(DataType.Decimal.of(precision, scale)
                    .map(type -> new JsonScalar(
                            type, (json, _) -> type.exactly(number.apply(json)).orElse(null)))
                    .orElseGet(() -> new JsonScalar(
                            Scalar.STRING, (json, _) -> number.apply(json).toPlainString())));
        }
        return ConnectTypes.named(name)
                .map(logical -> new JsonScalar(
                        logical.type(),
                        (json, onInexact) -> logical.conversion().convert(stored(json), onInexact)));
    }

    /** The only logical type that is a struct is a decimal with its scale. */
    private static Object stored(JsonNode json) {
        if (json.isObject()) {
            return new Object[] {json.path("scale").asInt(), base64(json.path("value"))};
        }
        return isLong(json) ? json.numberValue() : json.asText();
    }

    private static JsonScalar ofText(DataType type, Conversion conversion) {
        return new JsonScalar(type, (json, onInexact) -> json.isTextual() ? conversion.convert(json, onInexact) : null);
    }

    private static ByteBuffer base64(JsonNode text) {
        if (!text.isTextual()) {
            throw new IllegalArgumentException("bytes are written as text");
        }
        return ByteBuffer.wrap(Base64.getDecoder().decode(text.textValue()));
    }

    static boolean isLong(JsonNode json) {
        return json.canConvertToExactIntegral() && json.canConvertToLong();
    }

    private static @Nullable Object toDouble(JsonNode number, Runnable onInexact) {
        if (!number.isNumber()) {
            return null;
        }
        double value = number.doubleValue();
        BigDecimal exact = number.decimalValue();
        // Fifteen digits always survive, unless the number is out of range.
        if (exact.precision() > 15 || !Double.isFinite(value) || Math.abs(value) < Double.MIN_NORMAL) {
            // Every digit of a whole number counts, since it may be an id.
            int digits = number.isIntegralNumber() ? 0 : Math.min(exact.precision(), DOUBLE_DIGITS);
            if (!Double.isFinite(value)
                    || new BigDecimal(value).round(new MathContext(digits)).compareTo(exact) != 0) {
                onInexact.run();
            }
        }
        return value;
    }
}
