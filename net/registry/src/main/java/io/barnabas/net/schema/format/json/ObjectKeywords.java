package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The comparison of the keywords for objects, in open, closed and partially open content models alike. */
final class ObjectKeywords {
    private static final String PROPERTIES = "properties";
    private static final String PATTERNS = "patternProperties";
    private static final String ADDITIONAL = "additionalProperties";

    private final Node writer;
    private final Node reader;
    private final Inclusion inclusion;
    private final WorkBudget budget;

    ObjectKeywords(Node writer, Node reader, Inclusion inclusion, WorkBudget budget) {
        this.writer = writer;
        this.reader = reader;
        this.inclusion = inclusion;
        this.budget = budget;
    }

    Causes compare() {
        Causes causes = ScalarKeywords.sizes(writer, reader, "minProperties", "maxProperties")
                .add(required());
        Set<String> names = new LinkedHashSet<>(reader.map(PROPERTIES).keySet());
        names.addAll(writer.map(PROPERTIES).keySet());
        for (String name : names) {
            causes.add(property(name));
        }
        for (Map.Entry<String, Node> pattern : reader.map(PATTERNS).entrySet()) {
            causes.add(pattern(pattern.getKey(), pattern.getValue()));
        }
        causes.add(additional());
        for (Map.Entry<String, Node> dependency : reader.map("dependentSchemas").entrySet()) {
            Node written = writer.map("dependentSchemas").getOrDefault(dependency.getKey(), Node.ANYTHING);
            causes.add(inclusion.causes(written, dependency.getValue()));
        }
        return causes.add(
                inclusion.causes(writer.schema("propertyNames"), reader.schema("propertyNames"), Kind.STRING));
    }

    private Causes required() {
        Causes causes = new Causes();
        budget.spend(10L
                * (writer.scalar("required").size() + reader.scalar("required").size()));
        Set<String> written =
                writer.scalar("required").valueStream().map(JsonNode::textValue).collect(Collectors.toSet());
        for (JsonNode name : reader.scalar("required")) {
            Node property = reader.map(PROPERTIES).getOrDefault(name.textValue(), Node.ANYTHING);
            if (!written.contains(name.textValue()) && !property.hasDefault && !property.target().hasDefault) {
                causes.add(
                        reader.location.child("required"),
                        "the reader requires " + Json.quote(name.textValue())
                                + " and has no default for it, and the writer may leave it out");
            }
        }
        return causes;
    }

    private Causes property(String name) {
        budget.spend(WorkBudget.STEP);
        List<Node> written = declared(writer, name);
        List<Node> read = declared(reader, name);
        if (written.isEmpty() && writer.schema(ADDITIONAL).allowsAnything()) {
            // Confluent's registry takes an object with patternProperties for closed.
            boolean passes = (!writer.map(PATTERNS).isEmpty()
                            && writer.schema(ADDITIONAL).equals(Node.ANYTHING))
                    || covered(List.of(Node.ANYTHING), read).isEmpty();
            return passes
                    ? new Causes()
                    : Causes.of(
                            reader.location.child(PROPERTIES).child(name),
                            "the reader adds this property, and the writer's open content model allows any value for it;"
                                    + " properties can be added after a schema with \"additionalProperties\": false");
        }
        Causes causes = covered(
                written.isEmpty() ? List.of(writer.schema(ADDITIONAL)) : written,
                read.isEmpty() ? List.of(reader.schema(ADDITIONAL)) : read);
        if (!causes.isEmpty() && read.isEmpty()) {
            return Causes.of(
                    reader.location.child(ADDITIONAL),
                    "the reader does not have the writer's property " + Json.quote(name)
                            + " and does not allow it as an additional property");
        }
        return causes;
    }

    /** Returns the schemas that {@code properties} and {@code patternProperties} have for a name. */
    private List<Node> declared(Node object, String name) {
        List<Node> schemas = new ArrayList<>();
        Optional.ofNullable(object.map(PROPERTIES).get(name)).ifPresent(schemas::add);
        object.map(PATTERNS).forEach((pattern, schema) -> {
            if (regex(object, pattern).find(name, budget)) {
                schemas.add(schema);
            }
        });
        return schemas;
    }

    /** A value fits all schemas of the writer, so each of the reader's needs to include only one of them. */
    private Causes covered(List<Node> written, List<Node> read) {
        Causes causes = new Causes();
        for (Node demanded : read) {
            Causes first = inclusion.causes(written.getFirst(), demanded);
            if (!first.isEmpty()
                    && written.stream()
                            .skip(1)
                            .noneMatch(
                                    other -> inclusion.causes(other, demanded).isEmpty())) {
                causes.add(first);
            }
        }
        return causes;
    }

    /** Compares the properties that match a pattern of the reader, and that neither side names. */
    private Causes pattern(String pattern, Node read) {
        Node same = writer.map(PATTERNS).get(pattern);
        if (same != null) {
            return inclusion.causes(same, read);
        }
        Causes causes = new Causes().add(inclusion.causes(writer.schema(ADDITIONAL), read));
        writer.map(PATTERNS).forEach((other, written) -> {
            budget.spend(WorkBudget.STEP);
            if (!regex(writer, other).excludes(regex(reader, pattern))
                    && !inclusion.causes(written, read).isEmpty()) {
                causes.add(
                        reader.location.child(PATTERNS).child(pattern),
                        "it is not checked that no name matches both this and the writer's pattern "
                                + Json.quote(other));
            }
        });
        return causes;
    }

    private Causes additional() {
        Node read = reader.schema(ADDITIONAL);
        Causes causes = new Causes().add(inclusion.causes(writer.schema(ADDITIONAL), read));
        writer.map(PATTERNS).forEach((pattern, written) -> {
            if (!reader.map(PATTERNS).containsKey(pattern)
                    && !inclusion.causes(written, read).isEmpty()) {
                causes.add(
                        reader.location.child(ADDITIONAL),
                        "the reader does not have the writer's pattern " + Json.quote(pattern)
                                + " and does not allow its properties as additional properties; other patterns are"
                                + " not checked for them");
            }
        });
        return causes;
    }

    private static Regex regex(Node object, String pattern) {
        return Objects.requireNonNull(object.patterns.get(pattern));
    }
}
