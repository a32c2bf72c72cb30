package io.barnabas.cli.records;

import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.text.TimePattern;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say how {@code produce} turns a line into a record. */
final class LineOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--key-separator",
            paramLabel = "TEXT",
            description = "The text that separates the key from the value in each line. Blank lines are skipped.")
    private Optional<String> keySeparator = Optional.empty();

    @Option(
            names = {"-f", "--format"},
            converter = FormatText.Converter.class,
            paramLabel = "TEXT",
            description = "The format of each line, with the placeholders of kcat and rpk: '%%v', or '%%k:%%v'"
                    + " with any separator.")
    private Optional<FormatText> lineFormat = Optional.empty();

    @Option(
            names = "--key-field",
            paramLabel = "FIELD",
            description = "Parse each line as JSON and use this field as the key.")
    private Optional<String> keyField = Optional.empty();

    @Option(
            names = "--timestamp-field",
            paramLabel = "FIELD",
            description = "Parse each line as JSON and use this field as the timestamp.")
    private Optional<String> timestampField = Optional.empty();

    @Option(
            names = "--timestamp-format",
            paramLabel = "PATTERN",
            description = "The format of the timestamp field, as a Java date and time pattern. Times without a"
                    + " zone are UTC (default: ISO 8601, or a numeric epoch time).")
    private Optional<String> timestampFormat = Optional.empty();

    @Option(
            names = "--records",
            description = "Read each line as a complete record with key, headers and timestamp, as written by"
                    + " 'partition tail --output json' and by the console's export.")
    private boolean wholeRecords;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            converter = HeaderConverter.class,
            description =
                    "Add a header to each record; NAME:VALUE works too. May be repeated, even with the same name.")
    private List<Header> headers = List.of();

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "The key of all records.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = {"-Z", "--tombstone"},
            description = "Send empty values as tombstones (null).")
    private boolean tombstones;

    /** Checks the options, and returns the parser of lines. */
    RecordSource source(String topic, boolean encodesValues) {
        refuseIgnoredOptions();
        headers.stream()
                .map(Header::key)
                .filter(name -> name.contains(":"))
                .forEach(name -> spec.commandLine()
                        .getErr()
                        .println("warning: the header is named '" + name
                                + "'; to end its name at the colon, as rpk does, write = there"));
        boolean skipsBlankLines = encodesValues && !(tombstones && key.isPresent());
        return new RecordSource(topic, separator(), keyField, timestampField, format(), skipsBlankLines);
    }

    boolean areWholeRecords() {
        return wholeRecords;
    }

    boolean hasKeys() {
        return key.isPresent() || linesHaveKeys();
    }

    private boolean linesHaveKeys() {
        return wholeRecords || keyField.isPresent() || separator().isPresent();
    }

    /** Applies the options that are the same for all lines. */
    ProducerRecord<byte[], byte[]> complete(ProducerRecord<byte[], byte[]> record) {
        headers.forEach(record.headers()::add);
        boolean isTombstone = record.value() == null || (tombstones && record.value().length == 0);
        return new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp(),
                key.map(BytesText::bytes).orElse(record.key()),
                isTombstone ? null : record.value(),
                record.headers());
    }

    /** Refuses options that would have no effect, since the records would then lack the key or the time that was asked for. */
    private void refuseIgnoredOptions() {
        if (timestampFormat.isPresent() && timestampField.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--timestamp-format needs --timestamp-field");
        }
        boolean readsFields = keyField.isPresent() || timestampField.isPresent();
        if (key.isPresent() && linesHaveKeys()) {
            throw new ParameterException(
                    spec.commandLine(), "--key cannot be combined with options that read a key from each line");
        }
        if (key.filter(String::isEmpty).isPresent()) {
            throw new ParameterException(
                    spec.commandLine(), "--key is empty; leave it out for no key, or write 'base64:' for an empty key");
        }
        if (tombstones && readsFields) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--tombstone needs empty values, which have no fields; use --key or --key-separator");
        }
        if (Stream.of(wholeRecords, readsFields, separator().isPresent())
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a line is either a whole record (--records), JSON with fields (--key-field,"
                            + " --timestamp-field), or a key and a value (--key-separator, --format); use the"
                            + " options of only one of these formats");
        }
    }

    private Optional<String> separator() {
        if (lineFormat.isEmpty()) {
            return keySeparator.map(text -> text.replace("\\t", "\t"));
        }
        FormatText format = lineFormat.get();
        Optional<String> separator =
                format.letters().startsWith("k") ? Optional.of(format.literal(1)) : Optional.empty();
        boolean isLine = format.letters().matches("k?[vs]")
                && format.literal(0).isEmpty()
                && format.literal(format.letters().length()).matches("\n?")
                // U+FFFD stands for bytes that are not UTF-8.
                && separator.stream().allMatch(text -> text.matches("[^\\n\\x{FFFD}]+"));
        if (!isLine || keySeparator.isPresent()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--format must be '%v', or '%k' and '%v' on one line with text between them, and cannot be"
                            + " combined with --key-separator; for other parts of a record, use --records");
        }
        return separator;
    }

    private Optional<TimePattern> format() {
        try {
            return timestampFormat.map(pattern -> TimePattern.of(pattern, Locale.getDefault(Locale.Category.FORMAT)));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "--timestamp-format '" + timestampFormat.get() + "': " + e.getMessage());
        }
    }
}
