package io.barnabas.net.schema.format.protobuf;

import io.barnabas.net.schema.format.SchemaException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * The reader of .proto texts: checks the limits on size and depth, and removes comments. The parser recurses
 * without a limit of its own, so it gets the text only after the check.
 *
 * <p>One instance reads a schema and its references, which share the limits.
 */
final class ProtoText {
    private static final int MAX_LENGTH = 1 << 20;
    private static final int MAX_DECLARATIONS = 50_000;
    private static final int MAX_TOTAL_LENGTH = 8 * MAX_LENGTH;
    private static final int MAX_BLOCKS = 10_000;
    private static final int MAX_DEPTH = 64;

    private static final Pattern EDITION = Pattern.compile("\\s*+edition\\s*+=");

    private int length;
    private int declarations;
    private int blocks;

    static SchemaException editions() {
        return new SchemaException("Protobuf editions are not supported: use the syntax proto2 or proto3");
    }

    static void checkLength(String text) throws SchemaException {
        if (text.length() > MAX_LENGTH) {
            throw new SchemaException("The schema is longer than " + MAX_LENGTH + " characters");
        }
    }

    /** Counts a text, in either form, towards the limits on length. */
    void admit(String text) throws SchemaException {
        checkLength(text);
        length += text.length();
        if (length > MAX_TOTAL_LENGTH) {
            throw new SchemaException(
                    "The schema and its references are longer than " + MAX_TOTAL_LENGTH + " characters");
        }
    }

    /** @param splitsKeywords see {@link Tokens} */
    ProtoTree parse(String text, boolean splitsKeywords) throws SchemaException {
        checkLength(text);
        char[] chars = text.toCharArray();
        String structure = blankComments(chars);
        checkStructure(structure);
        if (EDITION.matcher(structure).lookingAt()) {
            throw editions();
        }
        return new DeclarationReader(new Tokens(new String(chars), splitsKeywords)).file();
    }

    /** Overwrites comments with spaces, so that lines and columns stay. Returns what is neither comment nor string. */
    private static String blankComments(char[] chars) throws SchemaException {
        String text = new String(chars);
        StringBuilder structure = new StringBuilder();
        int at = 0;
        while (at < chars.length) {
            char c = chars[at];
            if (c == '"' || c == '\'') {
                at = endOfString(text, at);
                structure.append(' ');
            } else if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                for (int end = endOfComment(text, at); at < end; at++) {
                    chars[at] = chars[at] == '\n' ? '\n' : ' ';
                }
                structure.append(' ');
            } else {
                structure.append(c);
                at++;
            }
        }
        return structure.toString();
    }

    /** Returns the position behind the string that begins at a quote. */
    private static int endOfString(String text, int start) {
        int at = start + 1;
        while (at < text.length() && text.charAt(at) != text.charAt(start)) {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at + 1, text.length());
    }

    private static int endOfComment(String text, int start) throws SchemaException {
        if (text.startsWith("//", start)) {
            int end = text.indexOf('\n', start);
            return end < 0 ? text.length() : end;
        }
        int end = text.indexOf("*/", start + 2);
        if (end < 0) {
            long line = text.substring(0, start + 1).lines().count();
            throw new SchemaException("The comment that starts on line " + line + " is not closed");
        }
        return end + 2;
    }

    /** The dots of a name count as depth, since the option {@code (a).b.c} is a tree like {@code (a) = {b {c}}}. */
    private void checkStructure(String structure) throws SchemaException {
        Deque<Integer> outer = new ArrayDeque<>();
        int depth = 0;
        int dots = 0;
        int dotsOfName = 0;
        for (int i = 0; i < structure.length(); i++) {
            char c = structure.charAt(i);
            switch (c) {
                case '.' -> dots++;
                case '=', ':', ';', ',' -> {
                    dotsOfName = c == '=' || c == ':' ? dots : 0;
                    dots = 0;
                    declarations += c == '=' ? 0 : 1;
                }
                case '{', '[', '<' -> {
                    outer.push(depth);
                    depth += 1 + dots + dotsOfName;
                    dots = 0;
                    dotsOfName = 0;
                    blocks += c == '{' ? 1 : 0;
                }
                case '}', ']', '>' -> {
                    depth = outer.isEmpty() ? 0 : outer.pop();
                    dots = 0;
                    dotsOfName = 0;
                }
                default -> {}
            }
            if (depth + dots > MAX_DEPTH) {
                throw new SchemaException("The schema is nested more than " + MAX_DEPTH + " levels deep");
            }
        }
        if (declarations > MAX_DECLARATIONS || blocks > MAX_BLOCKS) {
            throw new SchemaException("The schema and its references have more than " + MAX_DECLARATIONS
                    + " declarations and option values, or more than " + MAX_BLOCKS + " blocks in braces");
        }
    }
}
