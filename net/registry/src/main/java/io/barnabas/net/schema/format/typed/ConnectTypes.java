package io.barnabas.net.schema.format.typed;

import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The logical types of Kafka Connect and Debezium, which a schema marks only by a name. */
public final class ConnectTypes {
    public static final String DECIMAL = "org.apache.kafka.connect.data.Decimal";

    /** Printing a decimal takes more than linear time in its digits. */
    private static final int MAX_DIGITS = 1_000;

    /** PostgreSQL's infinite dates and timestamps become these, which every reader can show. */
    private static final LocalDateTime FIRST = LocalDateTime.of(1, 1, 1, 0, 0);

    private static final LocalDateTime LAST = LocalDateTime.of(9999, 12, 31, 23, 59, 59, 999_999_000);
    private static final double NEAR_LIMIT = 0.999;

    private ConnectTypes() {}

    /** A type, and the conversion of the values that a payload has for it. */
    public record Logical(DataType type, Conversion conversion) {}

    /** Converts a number, a text, or the fields of a struct. It throws a {@link RuntimeException} for an invalid one. */
    public interface Conversion {
        /** @param onInexact is run if the result lacks something of the value */
        Object convert(Object stored, Runnable onInexact);
    }

    public static Optional<Logical> named(String name) {
        if (!name.startsWith("io.debezium.") && !name.startsWith("org.apache.kafka.connect.data.")) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (name) {
                    case "io.debezium.time.Date", "org.apache.kafka.connect.data.Date" ->
                        new Logical(Scalar.DATE, ConnectTypes::days);
                    case "org.apache.kafka.connect.data.Timestamp" -> timestamp(Scalar.TIMESTAMP, ChronoUnit.MILLIS);
                    case "io.debezium.time.Timestamp" -> timestamp(Scalar.LOCAL_TIMESTAMP, ChronoUnit.MILLIS);
                    case "io.debezium.time.MicroTimestamp" -> timestamp(Scalar.LOCAL_TIMESTAMP, ChronoUnit.MICROS);
                    case "io.debezium.time.NanoTimestamp" -> timestamp(Scalar.LOCAL_TIMESTAMP, ChronoUnit.NANOS);
                    case "io.debezium.time.ZonedTimestamp" -> new Logical(Scalar.TIMESTAMP, ConnectTypes::zoned);
                    case "io.debezium.time.Time", "org.apache.kafka.connect.data.Time" -> time(ChronoUnit.MILLIS);
                    case "io.debezium.time.MicroTime" -> time(ChronoUnit.MICROS);
                    case "io.debezium.time.NanoTime" -> time(ChronoUnit.NANOS);
                    case "io.debezium.data.VariableScaleDecimal" ->
                        new Logical(Scalar.STRING, (stored, _) -> {
                            Object[] fields = (Object[]) stored;
                            return decimal((ByteBuffer) fields[1], ((Number) fields[0]).intValue())
                                    .toPlainString();
                        });
                    default -> null;
                });
    }

    /**
     * Returns the decimal with these digits in two's complement.
     *
     * @throws ArithmeticException if it is too long to print
     */
    public static BigDecimal decimal(ByteBuffer unscaled, int scale) {
        if (unscaled.remaining() > MAX_DIGITS / 2 || Math.abs((long) scale) > MAX_DIGITS) {
            throw new ArithmeticException("a decimal has more than " + MAX_DIGITS + " digits");
        }
        byte[] bytes = new byte[unscaled.remaining()];
        unscaled.get(unscaled.position(), bytes);
        return new BigDecimal(bytes.length == 0 ? BigInteger.ZERO : new BigInteger(bytes), scale);
    }

    /** Returns the value of a timestamp. */
    public static long micros(Instant time, Runnable onInexact) {
        if (time.getNano() % 1000 != 0) {
            onInexact.run();
        }
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000), time.getNano() / 1000);
    }

    private static LocalDateTime infinity(boolean isPositive, Runnable onInexact) {
        onInexact.run();
        return isPositive ? LAST : FIRST;
    }

    private static Object days(Object stored, Runnable onInexact) {
        int days = Math.toIntExact(((Number) stored).longValue());
        return Math.abs((double) days / Integer.MAX_VALUE) > NEAR_LIMIT
                ? (int) infinity(days > 0, onInexact).toLocalDate().toEpochDay()
                : days;
    }

    private static Logical timestamp(Scalar type, ChronoUnit unit) {
        return new Logical(type, (stored, onInexact) -> {
            long count = ((Number) stored).longValue();
            return micros(
                    Math.abs((double) count / Long.MAX_VALUE) > NEAR_LIMIT
                            ? infinity(count > 0, onInexact).toInstant(ZoneOffset.UTC)
                            : Instant.EPOCH.plus(count, unit),
                    onInexact);
        });
    }

    private static Object zoned(Object stored, Runnable onInexact) {
        String text = stored.toString();
        return micros(
                text.endsWith("infinity")
                        ? infinity(!text.startsWith("-"), onInexact).toInstant(ZoneOffset.UTC)
                        : OffsetDateTime.parse(text).toInstant(),
                onInexact);
    }

    /** Spark cannot read a column of times. PostgreSQL has 24:00:00, and MySQL has longer and negative ones. */
    private static Logical time(ChronoUnit unit) {
        return new Logical(Scalar.STRING, (stored, _) -> {
            Duration time = Duration.of(((Number) stored).longValue(), unit);
            long hours = time.abs().toHours();
            String rest = DateTimeFormatter.ISO_LOCAL_TIME.format(
                    LocalTime.MIDNIGHT.plus(time.abs().minusHours(hours)));
            return (time.isNegative() ? "-" : "") + (hours < 10 ? "0" : "") + hours + rest.substring(2);
        });
    }
}
