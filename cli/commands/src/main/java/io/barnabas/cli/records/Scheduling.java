package io.barnabas.cli.records;

import io.barnabas.cli.shared.Durations;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import io.barnabas.net.common.text.TimeText;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The options with which {@code produce} schedules its records. */
final class Scheduling {

    /** An earlier time is a mistake, such as a number of minutes without its plus sign and unit. */
    private static final Instant EARLIEST = Instant.parse("2002-01-01T00:00:00Z");

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = DueConverter.class,
            description = "Deliver the records later: after a duration such as +15m, or at a time such as"
                    + " '2027-06-30 09:00' (UTC) or 2027-06-30T09:00+01:00. The topic needs delay.enable=true.")
    private @Nullable Due due;

    @Option(names = "--replace", description = "With --at: first cancel the waiting records that have the same key.")
    private boolean replace;

    /**
     * The header that says when records are due.
     *
     * @param time empty for a duration
     */
    record Due(String header, String value, Optional<Instant> time) {}

    static final class DueConverter implements ITypeConverter<Due> {
        @Override
        public Due convert(String text) {
            if (text.startsWith("+")) {
                return new Due(
                        ScheduleHeaders.AFTER,
                        Durations.parse(text.substring(1)).toMillis() + "ms",
                        Optional.empty());
            }
            if (isDuration(text)) {
                throw new TypeConversionException("a duration needs a plus sign: write '+" + text + "'");
            }
            String reason = "";
            try {
                Instant time = Instant.ofEpochMilli(TimeText.parse(text, Instant.now()));
                if (time.isAfter(EARLIEST)) {
                    return new Due(ScheduleHeaders.AT, time.toString(), Optional.of(time));
                }
            } catch (DateTimeException | IllegalArgumentException e) {
                reason = "; " + e.getMessage();
            }
            throw new TypeConversionException("'" + text + "' is neither a duration such as +15m, nor a time such as"
                    + " '2027-06-30 09:00' (UTC) or 2027-06-30T09:00+01:00" + reason);
        }

        private static boolean isDuration(String text) {
            try {
                var _ = Durations.parse(text);
                return true;
            } catch (TypeConversionException e) {
                return false;
            }
        }
    }

    boolean isWanted() {
        return due != null;
    }

    /**
     * Refuses options that contradict each other, and warns of a time that has passed.
     *
     * @param choosesPlaceOrTime whether an option gives the records a partition or a timestamp
     */
    void check(CommandLine command, boolean hasKeys, boolean choosesPlaceOrTime) {
        if (replace && (due == null || !hasKeys)) {
            throw new ParameterException(
                    command, "--replace needs --at, and records with keys (--key-separator, --key-field)");
        }
        if (due == null) {
            return;
        }
        if (choosesPlaceOrTime) {
            throw new ParameterException(
                    command,
                    "--at cannot be combined with --partition or --timestamp-field: a record gets its"
                            + " partition and its timestamp when it is delivered");
        }
        due.time()
                .filter(Instant.now()::isAfter)
                .ifPresent(time -> command.getErr()
                        .println("warning: " + time + " has passed, so the records are delivered immediately"));
    }

    /** Returns the request for a record's delivery; without {@code --at}, the record itself. */
    ProducerRecord<byte[], byte[]> apply(ProducerRecord<byte[], byte[]> record, String scheduleTopic) {
        if (due == null) {
            return record;
        }
        ProducerRecord<byte[], byte[]> request =
                new ProducerRecord<>(scheduleTopic, null, record.key(), record.value(), record.headers());
        request.headers().add(due.header(), due.value().getBytes(StandardCharsets.US_ASCII));
        if (replace) {
            request.headers().add(ScheduleHeaders.REPLACE, new byte[0]);
        }
        return request;
    }
}
