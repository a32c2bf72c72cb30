package io.barnabas.cli.config;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.SettingText;
import io.barnabas.net.common.text.Causes;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts the settings of a command line with {@link SettingText}. */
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
        try {
            return SettingText.stored(key, value);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(Causes.message(e), e);
        }
    }
}
