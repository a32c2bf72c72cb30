package io.barnabas.net.schema.format.avro;

import com.google.protobuf.UnsafeByteOperations;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.ConnectTypes;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.value.JsonText;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/** Decodes the payloads of one schema into typed values. Recursive and empty records become JSON text. */
final class TypedDecoder {
    /** Named types can be used many times, so a short schema can have a huge tree. Further records become JSON text. */
    private static final int MAX_TYPES = 20_000;

    private final Set<String> enclosing = new HashSet<>();
    private final boolean readsConnect;
    private int types;
    private final Part root;

    private interface Reader {
        @Nullable
        Object read(Input in) throws IOException, SchemaException;
    }

    private record Part(DataType type, Reader reader) {}

    TypedDecoder(Schema schema, boolean readsConnect) {
        this.readsConnect = readsConnect;
        this.root = part(schema, 0);
    }

    TypedValue decode(ByteBuffer payload) throws SchemaException {
        Input in = new Input(payload);
        try {
            Object value = root.reader().read(in);
            if (in.remaining() > 0) {
                throw new SchemaException(in.remaining() + " bytes are left after the end of the value");
            }
            return new TypedValue(root.type(), value, in.isComplete);
        } catch (EOFException e) {
            throw new SchemaException("the payload ends within the value", e);
        } catch (IOException | IllegalArgumentException | AvroRuntimeException e) {
            throw new SchemaException("the bytes are not valid Avro", e);
        }
    }

    private Part part(Schema schema, int depth) {
        Part stored = stored(schema, depth);
        String name = schema.getProp("connect.name");
        return Optional.ofNullable(readsConnect && schema.getLogicalType() == null ? name : null)
                .flatMap(ConnectTypes::named)
                .map(logical -> new Part(
                        logical.type(),
                        in -> logical.conversion()
                                .convert(
                                        Objects.requireNonNull(stored.reader().read(in)), () -> in.isComplete = false)))
                .orElse(stored);
    }

    private Part stored(Schema schema, int depth) {
        types++;
        boolean isTooLarge = depth >= DataType.MAX_DEPTH || types > MAX_TYPES;
        return switch (schema.getType()) {
            case NULL -> new Part(Scalar.NOTHING, _ -> null);
            case BOOLEAN -> new Part(Scalar.BOOLEAN, in -> PayloadDecoder.isTrue(in.take(1)[0]));
            case INT, LONG -> number(schema);
            case FLOAT -> new Part(Scalar.FLOAT, in -> in.decoder.readFloat());
            case DOUBLE -> new Part(Scalar.DOUBLE, in -> in.decoder.readDouble());
            case STRING -> new Part(Scalar.STRING, Input::string);
            case BYTES, FIXED -> binary(schema, types == 1);
            case ENUM -> {
                List<Utf8> symbols =
                        schema.getEnumSymbols().stream().map(Utf8::new).toList();
                yield new Part(Scalar.STRING, in -> in.counted(symbols.get(in.choice(symbols.size()))));
            }
            case UNION -> union(schema, depth);
            case RECORD -> isTooLarge ? json(schema) : fields(schema, depth);
            case ARRAY -> isTooLarge ? json(schema) : array(part(schema.getElementType(), depth + 1));
            case MAP -> isTooLarge ? json(schema) : map(part(schema.getValueType(), depth + 1));
        };
    }

    private static Part number(Schema schema) {
        return switch (LogicalValues.name(schema)) {
            case "date" -> new Part(Scalar.DATE, in -> in.decoder.readInt());
            case "timestamp-millis" -> new Part(Scalar.TIMESTAMP, Input::microsOfMillis);
            case "timestamp-micros" -> new Part(Scalar.TIMESTAMP, in -> in.decoder.readLong());
            case "local-timestamp-millis" -> new Part(Scalar.LOCAL_TIMESTAMP, Input::microsOfMillis);
            case "local-timestamp-micros" -> new Part(Scalar.LOCAL_TIMESTAMP, in -> in.decoder.readLong());
            // Spark cannot read a table that has a column of times.
            case "time-millis", "time-micros" ->
                new Part(Scalar.STRING, in -> {
                    long value = in.decoder.readLong();
                    return LogicalValues.print(schema, value).orElseGet(() -> Long.toString(value));
                });
            default ->
                schema.getType() == Schema.Type.INT
                        ? new Part(Scalar.INT, in -> in.decoder.readInt())
                        : new Part(Scalar.LONG, in -> in.decoder.readLong());
        };
    }

