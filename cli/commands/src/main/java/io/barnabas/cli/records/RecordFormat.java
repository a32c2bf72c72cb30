package io.barnabas.cli.records;

import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.net.schema.format.DecodedRecord;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A template with placeholders for the parts of a record. Where kcat and rpk disagree, a letter has kcat's meaning. */
final class RecordFormat {

    static final String FORMS =
            "%%t topic, %%p partition, %%o offset, %%k key, %%v or %%s value, %%K and %%S their lengths (-1 for null),"
                    + " %%V the value's length (0 for null), %%T or %%d time, %%h headers, %%%% a percent sign, and \\n, \\t, \\xNN and \\\\.";

    /** Without a placeholder, such text is meant as the name of a format. A single sign can serve to count records. */
    private static final Pattern NAME = Pattern.compile("\\A\\z|\\p{L}{2}");

    private final List<Part> parts = new ArrayList<>();

    /** A placeholder, or the text between two. */
    private interface Part {
        Object of(ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded);
    }

    private RecordFormat(String text) {
        if (text.equals("json")) {
            parts.add(
                    (record, decoded) -> (RecordText.rpkJson(record, decoded) + "\n").getBytes(StandardCharsets.UTF_8));
            return;
        }
        FormatText format = FormatText.parse(text);
        if (format.letters().isEmpty() && NAME.matcher(format.literal(0)).find()) {
            throw new TypeConversionException(
                    "'" + text + "' would print nothing of a record; expected json, or placeholders as in '%k %v\\n'");
        }
        for (int i = 0; i < format.literals().size(); i++) {
            byte[] literal = format.literals().get(i);
            parts.add((_, _) -> literal);
            if (i < format.letters().length()) {
                parts.add(part(format.letters().charAt(i)));
            }
        }
    }

    private static Part part(char letter) {
        return switch (letter) {
            case 'k' -> (record, decoded) -> bytes(record.key(), decoded.key());
            case 'v', 's' -> (record, decoded) -> bytes(record.value(), decoded.value());
            case 't' -> (record, _) -> record.topic();
            case 'p' -> (record, _) -> record.partition();
            case 'o' -> (record, _) -> record.offset();
            case 'T', 'd' -> (record, _) -> record.timestamp();
            case 'K' -> (record, _) -> record.serializedKeySize();
            case 'S' -> (record, _) -> record.serializedValueSize();
            case 'V' -> (record, _) -> Math.max(0, record.serializedValueSize());
            case 'h' -> (record, _) -> headers(record);
            default ->
                throw new TypeConversionException("'%" + letter
                        + "' is not a known placeholder; use '--output json', or " + FORMS.replace("%%", "%"));
        };
    }

    /** Prints a record; bytes that are not decoded are written as they are. */
    void print(PrintWriter out, ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded) {
        for (Part part : parts) {
            Object shown = part.of(record, decoded);
            if (shown instanceof byte[] bytes) {
                StandardOutput.write(out, bytes);
            } else {
                out.print(shown);
            }
        }
    }

    private static byte[] bytes(byte[] bytes, Optional<DecodedRecord.Part> decoded) {
        return decoded.map(part -> part.json().getBytes(StandardCharsets.UTF_8)).orElseGet(() -> bytes(bytes));
    }

    private static byte[] bytes(byte[] bytes) {
        return bytes == null ? new byte[0] : bytes;
    }

    private static byte[] headers(ConsumerRecord<byte[], byte[]> record) {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        for (Header header : record.headers()) {
            shown.writeBytes(((shown.size() == 0 ? "" : ",") + header.key() + "=").getBytes(StandardCharsets.UTF_8));
            shown.writeBytes(header.value() == null ? "NULL".getBytes(StandardCharsets.UTF_8) : header.value());
        }
        return shown.toByteArray();
    }

    /** Parses a format from a command line. */
    static final class Converter implements ITypeConverter<RecordFormat> {
        @Override
        public RecordFormat convert(String text) {
            return new RecordFormat(text);
        }
    }
}
