package io.barnabas.net.admin.field;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The tagged fields (KIP-482) of one part of a response, read and written as texts or as lists of 8-byte numbers. */
public record TaggedFields(List<RawTaggedField> fields) {

    public Optional<byte[]> find(int tag) {
        return fields.stream().filter(field -> field.tag() == tag).findFirst().map(RawTaggedField::data);
    }

    public Optional<String> text(int tag) {
        return find(tag).map(data -> new String(data, StandardCharsets.UTF_8));
    }

    /** Returns a field that has at least so many numbers; later releases may append more. */
    public Optional<LongBuffer> numbers(int tag, int count) {
        return find(tag).map(data -> ByteBuffer.wrap(data).asLongBuffer()).filter(all -> all.remaining() >= count);
    }

    /** Adds a field. Tags must be added in ascending order. */
    public void add(int tag, String text) {
        fields.add(new RawTaggedField(tag, text.getBytes(StandardCharsets.UTF_8)));
    }

    public void add(int tag, long... numbers) {
        ByteBuffer data = ByteBuffer.allocate(numbers.length * Long.BYTES);
        data.asLongBuffer().put(numbers);
        fields.add(new RawTaggedField(tag, data.array()));
    }
}
