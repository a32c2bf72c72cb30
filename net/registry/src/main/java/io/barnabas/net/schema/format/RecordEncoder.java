package io.barnabas.net.schema.format;

import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import java.util.Optional;

/**
 * The encoder of typed keys and values into payloads of one schema, for the commands and the HTTP API.
 *
 * @param message the Protobuf message; empty for the first one
 */
public record RecordEncoder(ParsedSchema schema, Optional<String> message) {

    /** Encodes a value from JSON. */
    public byte[] value(String json) throws SchemaException {
        return payload(json, "value");
    }

    /** Encodes a key from JSON, or else as the string that it is. */
    public byte[] key(String text) throws SchemaException {
        try {
            return payload(text, "key");
        } catch (SchemaException asJson) {
            try {
                return schema.encode(TextNode.valueOf(text), message);
            } catch (SchemaException asString) {
                asJson.addSuppressed(asString);
                throw asJson;
            }
        }
    }

    private byte[] payload(String text, String side) throws SchemaException {
        if (text.isBlank()) {
            throw new SchemaException("the " + side + " is empty, which is not valid JSON");
        }
        try {
            return schema.encodeText(text, message);
        } catch (InvalidJsonException e) {
            throw new SchemaException("the " + side + " is not valid JSON: " + e.getMessage(), e);
        } catch (SchemaException e) {
            throw new SchemaException("the " + side + " does not fit its schema: " + e.getMessage(), e);
        }
    }
}