    /** @param isRoot Confluent's serializers write bytes at the top without a length */
    private static Part binary(Schema schema, boolean isRoot) {
        int fixed = schema.getType() == Schema.Type.FIXED ? schema.getFixedSize() : -1;
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getPrecision() <= DataType.Decimal.MAX_PRECISION) {
            DataType.Decimal type = new DataType.Decimal(decimal.getPrecision(), decimal.getScale());
            return new Part(type, in -> decimal(in.binary(fixed, isRoot), type));
        }
        if (Set.of("decimal", "big-decimal", "uuid", "duration").contains(LogicalValues.name(schema))) {
            return new Part(
                    Scalar.STRING,
                    in -> in.counted(LogicalValues.print(schema, in.binary(fixed, isRoot))
                            .orElseThrow()));
        }
        return new Part(Scalar.BYTES, in -> ByteBuffer.wrap(in.binary(fixed, isRoot)));
    }

    private static BigDecimal decimal(byte[] unscaled, DataType.Decimal type) throws SchemaException {
        BigInteger digits = unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled);
        BigDecimal value = new BigDecimal(digits, type.scale());
        if (digits.bitLength() > 128 || value.precision() > type.precision()) {
            throw new SchemaException("a decimal has more than the " + type.precision() + " digits of its type");
        }
        return value;
    }

    /** A union of null and one type is that type. Any other is a struct with a field for each branch. */
    private Part union(Schema schema, int depth) {
        List<DataType.Field> fields = new ArrayList<>();
        List<Schema> branches = schema.getTypes();
        Reader[] readers = new Reader[branches.size()];
        int[] positions = new int[branches.size()];
        for (int i = 0; i < readers.length; i++) {
            Schema branch = branches.get(i);
            Part part = part(branch, depth + 1);
            readers[i] = part.reader();
            positions[i] = fields.size();
            if (branch.getType() != Schema.Type.NULL) {
                fields.add(new DataType.Field(
                        branch.getName(), branch.getFullName(), List.of(), Origin.SCHEMA, part.type()));
            }
        }
        int count = fields.size();
        if (count <= 1) {
            return new Part(
                    count == 0 ? Scalar.NOTHING : fields.getFirst().type(),
                    in -> readers[in.choice(readers.length)].read(in));
        }
        return new Part(new DataType.Struct(DataType.Struct.UNION, List.copyOf(fields)), in -> {
            int branch = in.choice(readers.length);
            Object value = readers[branch].read(in);
            if (value == null) {
                return null;
            }
            in.count(count);
            Object[] values = new Object[count];
            values[positions[branch]] = value;
            return values;
        });
    }

    private Part fields(Schema schema, int depth) {
        if (schema.getFields().isEmpty() || !enclosing.add(schema.getFullName())) {
            return json(schema);
        }
        List<DataType.Field> fields = new ArrayList<>();
        Reader[] readers = new Reader[schema.getFields().size()];
        for (Schema.Field field : schema.getFields()) {
            Part part = part(field.schema(), depth + 1);
            readers[field.pos()] = part.reader();
            fields.add(new DataType.Field(
                    field.name(), field.name(), List.copyOf(field.aliases()), Origin.SCHEMA, part.type()));
        }
        enclosing.remove(schema.getFullName());
        return new Part(new DataType.Struct(schema.getFullName(), List.copyOf(fields)), in -> {
            in.count(readers.length);
            Object[] values = new Object[readers.length];
            for (int i = 0; i < readers.length; i++) {
                values[i] = readers[i].read(in);
            }
            return values;
        });
    }

    private static Part array(Part element) {
        return new Part(new DataType.ListOf(element.type()), in -> {
            List<@Nullable Object> items = new ArrayList<>();
            for (long left = in.block(); left > 0; left = left == 1 ? in.block() : left - 1) {
                in.count(1);
                items.add(element.reader().read(in));
            }
            return items;
        });
    }

    private static Part map(Part value) {
        return new Part(new DataType.MapOf(Scalar.STRING, value.type()), in -> {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            for (long left = in.block(); left > 0; left = left == 1 ? in.block() : left - 1) {
                in.count(2);
                entries.put(in.string(), value.reader().read(in));
            }
            return entries;
        });
    }

    private static Part json(Schema schema) {
        return new Part(Scalar.JSON, in -> in.json(schema));
    }

    /** One payload, and the number of values that it has produced. */
    private static final class Input {
        private final byte[] bytes;
        private final BinaryDecoder decoder;
        private long values;
        private boolean isComplete = true;

        Input(ByteBuffer payload) {
            bytes = new byte[payload.remaining()];
            payload.get(payload.position(), bytes);
            decoder = DecoderFactory.get().binaryDecoder(bytes, null);
        }

        int remaining() throws IOException {
            return decoder.inputStream().available();
        }

        void count(int more) throws SchemaException {
            values += more;
            if (values > DataType.MAX_VALUES) {
                throw new SchemaException("the record has more than " + DataType.MAX_VALUES + " values");
            }
        }

        /** Counts a text that the payload's bytes do not pay for as several values. */
        CharSequence counted(CharSequence text) throws SchemaException {
            count(text.length() / 16);
            return text;
        }

        int choice(int choices) throws IOException, SchemaException {
            int index = decoder.readInt();
            if (index < 0 || index >= choices) {
                throw new SchemaException("the payload has choice " + index + " where the schema has " + choices);
            }
            return index;
        }

        long block() throws IOException {
            return PayloadDecoder.block(decoder);
        }

        long microsOfMillis() throws IOException, SchemaException {
            long millis = decoder.readLong();
            if (millis > Long.MAX_VALUE / 1000 || millis < Long.MIN_VALUE / 1000) {
                throw new SchemaException("the timestamp " + millis + " ms is outside the range of a column");
            }
            return millis * 1000;
        }

        /** @param fixed the size of a fixed; -1 for bytes */
        byte[] binary(int fixed, boolean isRoot) throws IOException {
            return take(fixed >= 0 ? fixed : isRoot ? remaining() : decoder.readLong());
        }

        private byte[] take(long length) throws IOException {
            if (length < 0 || length > bytes.length) {
                throw new EOFException();
            }
            byte[] taken = new byte[(int) length];
            decoder.readFixed(taken);
            return taken;
        }

        Utf8 string() throws IOException, SchemaException {
            byte[] text = take(decoder.readLong());
            if (!UnsafeByteOperations.unsafeWrap(text).isValidUtf8()) {
                throw new SchemaException("a string is not valid UTF-8");
            }
            return new Utf8(text);
        }

        CharSequence json(Schema schema) throws IOException, SchemaException {
            ByteBuffer rest = ByteBuffer.wrap(bytes).position(bytes.length - remaining());
            String text = JsonText.write(PayloadDecoder.decodeNext(schema, rest));
            decoder.skipFixed(remaining() - rest.remaining());
            return counted(text);
        }
    }
}
