package io.barnabas.cli.records;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Times;
import io.barnabas.net.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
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
 * @param timestampFormat the format of that field, empty for the formats that {@link Times} reads
 * @param jsonValues whether values are JSON that is encoded later
 */
record RecordSource(
        String topic,
        Optional<String> keySeparator,
        Optional<String> keyField,
        Optional<String> timestampField,
        Optional<DateTimeFormatter> timestampFormat,
        boolean jsonValues) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int EXCERPT = 80;

    /** Whether an empty line is no record, but the end of a file or a gap in it. */
    boolean skips(byte[] line) {
        return (isJson() || jsonValues)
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
            JsonNode json = parse(text);
            byte[] key = keyField.map(field -> field(json, field, text).getBytes(StandardCharsets.UTF_8))
                    .orElse(null);
            Long timestamp = timestampField
                    .map(field -> timestamp(field(json, field, text)))
                    .orElse(null);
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
                    "not UTF-8, as JSON has to be; 'iconv -f latin1 -t utf-8' converts a file: "
                            + excerpt(new String(line, StandardCharsets.ISO_8859_1)),
                    e);
        }
    }

    /** @throws CommandFailedException when the line is no JSON */
    static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new CommandFailedException("not a JSON line: " + excerpt(line), e);
        }
    }

    private static String field(JsonNode json, String field, String line) {
        JsonNode own = json.path(field);
        // As in --where: customer.city is the city in the customer, unless a field bears the whole name.
        JsonNode value = own.isMissingNode() ? json.at("/" + field.replace('.', '/')) : own;
        if (value.isMissingNode() || value.isNull() || value.isContainerNode()) {
            throw new CommandFailedException("no field '" + field + "' in the line: " + excerpt(line));
        }
        return value.asText();
    }

    private long timestamp(String text) {
        try {
            return timestampFormat.isPresent()
                    ? LocalDateTime.parse(text, timestampFormat.get())
                            .toInstant(ZoneOffset.UTC)
                            .toEpochMilli()
                    : Times.parse(text, Instant.now());
        } catch (DateTimeException e) {
            throw new CommandFailedException(
                    "'" + text + "' is no time; give its form with --timestamp-format, for example 'yyyy/MM/dd HH:mm'",
                    e);
        }
    }

    static String excerpt(String line) {
        return line.length() <= EXCERPT ? line : line.substring(0, EXCERPT) + "...";
    }
}
