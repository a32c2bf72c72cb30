package io.barnabas.cli.records;

import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.net.schema.format.DecodedRecord;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A template with placeholders for the parts of a record, in the letters of kcat. */
final class RecordFormat {

    static final String FORMS =
            "%%t topic, %%p partition, %%o offset, %%k key, %%v or %%s value, %%K and %%S their lengths, %%T time, %%h headers,"
                    + " %%%% a percent sign, and \\n, \\t and \\\\.";

    private final List<Part> parts = new ArrayList<>();

    /** A placeholder, or the text between two. */
    private interface Part {
        Object of(ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded);
    }

    private RecordFormat(String text) {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            boolean isLast = i + 1 == text.length();
            if (letter == '%' && !isLast) {
                String before = words.toString();
                words.setLength(0);
                parts.add((record, decoded) -> before);
                parts.add(part(text.charAt(++i)));
            } else if (letter == '\\' && !isLast) {
                words.append(escaped(text.charAt(++i)));
            } else {
                words.append(letter);
            }
        }
        parts.add((record, decoded) -> words);
    }

    private static char escaped(char letter) {
        return switch (letter) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case '0' -> '\0';
            default -> letter;
        };
    }

    private static Part part(char letter) {
        return switch (letter) {
            case 'k' -> (record, decoded) -> bytes(record.key(), decoded.key());
            case 'v', 's' -> (record, decoded) -> bytes(record.value(), decoded.value());
            default -> {
                Function<ConsumerRecord<byte[], byte[]>, Object> field = field(letter);
                yield (record, decoded) -> field.apply(record);
            }
        };
    }

    private static Function<ConsumerRecord<byte[], byte[]>, Object> field(char letter) {
        return switch (letter) {
            case 't' -> ConsumerRecord::topic;
            case 'p' -> ConsumerRecord::partition;
            case 'o' -> ConsumerRecord::offset;
            case 'T' -> ConsumerRecord::timestamp;
            case 'K' -> ConsumerRecord::serializedKeySize;
            case 'S' -> ConsumerRecord::serializedValueSize;
            case 'h' -> RecordFormat::headers;
            case '%' -> record -> "%";
            default -> throw new TypeConversionException("'%" + letter + "' is not a known placeholder");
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
            shown.writeBytes(bytes(header.value()));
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
