package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaChanges;
import io.barnabas.net.schema.format.SchemaException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the changes that a registry accepts although values change their meaning, such as another scale of a decimal. */
final class MeaningWarnings {
    private final RegistryClient client;
    private final String subject;
    private final ObjectNode schema;

    /** @param request the new schema, as the body of a request */
    MeaningWarnings(RegistryClient client, String subject, JsonNode request) {
        this.client = client;
        this.subject = subject;
        // References are resolved in the context of the subject.
        this.schema = request.<ObjectNode>deepCopy().put("subject", subject);
    }

    /** Compares the schema with the versions below a number: all of them at a transitive level, or else the last. */
    List<String> beforeVersion(int version) {
        try {
            List<VersionRef> earlier = client.find(RegistryClient.subject(subject) + "/versions").stream()
                    .flatMap(JsonNode::valueStream)
                    .filter(number -> number.asInt() < version)
                    .map(number -> new VersionRef(subject, number.asText()))
                    .toList();
            if (earlier.isEmpty()) {
                return List.of();
            }
            String level = SubjectSetting.COMPATIBILITY.inForce(client, subject);
            return against(level.endsWith("_TRANSITIVE") ? earlier.reversed() : List.of(earlier.getLast()), level);
        } catch (RegistryRefusal | CommandFailedException e) {
            // The registration has succeeded by now, and must not be reported as failed.
            return notChecked(e);
        }
    }

    /** Compares the schema with the given versions, in the directions of a compatibility level. */
    List<String> against(List<VersionRef> versions, String level) {
        RemoteSchemas schemas = new RemoteSchemas(client);
        List<String> warnings = new ArrayList<>();
        boolean forward = level.startsWith("FORWARD") || level.startsWith("FULL");
        try {
            ParsedSchema next = schemas.parse(schema).schema();
            for (VersionRef version : versions) {
                // A subject without versions has no latest one.
                Optional<JsonNode> stored = client.find(version.path());
                if (stored.isPresent()) {
                    ParsedSchema old = schemas.parse(stored.get()).schema();
                    warnings.addAll(SchemaChanges.warnings(
                            next, old, stored.get().path("version").asInt(), forward));
                }
            }
        } catch (SchemaException | RegistryRefusal e) {
            warnings.addAll(notChecked(e));
        }
        return warnings;
    }

    static void print(List<String> warnings, PrintWriter err) {
        warnings.forEach(warning -> err.println("warning: " + Controls.shown(warning)));
    }

    private static List<String> notChecked(Exception cause) {
        return List.of("Could not check whether values change their meaning: " + cause.getMessage());
    }
}
