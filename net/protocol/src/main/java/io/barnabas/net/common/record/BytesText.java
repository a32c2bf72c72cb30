package io.barnabas.net.common.record;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.Surrogates;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys, values and headers to text and back. Bytes that are not UTF-8 become Base64 after {@code base64:}, and so
 * does text that would itself be taken for Base64. Users select records by the keys and headers that they see, so these also
 * become Base64 when a screen would not show them exactly.
 */
public final class BytesText {

    private static final String BASE64 = "base64:";

    /** Characters that the commands and the console show as escapes, which cannot be told from the same text. */
    private static final String ESCAPED = "[\\p{Cc}&&[^\\n\\t]]|[\\u061C\\u200E\\u200F\\u202A-\\u202E\\u2066-\\u2069]";

    private static final Pattern UNCLEAR_HEADER = Pattern.compile(ESCAPED);
    private static final Pattern UNCLEAR_KEY = Pattern.compile(ESCAPED + "|[\\n\\t]");

    /** In a table, a dash stands for no key, and two spaces end a column. */
    private static final Pattern UNCLEAR_IN_TABLE = Pattern.compile(UNCLEAR_KEY + "|^-?\\z|^\\p{Z}|\\p{Z}\\z| {2}");

    private BytesText() {}

    public static String ofKey(byte[] key) {
        return of(key, UNCLEAR_KEY);
    }

    /** Returns a key for output that has no quotes around it. */
    public static String ofKeyInTable(byte[] key) {
        return of(key, UNCLEAR_IN_TABLE);
    }

    /** Returns the first bytes of a longer key in that form, with an ellipsis. Text stays text wherever it was cut. */
    public static String ofKeyPrefix(byte[] prefix) {
        ByteBuffer bytes = ByteBuffer.wrap(prefix);
        CharBuffer text = CharBuffer.allocate(prefix.length);
        boolean isText =
                !StandardCharsets.UTF_8.newDecoder().decode(bytes, text, false).isError();
        String shown = text.flip() + "...";
        return isText && !UNCLEAR_IN_TABLE.matcher(shown).find() ? shown : base64(prefix) + "...";
    }

    /** Returns the value of a header. Text with lines and tabs, such as a stack trace, stays readable. */
    public static String ofHeader(byte[] value) {
        return of(value, UNCLEAR_HEADER);
    }

    private static String of(byte[] bytes, Pattern unclear) {
        String text = of(bytes);
        return unclear.matcher(text).find() ? base64(bytes) : text;
    }

    /** Returns the value of a record. */
    public static String of(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.startsWith(BASE64) && !Arrays.equals(bytes(text), bytes) ? base64(bytes) : text;
        } catch (CharacterCodingException e) {
            return base64(bytes);
        }
    }

    private static String base64(byte[] bytes) {
        return BASE64 + Base64.getEncoder().encodeToString(bytes);
    }

    /**
     * Returns the bytes of a JSON value: of a string as {@link #bytes(String)} does, and of anything else its JSON text.
     *
     * @param part the part of the record, for the message
     * @return null when the value is null or missing
     * @throws IllegalArgumentException when UTF-8 cannot encode the string
     */
    static byte @Nullable [] bytes(String part, JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        String text = value.isTextual() ? value.asText() : JsonText.write(value);
        requireUtf8(part, text);
        return bytes(text);
    }

    static void requireUtf8(String part, String text) {
        Surrogates.validationError(text).ifPresent(reason -> {
            throw new IllegalArgumentException(part + " cannot be stored: " + reason);
        });
    }

    public static byte[] bytes(String text) {
        if (text.startsWith(BASE64)) {
            try {
                return Base64.getDecoder().decode(text.substring(BASE64.length()));
            } catch (IllegalArgumentException e) {
                // The text only begins like Base64.
                return text.getBytes(StandardCharsets.UTF_8);
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Parses {@code NAME=VALUE}; throws {@link IllegalArgumentException} for other text. */
    public static Header header(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("the header '" + text + "' is not NAME=VALUE");
        }
        return new RecordHeader(parts[0], bytes(parts[1]));
    }
}
