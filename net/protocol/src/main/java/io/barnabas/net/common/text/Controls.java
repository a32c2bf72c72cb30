package io.barnabas.net.common.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Makes control characters visible, so that what users wrote cannot steer a terminal or forge a line of a log. */
public final class Controls {

    /** C0 but for tab and newline, DEL, C1, and the marks that turn the direction of text around. */
    private static final Pattern CONTROL =
            Pattern.compile("[\\x00-\\x08\\x0B-\\x1F\\x7F-\\x9F\\u202A-\\u202E\\u2066-\\u2069]");

    private Controls() {}

    /** Returns the text with {@code \x1b} for an escape, and so on. Newlines and tabs stay. */
    public static String shown(String text) {
        return CONTROL.matcher(text).replaceAll(found -> escaped(found.group().charAt(0)));
    }

    /** Returns the text as {@link #shown} does, but on one line: for names, table cells and log messages. */
    public static String line(String text) {
        return shown(text).replace("\n", "\\n").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029");
    }

    /** Returns JSON with the same meaning in which no control characters are left, so that it stays valid on a terminal. */
    public static String escapedInJson(String json) {
        return CONTROL.matcher(json)
                .replaceAll(found -> found.group().equals("\r")
                        ? found.group()
                        : "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    private static String escaped(char control) {
        String digits = Integer.toHexString(control);
        return control > 0xFF ? "\\\\u" + digits : "\\\\x" + "0".repeat(2 - digits.length()) + digits;
    }
}
