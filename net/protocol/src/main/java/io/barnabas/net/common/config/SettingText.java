package io.barnabas.net.common.config;

import io.barnabas.net.common.text.AmountText;
import io.barnabas.net.common.text.DurationText;
import io.barnabas.net.common.text.PropertiesText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.Type;

/**
 * Converts the value of a setting as people type it to the value that Kafka stores: {@code retention.ms=7d} is
 * {@code 604800000}. The end of the setting's name gives the unit.
 */
public final class SettingText {

    private static final Map<String, Duration> TIME_UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "seconds", Duration.ofSeconds(1),
            "minutes", Duration.ofMinutes(1),
            "hours", Duration.ofHours(1));

    private SettingText() {}

    /**
     * Returns the value to store.
     *
     * @throws IllegalArgumentException that names the setting, when a time or a size is invalid or ambiguous
     */
    public static String stored(String name, String value) {
        if (isName(name) || (PropertiesText.isSecret(name) && !name.endsWith(".ms"))) {
            return value;
        }
        try {
            return isText(name) ? value.strip() : converted(name, value.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    /** Whether a setting holds a name, which is not a number even if it is {@code 007} or {@code 1e3}. */
    public static boolean isName(String setting) {
        return setting.endsWith(".name") || setting.endsWith(".prefix");
    }

    /** Whether a setting is declared as a string or a list, so that {@code 1.0} and {@code 1} are different values. */
    public static boolean isText(String name) {
        String key = DynamicKeys.LISTENER_PREFIX.matcher(name).replaceFirst("");
        return Stream.of(
                        TopicConfigs.all(),
                        GroupConfigs.all(),
                        ClientMetricsConfigs.all(),
                        NodeKeys.all(),
                        DynamicKeys.all())
                .flatMap(table -> Stream.ofNullable(table.get(key)))
                .map(setting -> setting.type().kafkaType())
                .anyMatch(type -> type == Type.STRING || type == Type.LIST);
    }

    private static String converted(String name, String value) {
        if (value.matches("-?\\d++(_\\d++)*+")) {
            return value.replace("_", "");
        }
        OptionalLong number = AmountText.whole(value);
        if (number.isPresent()) {
            return Long.toString(number.getAsLong());
        }
        if (name.matches("(log\\.|table\\.)?(local\\.)?retention\\.\\w+") && value.matches("(?i)forever|unlimited")) {
            return "-1";
        }
        String last = name.substring(name.lastIndexOf('.') + 1);
        Duration unit = TIME_UNITS.get(last);
        if (unit != null) {
            long millis = DurationText.parse(value).toMillis();
            if (DurationText.hasFraction(value)) {
                throw new IllegalArgumentException("'" + value + "' is not a whole number of milliseconds");
            }
            if (millis % unit.toMillis() != 0) {
                throw new IllegalArgumentException("'" + value + "' is not a whole number of " + last);
            }
            return Long.toString(millis / unit.toMillis());
        }
        if (name.endsWith(".bytes") || name.endsWith(".buffer.size")) {
            return whole(value, AmountText.bytes(value));
        }
        if (name.endsWith(".bytes.per.second") || name.endsWith(".throttled.rate")) {
            return whole(value, AmountText.bytesPerSecond(value));
        }
        return value.matches("(?i)true|false") ? value.toLowerCase(Locale.ROOT) : value;
    }

    private static String whole(String value, BigDecimal bytes) {
        try {
            return Long.toString(bytes.longValueExact());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("'" + value + "' is not a whole number of bytes, or is too large", e);
        }
    }
}
