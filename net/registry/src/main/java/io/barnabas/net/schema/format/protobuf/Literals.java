package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Conversions between the literals of a .proto text and the values that protobuf-java keeps for scalar fields. */
final class Literals {
    /** More than the smallest double takes without an exponent. */
    private static final int MAX_NUMBER_LENGTH = 400;

    private static final Pattern INTEGER = Pattern.compile("-?(0[xX]\\p{XDigit}+|0[0-7]*|[1-9]\\d*)");
    private static final Pattern REAL = Pattern.compile("-?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?[fF]?");

    private Literals() {}

    static String typeName(FieldDescriptorProto.Type type) {
        return type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    }

    /** Returns the value of a literal, or null when it is none of this scalar type. */
    static @Nullable Object parse(FieldDescriptorProto.Type type, String literal) {
        return switch (type) {
            case TYPE_STRING -> literal;
            case TYPE_BYTES -> bytes(literal);
            case TYPE_BOOL ->
                switch (integer(literal).map(BigInteger::toString).orElse(literal)) {
                    case "true", "True", "t", "1" -> true;
                    case "false", "False", "f", "0" -> false;
                    default -> null;
                };
            case TYPE_DOUBLE -> real(literal).orElse(null);
            case TYPE_FLOAT -> real(literal).map(Double::floatValue).orElse(null);
            case TYPE_INT32, TYPE_SINT32, TYPE_SFIXED32 ->
                integer(literal, 32, true).map(BigInteger::intValue).orElse(null);
            case TYPE_UINT32, TYPE_FIXED32 ->
                integer(literal, 32, false).map(BigInteger::intValue).orElse(null);
            case TYPE_INT64, TYPE_SINT64, TYPE_SFIXED64 ->
                integer(literal, 64, true).map(BigInteger::longValue).orElse(null);
            case TYPE_UINT64, TYPE_FIXED64 ->
                integer(literal, 64, false).map(BigInteger::longValue).orElse(null);
            case TYPE_ENUM, TYPE_MESSAGE, TYPE_GROUP -> null;
        };
    }

    /** Returns the one literal of a value: decimal, and without an exponent. */
    static String format(FieldDescriptorProto.Type type, Object value) {
        return switch (type) {
            case TYPE_UINT32, TYPE_FIXED32 -> Integer.toUnsignedString((Integer) value);
            case TYPE_UINT64, TYPE_FIXED64 -> Long.toUnsignedString((Long) value);
            case TYPE_FLOAT, TYPE_DOUBLE -> formatReal((Number) value);
            case TYPE_BYTES -> ((ByteString) value).toString(StandardCharsets.ISO_8859_1);
            default -> value.toString();
        };
    }

    /** Returns the one literal of a number whose type is not known. */
    static String normalizeNumber(String literal) {
        return integer(literal)
                .map(BigInteger::toString)
                .or(() -> real(literal).map(Literals::formatReal))
                .orElse(literal);
    }

    /** {@link Tokens#string} gives one character for each escaped byte. */
    static ByteString bytes(String literal) {
        boolean escaped = literal.chars().allMatch(c -> c <= 0xff);
        return ByteString.copyFrom(literal, escaped ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    }

    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = "\007\b\f\n\r\t\013\\'\"".indexOf(c);
            if (escape < 0) {
                quoted.append(c);
            } else {
                quoted.append('\\').append("abfnrtv\\'\"".charAt(escape));
            }
        }
        return quoted.append('"').toString();
    }

    private static String formatReal(Number number) {
        double value = number.doubleValue();
        if (Double.isFinite(value)) {
            return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
        }
        return Double.isNaN(value) ? "nan" : value > 0 ? "inf" : "-inf";
    }

    private static Optional<Double> real(String literal) {
        return switch (literal.toLowerCase(Locale.ROOT)) {
            case "inf", "infinity" -> Optional.of(Double.POSITIVE_INFINITY);
            case "-inf", "-infinity" -> Optional.of(Double.NEGATIVE_INFINITY);
            case "nan", "-nan" -> Optional.of(Double.NaN);
            default ->
                integer(literal)
                        .map(BigInteger::doubleValue)
                        .or(() -> matching(REAL, literal).map(Double::valueOf));
        };
    }

    private static Optional<BigInteger> integer(String literal, int bits, boolean signed) {
        return integer(literal)
                .filter(value -> signed ? value.bitLength() < bits : value.signum() >= 0 && value.bitLength() <= bits);
    }

    private static Optional<BigInteger> integer(String literal) {
        return matching(INTEGER, literal)
                .map(text -> text.startsWith("-") ? unsigned(text.substring(1)).negate() : unsigned(text));
    }

    private static BigInteger unsigned(String digits) {
        return digits.regionMatches(true, 0, "0x", 0, 2)
                ? new BigInteger(digits.substring(2), 16)
                : new BigInteger(digits, digits.startsWith("0") ? 8 : 10);
    }

    private static Optional<String> matching(Pattern pattern, String literal) {
        return Optional.of(literal)
                .filter(text -> text.length() <= MAX_NUMBER_LENGTH
                        && pattern.matcher(text).matches());
    }
}
