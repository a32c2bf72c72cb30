package io.barnabas.net.schema.format.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.SchemaParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;

/**
 * The parser of Avro schemas. It accepts what Confluent's registry accepts of the schemas that it has stored: any namespace, letters of
 * any script in names, and defaults that do not fit their type.
 */
public final class AvroParser implements SchemaParser {
    private static final int MAX_CHARACTERS = 8_000_000;
    private static final int MAX_TOKENS = 500_000;
    private static final int MAX_DEPTH = 200;
    /** Avro copies the namespace into each name within it. */
    private static final long MAX_NAME_CHARACTERS = 50_000_000;

    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    @Override
    public ParsedSchema parse(String text, SequencedMap<String, String> references) throws SchemaException {
        ParseContext types = new ParseContext(NameValidator.NO_VALIDATION);
        Schema.Parser parser = new Schema.Parser(types).setValidateDefaults(false);
        Size size = new Size();
        String subject = "";
        String current = text;
        try {
            List<Schema> referenced = new ArrayList<>();
            for (Map.Entry<String, String> reference : references.entrySet()) {
                subject = " of reference " + reference.getKey();
                current = reference.getValue();
                // Names are resolved once, with the last text; parse() would go through all earlier ones each time.
                referenced.add(parser.parseInternal(size.admit(reference.getValue())));
            }
            subject = "";
            current = text;
            String json = size.admit(text);
            requireKnownName(json, types);
            Schema schema = parser.parse(json);
            validate(schema, new HashSet<>(), 0);
            return new AvroSchema(schema, referenced);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new SchemaException(
                    "The Avro schema" + subject + " is not JSON" + where + ": " + Excerpt.of(e.getOriginalMessage()),
                    e);
        } catch (IOException | RuntimeException e) {
            String cause = TypeErrors.find(JSON, current).orElseGet(() -> Excerpt.of(e.getMessage()));
            throw new SchemaException("The Avro schema" + subject + " is invalid: " + cause, e);
        } catch (StackOverflowError e) {
            // Avro follows names by recursion while it parses, before the depth of such a chain can be measured.
            throw tooDeep();
        }
    }

    /** Avro does not say which name it misses when that name is the whole schema. */
    private static void requireKnownName(String json, ParseContext types) throws IOException, SchemaException {
        try (JsonParser in = JSON.createParser(json)) {
            if (in.nextToken() == JsonToken.VALUE_STRING && !types.contains(in.getText())) {
                throw new SchemaException("The Avro schema is invalid: no type is named " + Excerpt.of(in.getText()));
            }
        }
    }

    private static void validate(Schema schema, Set<String> seen, int depth) throws SchemaException {
        if (depth > MAX_DEPTH) {
            throw tooDeep();
        }
        switch (schema.getType()) {
            case RECORD, ENUM, FIXED -> {
                if (seen.add(schema.getFullName())) {
                    validateNamed(schema, seen, depth);
                }
            }
            case ARRAY -> validate(schema.getElementType(), seen, depth + 1);
            case MAP -> validate(schema.getValueType(), seen, depth + 1);
            case UNION -> {
                for (Schema branch : schema.getTypes()) {
                    validate(branch, seen, depth + 1);
                }
            }
            default -> {}
        }
    }

    private static void validateNamed(Schema schema, Set<String> seen, int depth) throws SchemaException {
        validateName(schema.getName());
        if (schema.getType() == Schema.Type.ENUM) {
            for (String symbol : schema.getEnumSymbols()) {
                validateName(symbol);
            }
        } else if (schema.getType() == Schema.Type.RECORD) {
            for (Schema.Field field : schema.getFields()) {
                validateName(field.name());
                validate(field.schema(), seen, depth + 1);
            }
        }
    }

    private static void validateName(String name) throws SchemaException {
        if (!NameValidator.UTF_VALIDATOR.validate(name).isOK()) {
            throw new SchemaException("The Avro schema is invalid: \"" + Excerpt.of(name)
                    + "\" is not a valid name. A name consists of letters, digits and _, and does not start with a"
                    + " digit");
        }
    }

    private static SchemaException tooDeep() {
        return new SchemaException("The Avro schema is nested more than " + MAX_DEPTH + " levels deep");
    }

    /** The size of a schema with its references, measured before Avro builds anything. */
    private static final class Size {
        private long characters;
        private long tokens;
        private long strings;
        private long longestName;

        /** Adds a text and returns it without a byte order mark. */
        String admit(String text) throws IOException, SchemaException {
            String json = text.startsWith("\uFEFF") ? text.substring(1) : text;
            if (json.isBlank()) {
                throw new SchemaException("The Avro schema is empty");
            }
            characters += json.length();
            requireAtMost(characters, MAX_CHARACTERS, "characters");
            try (JsonParser in = JSON.createParser(json)) {
                for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                    requireAtMost(++tokens, MAX_TOKENS, "JSON tokens");
                    if (in.getParsingContext().getNestingDepth() > MAX_DEPTH) {
                        throw tooDeep();
                    }
                    if (token == JsonToken.VALUE_STRING) {
                        strings++;
                        if ("name".equals(in.currentName()) || "namespace".equals(in.currentName())) {
                            longestName = Math.max(longestName, in.getTextLength());
                        }
                    }
                }
            }
            requireAtMost(strings * longestName, MAX_NAME_CHARACTERS, "characters in full names");
            return json;
        }

        private static void requireAtMost(long count, long limit, String what) throws SchemaException {
            if (count > limit) {
                throw new SchemaException(
                        "The Avro schema is too large: with its references it has more than " + limit + " " + what);
            }
        }
    }
}
