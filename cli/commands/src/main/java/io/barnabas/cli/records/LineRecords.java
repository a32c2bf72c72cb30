package io.barnabas.cli.records;

import io.barnabas.cli.shared.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Reads records from the lines of an input, one after the other. */
final class LineRecords implements AutoCloseable {

    private final Lines lines;
    private final boolean whole;
    private final RecordSource source;
    private final UnaryOperator<ProducerRecord<byte[], byte[]>> address;

    /**
     * @param whole whether each line is a record with all its parts, as JSON
     * @param address adds to each record what the command line says
     */
    LineRecords(
            InputStream input,
            boolean whole,
            RecordSource source,
            UnaryOperator<ProducerRecord<byte[], byte[]>> address) {
        this.lines = new Lines(input);
        this.whole = whole;
        this.source = source;
        this.address = address;
    }

    /** A record with the number of its line. */
    record Next(ProducerRecord<byte[], byte[]> record, long line) {}

    /** The number of the line that was read last. */
    long line() {
        return lines.number();
    }

    boolean hasOnlyCarriageReturns() {
        return lines.hasOnlyCarriageReturns();
    }

    /** The number of bytes that were read of the input. */
    long bytes() {
        return lines.read();
    }

    /**
     * Returns the next record, or null after the last.
     *
     * @throws CommandFailedException that names the line when it is no record
     */
    @Nullable
    Next next() throws IOException {
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            try {
                Optional<ProducerRecord<byte[], byte[]>> record = record(line);
                if (record.isPresent()) {
                    return new Next(address.apply(record.get()), lines.number());
                }
            } catch (CommandFailedException e) {
                throw new CommandFailedException("line " + lines.number() + ": " + e.getMessage(), e);
            }
        }
        return null;
    }

    private Optional<ProducerRecord<byte[], byte[]>> record(byte[] line) {
        if (whole) {
            String text = RecordSource.text(line);
            return text.isBlank() ? Optional.empty() : RecordText.read(source.topic(), text);
        }
        return source.skips(line) ? Optional.empty() : Optional.of(source.record(line));
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
