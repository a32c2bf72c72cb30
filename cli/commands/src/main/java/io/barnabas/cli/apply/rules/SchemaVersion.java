package io.barnabas.cli.apply.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.schema.format.SchemaChanges;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.net.schema.rules.Subject;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One version of a subject, without its id, which belongs to one registry.
 *
 * @param annotations the metadata and the rule set as JSON, by the names of their fields in the registry's API
 * @param force whether it is registered even when it is incompatible with the versions before it
 */
public record SchemaVersion(
        String type, String text, List<Reference> references, SortedMap<String, String> annotations, boolean force) {

    static final List<String> ANNOTATIONS = List.of("metadata", "ruleSet");

    /** The property in which a registry repeats its own number of a version. */
    private static final String VERSION_PROPERTY = "confluent:version";

    /** @param name the name that the schema's text uses */
    public record Reference(String name, String subject, int version) {

        /** Returns the full name of the subject: without a context it is in that of the schema that refers to it. */
        String target(String owner) {
            return (subject.startsWith(":.")
                            ? Subject.parse(subject)
                            : new Subject(Subject.parse(owner).context(), subject))
                    .toString();
        }

        Reference withVersion(int other) {
            return new Reference(name, subject, other);
        }
    }

    public SchemaVersion {
        // A block of YAML ends with one line break.
        text = text.strip() + "\n";
    }

    /** Reads a version as a registry shows it. */
    static SchemaVersion of(JsonNode answer) {
        ObjectNode fields = answer.deepCopy();
        if (fields.at("/metadata/properties") instanceof ObjectNode properties) {
            properties.remove(VERSION_PROPERTY);
        }
        SortedMap<String, String> annotations = new TreeMap<>();
        ANNOTATIONS.stream()
                .filter(name -> fields.path(name).isObject())
                .forEach(name -> annotations.put(name, SettingValues.json(fields.path(name))));
        return new SchemaVersion(
                answer.path("schemaType").asText(SchemaType.AVRO.name()),
                SchemaChanges.indented(answer.path("schema").asText()),
                answer.path("references")
                        .valueStream()
                        .map(one -> new Reference(
                                one.path("name").asText(),
                                one.path("subject").asText(),
                                one.path("version").asInt()))
                        .toList(),
                annotations,
                false);
    }

    SchemaVersion with(List<Reference> others, boolean isForced) {
        return new SchemaVersion(type, text, others, annotations, isForced);
    }

    /** Returns the body of the request that registers this version. */
    ObjectNode request() {
        ObjectNode body =
                JsonNodeFactory.instance.objectNode().put("schemaType", type).put("schema", text);
        references.forEach(one -> body.withArrayProperty("references")
                .addObject()
                .put("name", one.name())
                .put("subject", one.subject())
                .put("version", one.version()));
        annotations.forEach((name, json) -> body.set(name, SettingValues.parseJson(json)));
        return body;
    }
}
