package io.barnabas.net.common.text;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes properties files in the forms that people and Java's tools use. */
public final class PropertiesText {

    private static final Pattern BROKEN_ESCAPE = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\u(?![0-9a-fA-F]{4})");

    private static final Pattern SECRET = Pattern.compile("password|passphrase|secret|jaas|credential|token|\\.key$");

    private PropertiesText() {}

    /** Whether a setting's name says that its value is secret, such as a private key in PEM. */
    public static boolean isSecret(String name) {
        return SECRET.matcher(name).find();
    }

    /** @throws IOException that names the line, and not the file, which the caller knows */
    public static Properties read(Path file) throws IOException {
        return parse(text(file));
    }

    /** Returns the text of the file, for callers that change some of its lines. */
    public static String text(Path file) throws IOException {
        return UserText.decodeProperties(Files.readAllBytes(file));
    }

    /** @throws IOException that names the line of a malformed escape */
    public static Properties parse(String text) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "line " + brokenLine(text)
                            + " has a \\u without four hexadecimal digits: write a literal backslash as two"
                            + " backslashes, as in C:\\\\users",
                    e);
        }
        return properties;
    }

    /** Parses a text, with a replacement for the backslash and the {@code u} of each malformed escape. */
    public static Properties parseLeniently(String text, String replacement) {
        StringBuilder repaired = new StringBuilder();
        int end = 0;
        for (Matcher broken = BROKEN_ESCAPE.matcher(text); broken.find(); end = broken.end()) {
            repaired.append(text, end, broken.end() - 2).append(replacement);
        }
        try {
            return parse(repaired.append(text, end, text.length()).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int brokenLine(String text) {
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            if (BROKEN_ESCAPE.matcher(lines[i]).find()) {
                return i + 1;
            }
        }
        return lines.length;
    }

    /** Escapes a value for a properties file, in ASCII: Java's older tools read other characters as ISO 8859-1. */
    public static String escaped(String value) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char letter = value.charAt(i);
            if (letter == '\\' || letter == ' ' && i == 0) {
                escaped.append('\\').append(letter);
            } else if (letter < ' ' || letter > '~') {
                escaped.append(String.format(Locale.ROOT, "\\u%04X", (int) letter));
            } else {
                escaped.append(letter);
            }
        }
        return escaped.toString();
    }

    /** Escapes a word of a login module's options, which is quoted and has escapes of its own. */
    public static String quotedForJaas(String word) {
        return escaped('"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
    }
}
