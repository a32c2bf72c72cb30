package io.barnabas.cli.config;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.text.PropertiesText;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts values of settings as people type them to those that Kafka stores: {@code retention.ms=7d} is {@code 604800000}.
 */
public final class TypedValue {

    private TypedValue() {}

    /** Converts all settings, in their order. */
    public static Map<String, String> all(Map<String, String> settings) {
        Map<String, String> stored = new LinkedHashMap<>();
        settings.forEach((key, value) -> stored.put(key.strip(), of(key.strip(), value)));
        return stored;
    }

    /** @throws CommandFailedException when a time or a size cannot be parsed */
    static String of(String key, String value) {
        if (PropertiesText.isSecret(key)) {
            return value;
        }
        String stripped = value.strip();
        if (stripped.matches("-?\\d+(_\\d+)*")) {
            return stripped.replace("_", "");
        }
        if (key.matches(".*\\.(ms|bytes|bytes\\.per\\.second|throttled\\.rate|buffer\\.size)")) {
            return number(key, stripped);
        }
        return stripped.matches("(?i)true|false") ? stripped.toLowerCase(Locale.ROOT) : stripped;
    }

    private static String number(String key, String value) {
        try {
            return key.endsWith(".ms") ? Long.toString(Durations.parse(value).toMillis()) : whole(Sizes.parse(value));
        } catch (TypeConversionException e) {
            throw new CommandFailedException(key + ": " + e.getMessage(), e);
        } catch (ArithmeticException e) {
            throw new CommandFailedException(key + ": '" + value + "' is no whole number of bytes that fits", e);
        }
    }

    private static String whole(BigDecimal number) {
        return Long.toString(number.longValueExact());
    }
}
