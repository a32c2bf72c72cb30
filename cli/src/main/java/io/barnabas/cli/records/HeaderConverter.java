package io.barnabas.cli.records;

import io.barnabas.net.common.record.BytesText;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code NAME=VALUE} from a command line as a header of records. */
final class HeaderConverter implements ITypeConverter<Header> {

    @Override
    public Header convert(String text) {
        try {
            return BytesText.header(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
