package io.barnabas.net.schema.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A valid schema with its references resolved. Immutable and safe for several threads; never touches files or the network.
 *
 * <p>A <i>payload</i> is a record's key or value without the magic byte and the schema id. With Protobuf it begins with the
 * message indexes.
 */
public interface ParsedSchema {
    /** The canonical text, which the registry stores and compares: the same for texts that differ only in layout. */
    String text();

    /** The text for {@code normalize=true}: the same also for texts that differ in an order that has no meaning. */
    String normalizedText();

    /** Whether a lookup without {@code normalize=true} takes another schema for this one. */
    default boolean isSameAs(ParsedSchema other) {
        return text().equals(other.text());
    }

    /** Returns the text in a {@code format} of the API, such as {@code serialized}; {@link #text} for an unknown one. */
    default String text(String format) {
        return text();
    }

    /** Returns why this should not be registered as a new schema, although older registries have stored such. */
    default Optional<String> validationErrorAsNew() {
        return Optional.empty();
    }

    /**
     * Returns why this schema cannot read all that was written with another one of the same type: one sentence for each
     * cause, with its path. Empty when it can. A change that cannot be checked is a cause too, and says "not checked".
     */
    List<String> incompatibilities(ParsedSchema writer);

    /**
     * Returns the values of another schema that this one reads without an error, but as other values: one sentence for each, with
     * its path. The registry accepts such changes, as Confluent's does; commands and the console warn of them.
     */
    default List<String> changedMeanings(ParsedSchema writer) {
        return List.of();
    }

    /**
     * The full names of the types that a record may have, as RecordNameStrategy uses them for subjects: Avro's name,
     * Protobuf's messages, the title of a JSON Schema.
     */
    List<String> recordNames();

    /** Decodes a payload, without moving the buffer's position. Time and memory are bounded by the payload's size. */
    JsonNode decode(ByteBuffer payload) throws SchemaException;

    /** Decodes a payload into values with types, within the same bounds. */
    TypedValue decodeTyped(ByteBuffer payload, Typing typing) throws SchemaException;

    /** Decodes a payload into one line of JSON. */
    default void decodeText(ByteBuffer payload, Writer out) throws SchemaException, IOException {
        JsonText.write(decode(payload), out);
    }

    /** Returns why a text from {@link #decodeText} does not fit. Only JSON can be decoded although it violates its schema. */
    default Optional<String> validationErrorOfDecoded(String json) {
        return Optional.empty();
    }

    /** Encodes a payload from a JSON text; see {@link #encode}. */
    default byte[] encodeText(String json, Optional<String> message) throws InvalidJsonException, SchemaException {
        return encode(JsonText.read(json), message);
    }

    /**
     * Encodes a payload from JSON as {@link #decode} returns it.
     *
     * @param message the Protobuf message; empty for the first one, and with other types
     * @throws SchemaException names the field that does not fit
     */
    byte[] encode(JsonNode json, Optional<String> message) throws SchemaException;
}
