package io.barnabas.metadata.rules.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The wire format of the values of one type, without the key that stands before each. */
abstract class Format {

    private static final int VARINT = WireFormat.WIRETYPE_VARINT;
    private static final int FIXED64 = WireFormat.WIRETYPE_FIXED64;
    private static final int DELIMITED = WireFormat.WIRETYPE_LENGTH_DELIMITED;

    static final Format BOOL =
            scalar(VARINT, false, (out, value) -> out.varint(value ? 1 : 0), CodedInputStream::readBool);
    static final Format SHORT =
            scalar(VARINT, (short) 0, (out, value) -> out.varint(value), in -> (short) in.readInt32());
    static final Format ZIGZAG_INT = scalar(
            VARINT,
            0,
            (out, value) -> out.varint(Integer.toUnsignedLong(CodedOutputStream.encodeZigZag32(value))),
            CodedInputStream::readSInt32);
    static final Format LONG = scalar(VARINT, 0L, BackwardWriter::varint, CodedInputStream::readInt64);
    static final Format ZIGZAG_LONG = scalar(
            VARINT,
            0L,
            (out, value) -> out.varint(CodedOutputStream.encodeZigZag64(value)),
            CodedInputStream::readSInt64);
    static final Format FIXED_LONG = scalar(FIXED64, 0L, BackwardWriter::fixed64, CodedInputStream::readFixed64);
    static final Format DOUBLE = scalar(
            FIXED64, 0.0, (out, value) -> out.fixed64(Double.doubleToRawLongBits(value)), CodedInputStream::readDouble);
    static final Format STRING = scalar(
            DELIMITED,
            "",
            (out, value) -> out.bytes(value.getBytes(StandardCharsets.UTF_8)),
            CodedInputStream::readStringRequireUtf8);
    static final Format BYTES = scalar(DELIMITED, ByteString.EMPTY, BackwardWriter::bytes, CodedInputStream::readBytes);

    /** Protobuf's wire type, which stands in the key. */
    final int wireType;

    Format(int wireType) {
        this.wireType = wireType;
    }

    abstract void write(BackwardWriter out, Object value);

    abstract Object read(CodedInputStream in) throws IOException;

    /** Returns the value that a missing field stands for. */
    abstract Object missing() throws IOException;

    /** Whether a field with this value is left out. */
    boolean isImplied(Object value) {
        return false;
    }

    /** Reads a value. */
    @FunctionalInterface
    private interface Reader<T> {
        T read(CodedInputStream in) throws IOException;
    }

    private static <T> Format scalar(int wireType, T missing, BiConsumer<BackwardWriter, T> writer, Reader<T> reader) {
        return new Format(wireType) {
            @Override
            @SuppressWarnings("unchecked") // The schema chooses a format by the type of the values.
            void write(BackwardWriter out, Object value) {
                writer.accept(out, (T) value);
            }

            @Override
            Object read(CodedInputStream in) throws IOException {
                return reader.read(in);
            }

            @Override
            Object missing() {
                return missing;
            }

            @Override
            boolean isImplied(Object value) {
                return value.equals(missing);
            }
        };
    }

    /** Returns the format of an {@code int}. */
    static Format integer(int missing) {
        return scalar(VARINT, missing, (out, value) -> out.varint(value), CodedInputStream::readInt32);
    }

    /** Returns the format of an enum: the tags of its constants, or their names if they have none. */
    static Format ofEnum(Class<?> type) throws NoSuchFieldException {
        Map<Object, Object> written = new HashMap<>();
        Map<Object, Object> constants = new HashMap<>();
        Format format = STRING;
        for (Object constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name();
            Tag tag = type.getField(name).getAnnotation(Tag.class);
            Object form = tag == null ? name : (Object) tag.value();
            format = tag == null ? STRING : integer(0);
            written.put(constant, form);
            constants.put(form, constant);
        }
        return mapped(type, format, written, constants);
    }

    private static Format mapped(Class<?> type, Format format, Map<?, ?> written, Map<?, ?> constants) {
        return new Format(format.wireType) {
            @Override
            void write(BackwardWriter out, Object value) {
                // The map has all constants of the enum.
                format.write(out, Objects.requireNonNull(written.get(value)));
            }

            @Override
            Object read(CodedInputStream in) throws IOException {
                return constant(format.read(in));
            }

            @Override
            Object missing() throws IOException {
                return constant(format.missing());
            }

            private Object constant(Object form) throws NewerReleaseException {
                Object constant = constants.get(form);
                if (constant == null) {
                    throw new NewerReleaseException("an unknown " + words(type) + ", " + form);
                }
                return constant;
            }
        };
    }

    /** Returns the name of a type in words. */
    static String words(Class<?> type) {
        return type.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }
}
