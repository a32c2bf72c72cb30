package io.barnabas.net.schema.format.protobuf;

import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Random choices, and the lexical part of the Protobuf grammar. Tokens are separated by spaces until {@link #layOut}. */
final class Choices {
    static final String KEYS = "int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string";
    static final String SCALARS = KEYS + " float double bytes";
    static final String KEYWORDS =
            "syntax edition import weak public package option message enum service rpc returns stream extend extensions reserved to max oneof map group optional required repeated default json_name true false inf nan string int32 export local";

    private final SplittableRandom random;

    /** From 1 to 64: how rare unusual forms are in this file, so that one fault does not hide all others. */
    private final int plainness;

    Choices(SplittableRandom random) {
        this.random = random;
        this.plainness = 1 << random.nextInt(7);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int count) {
        return below(count) == 0;
    }

    boolean unusual() {
        return oneIn(2 * plainness);
    }

    <T> T of(List<T> items) {
        return items.get(below(items.size()));
    }

    String word(String words) {
        return of(List.of(words.split(" ", -1)));
    }

    String some(int most, String separator, Supplier<String> item) {
        return Stream.generate(item).limit(below(most + 1)).collect(Collectors.joining(separator));
    }

    String integer(long value) {
        return integer(BigInteger.valueOf(value));
    }

    private String integer(BigInteger value) {
        BigInteger size = value.abs();
        String other = oneIn(2) ? word("0x 0X 0x00000000000000000") + size.toString(16) : "0" + size.toString(8);
        return (value.signum() < 0 ? "- " : "") + (unusual() ? other : size.toString());
    }

    /** @param inBraces whether the value has the text format, which has other spellings */
    String scalar(String type, boolean inBraces) {
        return switch (type) {
            case "bool" -> word(inBraces ? "true false True False t f 0 1 0x1 00" : "true false");
            case "string" -> string("é 東 😀 \\u00e9 \\U0001F600 \\ud83d\\ude00");
            case "bytes" -> string("\\377 \\x80 \\303\\251");
            case "float", "double" ->
                (oneIn(3) ? "- " : "")
                        + word(
                                "1 1. .5 0.25 1e3 1E+3 1.e-3 .1e+02 16777217 3.4028235e38 1e39 1e999 9223372036854775807 123456789012345678901234567890 inf nan "
                                        + (inBraces ? "Infinity NaN INF" : "0x10 017"));
            default -> {
                boolean signed = !type.startsWith("u") && !type.startsWith("f");
                BigInteger max = BigInteger.TWO
                        .pow((type.endsWith("32") ? 32 : 64) - (signed ? 1 : 0))
                        .subtract(BigInteger.ONE);
                BigInteger value = oneIn(3) ? max : BigInteger.valueOf(below(20));
                yield integer(signed && oneIn(2) ? value.not() : value);
            }
        };
    }

    /** Escaped bytes above 127 occur only in bytes, and such characters only in strings: see {@link Tokens#string}. */
    private String string(String beyondAscii) {
        String quote = word("\" '");
        String text = some(
                4,
                "",
                () -> word(
                        "g z \t // /* */ { ] < ; # \\a \\b \\f \\n \\r \\t \\v \\\\ \\? \\' \\\" \\0 \\12 \\101 \\x7 \\X41 \\u0022 "
                                + beyondAscii));
        return quote + text + quote + (oneIn(4) ? " " + string(beyondAscii) : "");
    }

    String quoted(String text) {
        return unusual()
                ? "'\\x" + Integer.toHexString(text.charAt(0)) + "' \"" + text.substring(1) + "\""
                : "\"" + text + "\"";
    }

    /** Removes, repeats or replaces a token, to find what protoc accepts beyond the grammar. */
    String mutate(String tokens) {
        String[] all = tokens.strip().split(" +", -1);
        int at = below(all.length);
        String other = oneIn(2) ? word("; , : . - + 0 19000 536870912 2147483647 [] {} ''") : word(KEYWORDS);
        all[at] = of(List.of("", all[at] + " " + all[at], other, all[at] + " " + other));
        return String.join(" ", all);
    }

    /** Puts white space, comments or nothing between the tokens. */
    String layOut(String tokens) {
        StringBuilder text = new StringBuilder(unusual() ? "\uFEFF" : "");
        String last = ";";
        for (String token : tokens.strip().split(" +", -1)) {
            if (unusual() && !last.equals("/")) {
                boolean mayTouch = last.matches("\\W|.*['\"]") || token.matches("\\W|['\"].*");
                text.append(
                        mayTouch && oneIn(2)
                                ? ""
                                : of(List.of(
                                        "\n",
                                        "\r\n",
                                        "\t",
                                        "\r",
                                        "\f",
                                        "\013",
                                        "/**/",
                                        "/* \" é\n * { **/",
                                        "// it's /* \\\n")));
            } else if (!last.equals(".")
                    && (!token.equals(".") || last.matches("optional|required|repeated|extend|stream"))) {
                text.append(last.equals(";") ? "\n" : " ");
            }
            text.append(token);
            last = token;
        }
        return text + (unusual() ? "// end" : "");
    }
}
