package io.barnabas.net.common.record;

import io.barnabas.net.common.text.FieldPath;
import io.barnabas.net.schema.format.value.Numbers;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Matches records whose value is JSON with a field of a given value. Numbers are compared as numbers, with all their digits, and
 * everything else as text.
 *
 * @param value the field's value as text
 * @param number the same as a number, if it is one
 * @param plain the same test without the blanks, quotes or second {@code =} of {@code city == "Rome"}, if it has any
 */
public record JsonField(FieldPath path, String value, Optional<BigDecimal> number, Optional<JsonField> plain)
        implements Predicate<String> {

    private static final Pattern DECORATED = Pattern.compile("(?s)=?\\s*(?:\"(.*)\"|'(.*)'|(.*?))\\s*\\z");

    /**
     * Parses {@code customer.city=Rome}.
     *
     * @throws IllegalArgumentException when the text has another form
     */
    public static JsonField of(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid field filter; expected FIELD=VALUE, such as city=Rome");
        }
        if ("!<>".indexOf(text.charAt(equals - 1)) >= 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not supported: a field can only be tested for equality, such as city=Rome");
        }
        String value = text.substring(equals + 1);
        String path = text.substring(0, equals);
        String bare = DECORATED.matcher(value).replaceFirst("$1$2$3");
        boolean isPlain = bare.equals(value) && path.strip().equals(path) || path.isBlank();
        return of(path, value, isPlain ? Optional.empty() : Optional.of(of(path.strip(), bare, Optional.empty())));
    }

    private static JsonField of(String path, String value, Optional<JsonField> plain) {
        return new JsonField(new FieldPath(path), value, Numbers.parse(value), plain);
    }

    /** Whether a text is JSON in which the field has the value. */
    @Override
    public boolean test(String text) {
        return matches(text) || plain.filter(other -> other.matches(text)).isPresent();
    }

    private boolean matches(String text) {
        // Most records need no parsing: only numbers and escapes spell the same value in another way.
        if (number.isEmpty() && !text.contains(value) && text.indexOf('\\') < 0) {
            return false;
        }
        return path.all(text).stream().anyMatch(this::isWanted);
    }

    private boolean isWanted(FieldPath.Value found) {
        if (found.token().isNumeric() && number.isPresent()) {
            return Numbers.parse(found.text())
                    .filter(other -> other.compareTo(number.get()) == 0)
                    .isPresent();
        }
        return found.token().isScalarValue() && found.text().equals(value);
    }
}
