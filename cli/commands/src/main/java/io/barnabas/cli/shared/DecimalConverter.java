package io.barnabas.cli.shared;

import io.barnabas.net.common.text.AmountText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a decimal number from a command line. Java's own parser would accept {@code NaN}, and read {@code 1d} as 1. */
public final class DecimalConverter implements ITypeConverter<Double> {

    @Override
    public Double convert(String text) {
        try {
            return AmountText.number(text).doubleValue();
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
