package io.barnabas.net.common.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.Type;

/**
 * The values that a setting accepts.
 *
 * @param kafkaType the type by Kafka's name
 * @param allowed the accepted values in words, to follow the word "expected"
 * @param parser converts text without blanks around it; throws {@link IllegalArgumentException} when it has the wrong form
 * @param validator checks values of the right form
 */
public record ValueType<T>(Type kafkaType, String allowed, Function<String, T> parser, Predicate<T> validator) {

    static ValueType<Integer> integer(int min) {
        return integer(min, Integer.MAX_VALUE);
    }

    static ValueType<Integer> integer(int min, int max) {
        return new ValueType<>(Type.INT, range(min, max), Integer::valueOf, value -> min <= value && value <= max);
    }

    static ValueType<Long> longInteger(long min) {
        return longInteger(min, Long.MAX_VALUE);
    }

    static ValueType<Long> longInteger(long min, long max) {
        return new ValueType<>(Type.LONG, range(min, max), Long::valueOf, value -> min <= value && value <= max);
    }

    private static String range(long min, long max) {
        if (max == Long.MAX_VALUE) {
            return "a whole number of " + min + " or more";
        }
        return max == Integer.MAX_VALUE
                ? "a whole number of " + min + " or more, at most " + max
                : "a whole number from " + min + " to " + max;
    }

    /** Accepts -1, too, which {@code allowed} puts in front of the other values. */
    ValueType<T> orMinusOne(String meaning) {
        return new ValueType<>(
                kafkaType,
                "-1" + meaning + " or " + allowed,
                parser,
                value -> value.toString().equals("-1") || validator.test(value));
    }

    static ValueType<Double> decimal(String allowed, Predicate<Double> validator) {
        return new ValueType<>(Type.DOUBLE, allowed, Double::valueOf, validator);
    }

    static ValueType<Boolean> bool() {
        return new ValueType<>(Type.BOOLEAN, "true or false", ValueType::parseBoolean, value -> true);
    }

    private static boolean parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    static ValueType<String> text() {
        return text("a non-empty string", value -> !value.isEmpty());
    }

    static ValueType<String> text(String allowed, Predicate<String> validator) {
        return new ValueType<>(Type.STRING, allowed, text -> text, validator);
    }

    static ValueType<String> password() {
        return new ValueType<>(Type.PASSWORD, "any string", text -> text, value -> true);
    }

    static ValueType<String> oneOf(String... values) {
        return text(alternatives(values), List.of(values)::contains);
    }

    /** One of these words, in capital or small letters. */
    static ValueType<String> word(String... values) {
        return new ValueType<>(
                Type.STRING, alternatives(values), text -> text.toLowerCase(Locale.ROOT), List.of(values)::contains);
    }

    private static String alternatives(String... values) {
        return String.join(", ", values).replaceFirst(", (?=[^,]*$)", " or ");
    }

    static ValueType<HostPort> hostPort() {
        return new ValueType<>(
                Type.STRING,
                "host:port",
                text -> HostPort.parse(text).orElseThrow(IllegalArgumentException::new),
                value -> true);
    }

    /** One item or several; {@code parser} returns an empty result for an item that is refused. */
    static <T> ValueType<List<T>> list(String item, Function<String, Optional<T>> parser) {
        return new ValueType<>(
                Type.LIST,
                item + ", or a comma-separated list of them",
                text -> split(text)
                        .map(part -> parser.apply(part).orElseThrow(IllegalArgumentException::new))
                        .toList(),
                value -> true);
    }

    /** One item or several. */
    static ValueType<List<String>> listOf(String item, Predicate<String> validator) {
        return list(item, text -> Optional.of(text).filter(validator));
    }

    /** Any number of items, also none. */
    static ValueType<List<String>> items(String allowed, Predicate<List<String>> validator) {
        return new ValueType<>(
                Type.LIST,
                allowed,
                text -> text.isEmpty() ? List.of() : split(text).toList(),
                validator);
    }

    private static Stream<String> split(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip);
    }
}
