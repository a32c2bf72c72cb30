package io.barnabas.cli.records;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The syntax that the format strings of kcat and rpk share: placeholders, and the bytes around them.
 *
 * @param letters the letter of each placeholder
 * @param literals the bytes before each placeholder, and those after the last
 */
record FormatText(String letters, List<byte[]> literals) {

    /** A brace before a letter, or after {@code %h}, begins a modifier of rpk. kcat reads all digits of an escape, and rpk two. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?<modifier>%(?:h\\{|[a-zA-Z]\\{[a-zA-Z])[^}]*}?)|%(?<letter>[^%{}])|\\\\(?<escape>x\\p{XDigit}*|\\d+|.)|%?(?<plain>.)",
            Pattern.DOTALL);

    /** @throws TypeConversionException for a modifier or an unknown escape */
    static FormatText parse(String text) {
        StringBuilder letters = new StringBuilder();
        List<byte[]> literals = new ArrayList<>();
        ByteArrayOutputStream literal = new ByteArrayOutputStream();
        Matcher token = TOKEN.matcher(text);
        while (token.find()) {
            if (token.group("modifier") != null) {
                throw new TypeConversionException("rpk's modifiers, as in '" + token.group() + "', are not supported;"
                        + " '--output json' and 'produce --records' carry headers and binary data, and %{ is a brace");
            } else if (token.group("letter") != null) {
                letters.append(token.group("letter"));
                literals.add(literal.toByteArray());
                literal.reset();
            } else if (token.group("escape") != null) {
                literal.write(escaped(token.group("escape")));
            } else {
                literal.writeBytes(token.group("plain").getBytes(StandardCharsets.UTF_8));
            }
        }
        literals.add(literal.toByteArray());
        return new FormatText(letters.toString(), literals);
    }

    private static int escaped(String escape) {
        return switch (escape) {
            case "n" -> '\n';
            case "t" -> '\t';
            case "r" -> '\r';
            case "0" -> 0;
            case String hex when hex.matches("x..") -> Integer.parseInt(hex.substring(1), 16);
            case String sign when sign.matches("[ \\p{Punct}&&[^%]]") -> sign.charAt(0);
            default ->
                throw new TypeConversionException("'\\" + escape
                        + "' is not a known escape; expected \\n, \\r, \\t, \\\\, or \\xNN with exactly two digits");
        };
    }

    /** Returns a literal as text. */
    String literal(int index) {
        return new String(literals.get(index), StandardCharsets.UTF_8);
    }

    /** Parses a format from a command line. */
    static final class Converter implements ITypeConverter<FormatText> {
        @Override
        public FormatText convert(String text) {
            return parse(text);
        }
    }
}
