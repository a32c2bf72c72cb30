package io.barnabas.net.find;

import io.barnabas.net.find.rules.FindRequest;
import io.barnabas.net.find.rules.KeyFormat;
import io.barnabas.net.schema.SchemaRegistry;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.RecordEncoder;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.rules.Resolver;
import io.barnabas.net.schema.rules.Subject;
import io.barnabas.net.security.access.Access;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Turns the typed key of a search into the bytes that records with this key may have. */
record SearchedKeys(SchemaRegistry registry) {

    private static final Pattern STRING_OR_SEPARATOR = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[,:]");

    /** @param note the reason why the topic's key schemas were not used, if it has any */
    record Encodings(List<byte[]> keys, Optional<String> note) {}

    /**
     * Returns the encodings of a request's key; none when it has no key. May wait for the registry.
     *
     * @throws IOException when the registry cannot be read; an unknown version would hide the newest records
     * @throws IllegalArgumentException when no schema can encode a key that needs one
     */
    Encodings of(FindRequest request, Access access) throws IOException {
        String key = request.key();
        if (key == null) {
            return new Encodings(List.of(), Optional.empty());
        }
        KeyFormat format = request.keyFormat();
        List<byte[]> encodings = new ArrayList<>();
        format.bytes(key).ifPresent(encodings::add);
        String subject = request.topic() + "-key";
        String failure = "subject '" + subject + "' has no schema";
        List<Resolver.Resolved> versions = format.usesSchemas()
                ? registry.currentResolver().resolveAll(Subject.parse(subject), SchemaRegistry.rights(access))
                : List.of();
        int withoutSchema = encodings.size();
        for (Resolver.Resolved version : versions) {
            try {
                for (byte[] payload : payloads(version.schema(), key)) {
                    encodings.add(new SchemaId.Numeric(version.id()).before(payload));
                }
            } catch (SchemaException e) {
                failure = "no version of subject '" + subject + "' can encode the key; with version "
                        + version.version().version() + ", " + e.getMessage();
            }
        }
        if (encodings.isEmpty()) {
            throw new IllegalArgumentException(failure);
        }
        return new Encodings(
                encodings,
                versions.isEmpty() || encodings.size() > withoutSchema
                        ? Optional.empty()
                        : Optional.of("The key was searched without a schema: " + failure));
    }

    /** Returns the payloads that are all printed as this key: one for each Protobuf message and each usual layout of JSON. */
    private static Set<byte[]> payloads(ParsedSchema schema, String key) throws SchemaException {
        Set<byte[]> payloads = new TreeSet<>(Arrays::compare);
        List<SchemaException> failures = new ArrayList<>();
        List<Optional<String>> messages = new ArrayList<>(List.of(Optional.empty()));
        schema.recordNames().forEach(name -> messages.add(Optional.of(name)));
        for (Optional<String> message : messages) {
            try {
                payloads.add(new RecordEncoder(schema, message).key(key));
            } catch (SchemaException e) {
                failures.add(e);
            }
        }
        if (payloads.isEmpty()) {
            throw failures.getFirst();
        }
        try {
            String compact = JsonText.compact(key);
            payloads.add(schema.encodeText(compact, Optional.empty()));
            payloads.add(schema.encodeText(spaced(compact), Optional.empty()));
        } catch (InvalidJsonException | SchemaException e) {
            // The key is a string without quotes, or is not of the first message. Neither has another layout.
        }
        return payloads;
    }

    /** Returns JSON with a space after each comma and colon, as Python writes it. */
    private static String spaced(String compact) {
        return STRING_OR_SEPARATOR
                .matcher(compact)
                .replaceAll(token -> token.group().length() == 1 ? "$0 " : "$0");
    }
}
