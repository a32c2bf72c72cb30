package io.barnabas.cli.records;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.FieldPath;
import io.barnabas.net.common.text.TimePattern;
import io.barnabas.net.common.text.TimeText;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.Surrogates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Creates records from lines: the value is the line's bytes as they are, which have to be text only where fields are read.
 *
 * @param topic the topic of the records
 * @param keySeparator the text between key and value, empty when a line is all value
 * @param keyField the field of a JSON line that is the key
 * @param timestampField the field of a JSON line that is the record's timestamp
 * @param timestampFormat the format of that field, empty for the formats that {@link TimeText} reads
 * @param skipsBlankLines whether a blank line is no record, as for JSON that is encoded later
 */
record RecordSource(
        String topic,
        Optional<String> keySeparator,
        Optional<String> keyField,
        Optional<String> timestampField,
        Optional<TimePattern> timestampFormat,
        boolean skipsBlankLines) {

    private static final int EXCERPT = 80;

    /** Whether an empty line is no record, but the end of a file or a gap in it. */
    boolean skips(byte[] line) {
        return (isJson() || skipsBlankLines)
                ? new String(line, StandardCharsets.UTF_8).isBlank()
                : keySeparator.isPresent() && line.length == 0;
    }

    private boolean isJson() {
        return keyField.isPresent() || timestampField.isPresent();
    }

    /**
     * Returns the record of one line.
     *
     * @throws CommandFailedException when the line does not match the options
     */
    ProducerRecord<byte[], byte[]> record(byte[] line) {
        if (isJson()) {
            String text = text(line);
            byte[] key = keyField.map(field -> key(field, text)).orElse(null);
            Long timestamp =
                    timestampField.map(field -> timestamp(field(field, text))).orElse(null);
            return new ProducerRecord<>(topic, null, timestamp, key, line);
        }
        if (keySeparator.isPresent()) {
            byte[] separator = keySeparator.get().getBytes(StandardCharsets.UTF_8);
            int at = indexOf(line, separator);
            if (at < 0) {
                throw new CommandFailedException("no key separator '" + keySeparator.get() + "' in the line: "
                        + excerpt(new String(line, StandardCharsets.UTF_8)));
            }
            return new ProducerRecord<>(
                    topic, Arrays.copyOf(line, at), Arrays.copyOfRange(line, at + separator.length, line.length));
        }
        return new ProducerRecord<>(topic, line);
    }

    private static int indexOf(byte[] line, byte[] wanted) {
        for (int at = 0; at <= line.length - wanted.length; at++) {
            if (Arrays.equals(line, at, at + wanted.length, wanted, 0, wanted.length)) {
                return at;
            }
        }
        return -1;
    }

    /** @throws CommandFailedException when the line is no text */
    static String text(byte[] line) {
        try {
            return UserText.decode(line);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "not UTF-8, which JSON requires (convert the file with 'iconv -f latin1 -t utf-8'): "
                            + excerpt(new String(line, StandardCharsets.ISO_8859_1)),
                    e);
        }
    }

    /** @throws CommandFailedException when the line is no JSON */
    static JsonNode parse(String line) {
        try {
            return JsonText.read(line);
        } catch (InvalidJsonException e) {
            throw new CommandFailedException("not a JSON line: " + e.getMessage(), e);
        }
    }

    private static String field(String field, String line) {
        Optional<FieldPath.Value> value;
        try {
            value = new FieldPath(field).only(line);
        } catch (InvalidJsonException e) {
            throw new CommandFailedException("not a JSON line: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(e.getMessage() + " in the line: " + excerpt(line), e);
        }
        return value.filter(found -> found.token().isScalarValue() && found.token() != JsonToken.VALUE_NULL)
                .orElseThrow(() -> new CommandFailedException("no field '" + field + "' in the line: " + excerpt(line)))
                .text();
    }

    private static byte[] key(String field, String line) {
        String key = field(field, line);
        Surrogates.validationError(key).ifPresent(reason -> {
            throw new CommandFailedException("field '" + field + "' cannot be the key: " + reason);
        });
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private long timestamp(String text) {
        long millis;
        try {
            millis = timestampFormat.isPresent()
                    ? timestampFormat.get().parse(text)
                    : TimeText.parse(text, Instant.now());
        } catch (DateTimeException e) {
            throw new CommandFailedException(
                    "'" + text + "' is not a valid time: " + e.getMessage()
                            + (timestampFormat.isPresent()
                                    ? ""
                                    : "; for another format, use --timestamp-format, for example 'yyyy/MM/dd HH:mm'"),
                    e);
        }
        if (millis < 0) {
            throw new CommandFailedException("'" + text + "' is " + Instant.ofEpochMilli(millis)
                    + ", and the timestamp of a record cannot be before 1970");
        }
        return millis;
    }

    static String excerpt(String line) {
        return Words.shortened(line, EXCERPT);
    }
}
