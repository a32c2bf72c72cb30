package io.barnabas.net.common.record;

import com.fasterxml.jackson.core.JsonToken;
import io.barnabas.net.common.text.FieldPath;
import io.barnabas.net.schema.format.value.Numbers;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Matches records whose value is JSON with a field that compares to a given value: {@code city=Rome}, {@code delay>120}. Numbers are
 * compared as numbers, with all their digits, and everything else as text. A record without the field never matches.
 *
 * @param value the value to compare with, as text
 * @param number the same as a number, if it is one
 * @param plain the same test without the blanks, quotes or second {@code =} of {@code city == "Rome"}, if it has any
 */
public record JsonField(
        FieldPath path, Operator operator, String value, Optional<BigDecimal> number, Optional<JsonField> plain)
        implements Predicate<String> {

    private static final Pattern DECORATED = Pattern.compile("(?s)=?\\s*(?:\"(.*)\"|'(.*)'|(.*?))\\s*\\z");

    /** The first {@code =} decides, since a name or a value may contain {@code <} or {@code >}. */
    private static final Pattern WITH_EQUALS = Pattern.compile("(?s)([^=]*?)([!<>]?=)(.*)");

    private static final Pattern WITHOUT_EQUALS = Pattern.compile("(?s)([^<>]*)([<>])(.*)");

    /** A number with a separator or a unit, or the rest of another operator. As text it would silently match the wrong records. */
    private static final Pattern MISTAKEN =
            Pattern.compile("[<>].*|[-+]?\\d+([,_' ]\\d+)+(\\.\\d+)?|[-+]?[\\d.]+ ?[a-zA-Z%]{1,3}");

    /** The comparisons. */
    public enum Operator {
        EQUAL("="),
        NOT_EQUAL("!="),
        LESS("<"),
        AT_MOST("<="),
        GREATER(">"),
        AT_LEAST(">=");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        private static Operator of(String sign) {
            return Stream.of(values())
                    .filter(operator -> operator.sign.equals(sign))
                    .findFirst()
                    .orElseThrow();
        }

        private boolean accepts(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case NOT_EQUAL -> order != 0;
                case LESS -> order < 0;
                case AT_MOST -> order <= 0;
                case GREATER -> order > 0;
                case AT_LEAST -> order >= 0;
            };
        }
    }

    /**
     * Parses {@code customer.city=Rome} or {@code delay >= 120}.
     *
     * @throws IllegalArgumentException when the text has another form
     */
    public static JsonField of(String text) {
        Matcher parts = (text.contains("=") ? WITH_EQUALS : WITHOUT_EQUALS).matcher(text);
        if (!parts.matches() || parts.group(1).isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid field filter; expected a field, one of = != < <= > >=, and a value,"
                            + " such as city=Rome or 'delay>120' (a shell needs the quotes)");
        }
        String path = parts.group(1);
        Operator operator = Operator.of(parts.group(2));
        String value = parts.group(3);
        String bare = DECORATED.matcher(value).replaceFirst("$1$2$3");
        if (operator == Operator.EQUAL && value.matches("[<>]\\s*-?\\d+(\\.\\d+)?\\s*")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid comparison; write >= or <=, or put text in quotes");
        }
        if (operator == Operator.EQUAL) {
            boolean isPlain = bare.equals(value) && path.strip().equals(path) || path.isBlank();
            return of(
                    path,
                    operator,
                    value,
                    isPlain ? Optional.empty() : Optional.of(of(path.strip(), operator, bare, Optional.empty())));
        }
        boolean isQuoted = !bare.equals(value.strip());
        if (operator != Operator.NOT_EQUAL
                && !isQuoted
                && Numbers.parse(bare).isEmpty()
                && (bare.isEmpty() || MISTAKEN.matcher(bare).matches())) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a valid comparison; expected a plain number such as 1200.5, or text in quotes");
        }
        return of(path.strip(), operator, bare, Optional.empty());
    }

    private static JsonField of(String path, Operator operator, String value, Optional<JsonField> plain) {
        return new JsonField(new FieldPath(path), operator, value, Numbers.parse(value), plain);
    }

    /** Whether a text is JSON in which the field passes the comparison. */
    @Override
    public boolean test(String text) {
        return matches(text) || plain.filter(other -> other.matches(text)).isPresent();
    }

    private boolean matches(String text) {
        // Most records need no parsing: only numbers and escapes spell the same value in another way.
        if (operator == Operator.EQUAL && number.isEmpty() && !text.contains(value) && text.indexOf('\\') < 0) {
            return false;
        }
        return path.all(text).stream().anyMatch(this::isWanted);
    }

    private boolean isWanted(FieldPath.Value found) {
        if (operator == Operator.EQUAL || operator == Operator.NOT_EQUAL) {
            return isEqual(found) == (operator == Operator.EQUAL);
        }
        if (number.isPresent()) {
            // Also a number in quotes, as exports of tables have them: as text, "9" would be greater than 120.
            return Numbers.parse(found.text())
                    .filter(other -> operator.accepts(other.compareTo(number.get())))
                    .isPresent();
        }
        return found.token() == JsonToken.VALUE_STRING
                && operator.accepts(found.text().compareTo(value));
    }

    private boolean isEqual(FieldPath.Value found) {
        if (found.token().isNumeric() && number.isPresent()) {
            return Numbers.parse(found.text())
                    .filter(other -> other.compareTo(number.get()) == 0)
                    .isPresent();
        }
        return found.token().isScalarValue() && found.text().equals(value);
    }
}
