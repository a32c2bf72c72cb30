package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.barnabas.net.schema.format.typed.ConnectTypes;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The messages of Google and Confluent that stand for a date, a time or a decimal. */
final class CommonTypes {
    /** The numbers of the option {@code confluent.field_meta}, and of its map {@code params}. */
    private static final int FIELD_META = 1088;

    private static final int PARAMS = 2;

    private CommonTypes() {}

    /** @param conversion throws {@link ArithmeticException} or {@link DateTimeException} for a value that the type cannot hold */
    record Common(DataType type, Function<Message, @Nullable Object> conversion) {}

    static Optional<Common> of(Descriptor type, Map<String, String> parameters) {
        return Optional.ofNullable(
                switch (type.getFullName()) {
                    case "google.type.Date" -> new Common(Scalar.DATE, CommonTypes::days);
                    case "google.type.TimeOfDay" -> new Common(Scalar.STRING, CommonTypes::time);
                    case "google.type.Decimal" -> new Common(Scalar.STRING, message -> field(message, 1));
                    case "confluent.type.Decimal" -> decimal(parameters);
                    default -> null;
                });
    }

    /** Returns the parameters that a field has in Confluent's option. */
    static Map<String, String> parameters(FieldDescriptor field) {
        Map<String, String> parameters = new HashMap<>();
        for (ByteString meta : parts(field.getOptions().toByteString(), FIELD_META)) {
            for (ByteString entry : parts(meta, PARAMS)) {
                parameters.put(
                        ByteString.copyFrom(parts(entry, 1)).toStringUtf8(),
                        ByteString.copyFrom(parts(entry, 2)).toStringUtf8());
            }
        }
        return parameters;
    }

    private static List<ByteString> parts(ByteString message, int number) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList();
        } catch (InvalidProtocolBufferException _) {
            // A schema may give that number to an option of its own.
            return List.of();
        }
    }

    private static Optional<Integer> number(@Nullable String text) {
        return Optional.ofNullable(text)
                .filter(digits -> digits.matches("\\d{1,9}"))
                .map(Integer::valueOf);
    }

    private static Object field(Message message, int number) {
        return message.getField(message.getDescriptorForType().findFieldByNumber(number));
    }

    private static @Nullable Object days(Message date) {
        int year = (int) field(date, 1);
        if (date.getAllFields().isEmpty()) {
            return null;
        } else if (year == 0) {
            throw new DateTimeException("it has no year");
        }
        return Math.toIntExact(
                LocalDate.of(year, (int) field(date, 2), (int) field(date, 3)).toEpochDay());
    }

    private static Object time(Message time) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(
                LocalTime.of((int) field(time, 1), (int) field(time, 2), (int) field(time, 3), (int) field(time, 4)));
    }

    /** Each value has a scale of its own, so a field that declares none becomes text. */
    private static Common decimal(Map<String, String> parameters) {
        Function<Message, BigDecimal> number = message ->
                ConnectTypes.decimal(((ByteString) field(message, 1)).asReadOnlyByteBuffer(), (int) field(message, 3));
        return number(parameters.get("scale"))
                .flatMap(scale -> DataType.Decimal.of(
                        number(parameters.get("precision")).orElse(DataType.Decimal.MAX_PRECISION), scale))
                .map(type -> new Common(
                        type,
                        message -> type.exactly(number.apply(message))
                                .orElseThrow(
                                        () -> new ArithmeticException("it has more digits than its field declares"))))
                .orElseGet(() -> new Common(
                        Scalar.STRING, message -> number.apply(message).toPlainString()));
    }
}
