package io.barnabas.net.common.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decodes text files that people save: UTF-8 with or without a byte-order mark, or UTF-16 with one, as Windows' programs
 * write it. Other encodings are refused with the line where they show, rather than read with other characters than the
 * writer saw.
 */
public final class UserText {

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private UserText() {}

    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** @throws IOException that names the line, and not the file, which the caller knows */
    public static String decode(byte[] bytes) throws IOException {
        Charset charset = markedCharset(bytes).orElse(StandardCharsets.UTF_8);
        try {
            return withoutMark(strictly(charset, bytes));
        } catch (CharacterCodingException e) {
            throw new IOException(
                    charset.equals(StandardCharsets.UTF_8)
                            ? "line " + firstWrongLine(bytes) + " is not UTF-8: save the file in that encoding"
                            : "it starts with a byte order mark for " + charset + ", but is not valid in that encoding",
                    e);
        }
    }

    /** As {@link #decode}, but text that is not UTF-8 is read as ISO 8859-1, as in all old properties files. */
    public static String decodeProperties(byte[] bytes) throws IOException {
        try {
            return decode(bytes);
        } catch (IOException e) {
            if (markedCharset(bytes).isPresent()) {
                throw e;
            }
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** Returns UTF-16 when the first bytes are its byte-order mark; empty otherwise. */
    public static Optional<Charset> markedCharset(byte[] bytes) {
        if (bytes.length < 2) {
            return Optional.empty();
        }
        return switch ((bytes[0] & 0xFF) << 8 | bytes[1] & 0xFF) {
            case 0xFEFF -> Optional.of(StandardCharsets.UTF_16BE);
            case 0xFFFE -> Optional.of(StandardCharsets.UTF_16LE);
            default -> Optional.empty();
        };
    }

    private static String strictly(Charset charset, byte[] bytes) throws CharacterCodingException {
        return charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }

    private static String withoutMark(String text) {
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    private static int firstWrongLine(byte[] bytes) {
        int line = 1;
        int start = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                if (!isText(bytes, start, i)) {
                    return line;
                }
                start = i + 1;
                line++;
            }
        }
        return line;
    }

    private static boolean isText(byte[] bytes, int from, int to) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, to - from));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
