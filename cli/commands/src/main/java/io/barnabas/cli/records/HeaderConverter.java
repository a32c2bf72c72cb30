package io.barnabas.cli.records;

import io.barnabas.net.common.record.BytesText;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code NAME=VALUE}, or rpk's {@code NAME:VALUE}, from a command line as a header of records. */
final class HeaderConverter implements ITypeConverter<Header> {

    /**
     * The first separator counts, except after a name with a namespace, as in {@code dc:title=Emma}. Equals signs at the very
     * end, as in {@code sig:YQ==}, are the padding of Base64.
     */
    private static final Pattern WITH_EQUALS = Pattern.compile("[^:=]*=|[\\p{L}\\w.:/-]+=+[^=]");

    @Override
    public Header convert(String text) {
        if (WITH_EQUALS.matcher(text).lookingAt()) {
            return BytesText.header(text);
        }
        String[] parts = text.split(":", 2);
        if (parts.length < 2 || parts[0].isBlank()) {
            throw new TypeConversionException("the header '" + text + "' is neither NAME=VALUE nor NAME:VALUE");
        }
        return new RecordHeader(parts[0].strip(), BytesText.bytes(parts[1].strip()));
    }
}
