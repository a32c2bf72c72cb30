package io.barnabas.metadata.rules.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A component on the wire: no field, one, or several with the same number. */
abstract class Field {

    final int number;
    final Format format;

    Field(int number, Format format) {
        this.number = number;
        this.format = format;
    }

    abstract void write(BackwardWriter out, Object value);

    /** Returns the component's value. */
    abstract Object value(@Nullable Object read) throws IOException;

    /** Reads one more field; {@code before} is the result of the last one with this number. */
    Object read(@Nullable Object before, int wireType, CodedInputStream in) throws IOException {
        return format.read(in);
    }

    final void writeOne(BackwardWriter out, Object value) {
        format.write(out, value);
        out.key(number, format.wireType);
    }

    /** Returns a component with one value. */
    static Field single(int number, Format format, boolean mayBeLeftOut) {
        return new Field(number, format) {
            @Override
            void write(BackwardWriter out, Object value) {
                if (!mayBeLeftOut || !format.isImplied(value)) {
                    writeOne(out, value);
                }
            }

            @Override
            Object value(@Nullable Object read) throws IOException {
                return read == null ? format.missing() : read;
            }
        };
    }

    static Field optional(int number, Format format) {
        return new Field(number, format) {
            @Override
            void write(BackwardWriter out, Object value) {
                ((Optional<?>) value).ifPresent(present -> writeOne(out, present));
            }

            @Override
            Object value(@Nullable Object read) {
                return Optional.ofNullable(read);
            }
        };
    }

    /**
     * Returns a component with any number of values.
     *
     * @param elements gives the elements in the order in which they are written
     * @param collection gives the component's value
     */
    static Field repeated(
            int number,
            Format format,
            Function<Object, List<?>> elements,
            Function<Collection<Object>, Object> collection) {
        // Numbers stand together in one field.
        boolean packed = format.wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED;
        return new Field(number, format) {
            @Override
            void write(BackwardWriter out, Object value) {
                List<?> written = elements.apply(value);
                int before = out.length();
                for (int i = written.size() - 1; i >= 0; i--) {
                    if (packed) {
                        format.write(out, written.get(i));
                    } else {
                        writeOne(out, written.get(i));
                    }
                }
                if (packed && !written.isEmpty()) {
                    out.lengthSince(before);
                    out.key(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                }
            }

            @Override
            @SuppressWarnings("unchecked") // this method made it
            Object read(@Nullable Object before, int wireType, CodedInputStream in) throws IOException {
                List<Object> read = before == null ? new ArrayList<>() : (List<Object>) before;
                if (packed && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                    int limit = in.pushLimit(in.readRawVarint32());
                    while (!in.isAtEnd()) {
                        read.add(format.read(in));
                    }
                    in.popLimit(limit);
                } else {
                    read.add(format.read(in));
                }
                return read;
            }

            @Override
            @SuppressWarnings("unchecked")
            Object value(@Nullable Object read) {
                return collection.apply(read == null ? List.of() : (List<Object>) read);
            }
        };
    }
}
