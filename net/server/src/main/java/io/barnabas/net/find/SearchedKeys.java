package io.barnabas.net.find;

import io.barnabas.net.find.rules.FindRequest;
import io.barnabas.net.find.rules.KeyFormat;
import io.barnabas.net.schema.SchemaRegistry;
import io.barnabas.net.schema.format.RecordEncoder;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.SchemaId;
import io.barnabas.net.schema.rules.Resolver;
import io.barnabas.net.schema.rules.Subject;
import io.barnabas.net.security.access.Access;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the typed key of a search into the bytes that records with this key may have. */
record SearchedKeys(SchemaRegistry registry) {

    /**
     * Returns the encodings of a request's key; none when it has no key. May wait for the registry.
     *
     * @throws IOException when the registry cannot be read; an unknown version would hide the newest records
     * @throws IllegalArgumentException when no schema can encode a key that needs one
     */
    List<byte[]> of(FindRequest request, Access access) throws IOException {
        String key = request.key();
        if (key == null) {
            return List.of();
        }
        KeyFormat format = request.keyFormat();
        List<byte[]> encodings = new ArrayList<>();
        format.bytes(key).ifPresent(encodings::add);
        String subject = request.topic() + "-key";
        String failure = "subject '" + subject + "' has no schema";
        List<Resolver.Resolved> versions = format.usesSchemas()
                ? registry.currentResolver().resolveAll(Subject.parse(subject), SchemaRegistry.rights(access))
                : List.of();
        for (Resolver.Resolved version : versions) {
            try {
                byte[] payload = new RecordEncoder(version.schema(), Optional.empty()).key(key);
                encodings.add(new SchemaId.Numeric(version.id()).before(payload));
            } catch (SchemaException e) {
                failure = "no version of subject '" + subject + "' can encode the key; with version "
                        + version.version().version() + ", " + e.getMessage();
            }
        }
        if (encodings.isEmpty()) {
            throw new IllegalArgumentException(failure);
        }
        return encodings;
    }
}
