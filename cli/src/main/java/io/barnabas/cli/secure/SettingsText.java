package io.barnabas.cli.secure;

import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Changes a settings file as a careful person would: lines that no longer hold are commented out, the new lines come last.
 */
public final class SettingsText {

    /** A comment, or a setting with its continuation lines, with the line break. */
    private static final Pattern ENTRY = Pattern.compile(
            "[ \\t\\f]*+(?:[#!][^\\r\\n]*+|(?:[^\\\\\\r\\n]++|\\\\(?:\\r\\n|(?s:.))?)*+)(?:\\r\\n?|\\n|\\z)");

    private SettingsText() {}

    /** Returns the text with these settings. All other lines stay as they are. */
    public static String with(String text, String heading, Map<String, String> settings) throws IOException {
        return with(text, heading, settings, Set.of());
    }

    /** Returns the text with these settings, and without the removed ones. */
    static String with(String text, String heading, Map<String, String> settings, Set<String> removed)
            throws IOException {
        StringBuilder changed = new StringBuilder();
        for (Matcher entry = ENTRY.matcher(text); entry.find(); ) {
            boolean isReplaced = PropertiesText.parse(entry.group()).stringPropertyNames().stream()
                    .anyMatch(key -> settings.containsKey(key) || removed.contains(key));
            changed.append(isReplaced ? entry.group().replaceAll("(?m)^", "#") : entry.group());
        }
        // The empty line also ends a last line that has a backslash.
        String added = (text.endsWith("\n") ? "\n" : "\n\n") + heading + "\n" + lines(settings);
        return changed + (text.contains("\r\n") ? added.replace("\n", "\r\n") : added);
    }

    /** Returns settings as lines of a properties file, with escapes where they are needed. */
    public static String lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + PropertiesText.escaped(setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }
}
