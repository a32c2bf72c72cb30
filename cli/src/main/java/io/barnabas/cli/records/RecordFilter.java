package io.barnabas.cli.records;

import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.record.JsonField;
import io.barnabas.net.schema.format.DecodedRecord;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select records by their contents, as the console's fields do. */
public final class RecordFilter {

    @Option(
            names = "--contains",
            paramLabel = "TEXT",
            description = "Print only records that contain this text in the key, the value or a header.")
    private @Nullable String text;

    @Option(
            names = "--where",
            paramLabel = "FIELD=VALUE",
            converter = FieldConverter.class,
            description =
                    "Print only records whose JSON value, decoded if necessary, has a field that passes this test, such"
                            + " as customer.city=Rome or 'delay>120'. The operators are =, !=, <, <=, > and >=.")
    private @Nullable JsonField field;

    /** Whether a record is selected; it is decoded only when there is something to look for. */
    public boolean test(ConsumerRecord<byte[], byte[]> record, Supplier<DecodedRecord> decoding) {
        DecodedRecord decoded = text == null && field == null ? DecodedRecord.NONE : decoding.get();
        return (text == null
                        || decoded.contains(text)
                        || contains(record, letters(text.getBytes(StandardCharsets.UTF_8))))
                && (field == null || (record.value() != null && field.test(json(record, decoded))));
    }

    private static String json(ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded) {
        return decoded.value().map(DecodedRecord.Part::json).orElseGet(() -> BytesText.of(record.value()));
    }

    private static boolean contains(ConsumerRecord<byte[], byte[]> record, String wanted) {
        return letters(record.key()).contains(wanted)
                || letters(record.value()).contains(wanted)
                || StreamSupport.stream(record.headers().spliterator(), false)
                        .anyMatch(header -> letters(header.key().getBytes(StandardCharsets.UTF_8))
                                        .contains(wanted)
                                || letters(header.value()).contains(wanted));
    }

    /** Returns a character for each byte, so that bytes that are no text can be searched as well. */
    private static String letters(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Parses {@code city=Rome}. */
    static final class FieldConverter implements ITypeConverter<JsonField> {
        @Override
        public JsonField convert(String text) {
            try {
                return JsonField.of(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
