package io.barnabas.cli.records;

import io.barnabas.net.common.text.UserText;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a file or a pipe as bytes, whatever they are, without their ends. Only a byte-order mark at the
 * beginning is left out: after that of UTF-16 the rest is text, which is returned as UTF-8.
 */
final class Lines implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final InputStream stream;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int filled;
    private long read;
    private long number;
    private boolean hasOnlyCarriageReturns;
    private @Nullable BufferedReader text;

    Lines(InputStream stream) {
        this.stream = stream;
    }

    /** The number of the line that was read last; the first is 1. */
    long number() {
        return number;
    }

    /** The number of bytes that were read. */
    long read() {
        return read;
    }

    /** Whether the whole input was one line with carriage returns in it, as files of old Macs and some spreadsheets are. */
    boolean hasOnlyCarriageReturns() {
        return hasOnlyCarriageReturns;
    }

    /** Returns the next line, or null after the last. */
    byte @Nullable [] next() throws IOException {
        byte[] line = text == null ? bytes() : utf8(text.readLine());
        if (line != null && number++ == 0) {
            Optional<Charset> marked = UserText.markedCharset(line);
            if (marked.isPresent()) {
                text = rest(line, marked.get());
                return utf8(text.readLine());
            }
            hasOnlyCarriageReturns = line[line.length - 1] != '\n'
                    && IntStream.range(0, line.length).anyMatch(i -> line[i] == '\r');
        }
        return line == null || text != null ? line : withoutEnd(number == 1 ? withoutMark(line) : line);
    }

    /** Reads up to a newline, which is the last byte returned except at the end of the input. */
    private byte @Nullable [] bytes() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            if (position == filled) {
                position = 0;
                filled = Math.max(0, stream.read(buffer));
                read += filled;
                if (filled == 0) {
                    return line.size() == 0 ? null : line.toByteArray();
                }
            }
            int from = position;
            while (position < filled && buffer[position] != '\n') {
                position++;
            }
            boolean ends = position < filled;
            position += ends ? 1 : 0;
            line.write(buffer, from, position - from);
            if (ends) {
                return line.toByteArray();
            }
        }
    }

    private BufferedReader rest(byte[] begun, Charset charset) throws IOException {
        InputStream whole = new SequenceInputStream(
                new ByteArrayInputStream(begun),
                new SequenceInputStream(new ByteArrayInputStream(buffer, position, filled - position), stream));
        // A decoder of its own refuses malformed text, where a reader would replace it with other characters.
        BufferedReader reader = new BufferedReader(new InputStreamReader(whole, charset.newDecoder()));
        reader.read();
        return reader;
    }

    private static byte @Nullable [] utf8(@Nullable String line) {
        return line == null ? null : line.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] withoutMark(byte[] line) {
        boolean marked = line.length >= UTF_8_MARK.length
                && Arrays.equals(line, 0, UTF_8_MARK.length, UTF_8_MARK, 0, UTF_8_MARK.length);
        return marked ? Arrays.copyOfRange(line, UTF_8_MARK.length, line.length) : line;
    }

    private static byte[] withoutEnd(byte[] line) {
        int length = line.length;
        if (length > 0 && line[length - 1] == '\n') {
            length--;
        }
        if (length > 0 && length < line.length && line[length - 1] == '\r') {
            length--;
        }
        return length == line.length ? line : Arrays.copyOf(line, length);
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
