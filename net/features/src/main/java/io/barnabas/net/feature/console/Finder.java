package io.barnabas.net.feature.console;

import io.barnabas.log.rules.Pieces;
import io.barnabas.net.schema.format.SchemaId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Searches a field of a record for a text while its pieces go by, and keeps the beginning of the field to be shown. */
final class Finder implements Pieces {

    private static final int FIRST_BYTES = 256;

    private final byte[] wanted;
    /**
     * For each prefix of the text, the length of its longest proper prefix that is a suffix as well (Knuth, Morris and
     * Pratt).
     */
    private final int[] repeats;

    private int most;
    private byte[] kept = new byte[FIRST_BYTES];
    private int keptLength;
    private long length;
    private int matched;
    private boolean found;

    Finder(String text) {
        this.wanted = text.getBytes(StandardCharsets.UTF_8);
        this.repeats = repeats(wanted);
    }

    private static int[] repeats(byte[] text) {
        int[] repeats = new int[text.length + 1];
        int length = 0;
        for (int i = 1; i < text.length; i++) {
            while (length > 0 && text[i] != text[length]) {
                length = repeats[length];
            }
            length += text[i] == text[length] ? 1 : 0;
            repeats[i + 1] = length;
        }
        return repeats;
    }

    /** Starts the next field, of which so many bytes are kept. */
    void begin(int keptBytes) {
        most = keptBytes;
        keptLength = 0;
        length = 0;
        matched = 0;
        found = wanted.length == 0;
    }

    @Override
    public void take(byte[] bytes, int offset, int count) {
        int part = Math.min(count, most - keptLength);
        if (keptLength + part > kept.length) {
            kept = Arrays.copyOf(kept, Math.clamp(2L * kept.length, keptLength + part, most));
        }
        System.arraycopy(bytes, offset, kept, keptLength, part);
        keptLength += part;
        length += count;
        for (int i = offset; !found && i < offset + count; i++) {
            while (matched > 0 && bytes[i] != wanted[matched]) {
                matched = repeats[matched];
            }
            matched += bytes[i] == wanted[matched] ? 1 : 0;
            found = matched == wanted.length;
        }
    }

    boolean found() {
        return found;
    }

    /** Whether the field is longer than the part that is kept. */
    boolean isCut() {
        return length > keptLength;
    }

    /** Returns the bytes of the field until the next one begins; null when they are not all kept. */
    @Nullable
    ByteBuffer whole() {
        return isCut() ? null : ByteBuffer.wrap(kept, 0, keptLength);
    }

    /** Whether the field begins as a schema id does. */
    boolean hasSchemaId() {
        return SchemaId.read(ByteBuffer.wrap(kept, 0, keptLength)).isPresent();
    }

    /** Gives back the memory that long fields took. */
    void release() {
        begin(0);
        kept = new byte[FIRST_BYTES];
    }

    /** The length of the field in bytes. */
    long length() {
        return length;
    }

    /** Returns the first bytes up to the end of a character. */
    byte[] first(int bytes) {
        int end = Math.min(bytes, keptLength);
        if (end < length) {
            // A character may have been cut in the middle.
            while (end > 0 && (kept[end - 1] & 0xC0) == 0x80) {
                end--;
            }
            end -= end > 0 && kept[end - 1] < 0 ? 1 : 0;
        }
        return Arrays.copyOf(kept, end);
    }
}
