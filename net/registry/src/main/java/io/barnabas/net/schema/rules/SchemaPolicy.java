package io.barnabas.net.schema.rules;

import io.barnabas.net.schema.format.SchemaId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The demand of a topic on the schemas of its records' keys or values: each is registered under the subject that the
 * strategy names. Soft-deleted versions count, so that a deletion does not stop running producers.
 *
 * @param side {@code key} or {@code value}
 * @param strategy the simple name of the serializers' class, such as {@code TopicNameStrategy}
 */
public record SchemaPolicy(String topic, String side, String strategy, String context) {
    /** Returns why a record with this id is refused; empty when it is accepted. */
    public Optional<String> validationError(SchemaId id, RegistryImage image, Parsers parsers, String clusterId) {
        List<Subject> associated = Associations.subjectsOf(image, clusterId, topic, side);
        Set<String> contexts = associated.isEmpty()
                ? Set.of(context)
                : associated.stream().map(Subject::context).collect(Collectors.toSet());
        List<RegisteredSchema> versions = switch (id) {
            case SchemaId.Guid(UUID guid) -> image.schemas().withGuid(guid);
            case SchemaId.Numeric(int number) ->
                contexts.stream()
                        .flatMap(one -> image.schemas().withId(one, number).stream())
                        .toList();
        };
        String names = "its " + side + " refers to the schema with " + id;
        if (versions.isEmpty()) {
            return Optional.of(names + ", which the registry does not have");
        }
        List<Subject> wanted;
        try {
            wanted = associated.isEmpty() ? subjects(versions.getFirst(), image, parsers) : associated;
        } catch (RegistryException e) {
            return Optional.of(names + ", whose record name is not known: " + e.getMessage());
        }
        return versions.stream().anyMatch(one -> wanted.contains(one.subject()))
                ? Optional.empty()
                : Optional.of(names
                        + (wanted.isEmpty()
                                ? ", which has no record name for " + strategy
                                : ", which is not a version of subject '" + wanted.getFirst() + "'"));
    }

    private List<Subject> subjects(RegisteredSchema schema, RegistryImage image, Parsers parsers) {
        String prefix = strategy.startsWith("Topic") ? topic + "-" : "";
        List<String> suffixes = strategy.endsWith("RecordNameStrategy")
                ? new Resolver(image, parsers).parse(schema).recordNames()
                : List.of(side);
        return suffixes.stream()
                .map(suffix -> Config.unaliased(image, new Subject(context, prefix + suffix)))
                .toList();
    }
}
