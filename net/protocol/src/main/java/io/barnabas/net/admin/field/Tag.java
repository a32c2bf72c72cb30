package io.barnabas.net.admin.field;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A tagged field (KIP-482) that Barnabas adds to a part of a Kafka message. Apache Kafka, its clients and earlier releases skip
 * the fields that they do not know. Only flexible versions of a message can have such fields.
 *
 * @param <M> the part of a message that has the field
 */
public record Tag<M extends Message>(int number) {

    public boolean isIn(M message) {
        return bytes(message).isPresent();
    }

    public Optional<byte[]> bytes(M message) {
        for (RawTaggedField field : message.unknownTaggedFields()) {
            if (field.tag() == number) {
                return Optional.of(field.data());
            }
        }
        return Optional.empty();
    }

    public Optional<String> text(M message) {
        return bytes(message).map(data -> new String(data, StandardCharsets.UTF_8));
    }

    /** Returns a field of at least {@code count} big-endian numbers of 8 bytes; later releases may append more. */
    public Optional<LongBuffer> numbers(M message, int count) {
        return bytes(message).map(data -> ByteBuffer.wrap(data).asLongBuffer()).filter(all -> all.remaining() >= count);
    }

    /** Sets the field. The protocol requires ascending tags, so fields may be set in any order. */
    public void put(M message, byte[] data) {
        List<RawTaggedField> fields = message.unknownTaggedFields();
        fields.removeIf(field -> field.tag() == number);
        fields.add(new RawTaggedField(number, data));
        fields.sort(Comparator.comparingInt(RawTaggedField::tag));
    }

    public void put(M message, String text) {
        put(message, text.getBytes(StandardCharsets.UTF_8));
    }

    public void put(M message, long... numbers) {
        ByteBuffer data = ByteBuffer.allocate(numbers.length * Long.BYTES);
        data.asLongBuffer().put(numbers);
        put(message, data.array());
    }
}
