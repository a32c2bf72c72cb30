package io.barnabas.cli.records;

import io.barnabas.cli.shared.Output;
import io.barnabas.net.schema.format.DecodedRecord;
import java.io.PrintWriter;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for printing records. */
public final class Printing {

    @Mixin
    private Output output;

    @Option(
            names = {"-f", "--format"},
            paramLabel = "TEXT",
            converter = RecordFormat.Converter.class,
            description =
                    "The output format of each record: json for the JSON of rpk, or a template. The placeholders are "
                            + RecordFormat.FORMS)
    private @Nullable RecordFormat format;

    private boolean namesTopics;

    /** Sets whether each line names the record's topic, for people. */
    public void nameTopics(boolean isWanted) {
        namesTopics = isWanted;
    }

    /** Prints only the value of a record, unless the options ask for a format or for JSON. */
    void printValue(PrintWriter out, ConsumerRecord<byte[], byte[]> record, Decoder decoder) {
        if (format == null && !output.isJson()) {
            new RecordFormat.Converter().convert("%s\n").print(out, record, decoder.shown(record.topic(), record));
        } else {
            print(out, record, decoder);
        }
    }

    public void print(PrintWriter out, ConsumerRecord<byte[], byte[]> record, Decoder decoder) {
        DecodedRecord decoded = decoder.shown(record.topic(), record);
        if (format != null) {
            format.print(out, record, decoded);
        } else {
            String topic = namesTopics && output.format() == Output.Format.TABLE ? record.topic() + ":" : "";
            out.println(topic + RecordText.of(record, decoded, output.format()));
        }
    }
}
