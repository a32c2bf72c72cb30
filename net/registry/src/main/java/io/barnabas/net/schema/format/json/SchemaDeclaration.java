package io.barnabas.net.schema.format.json;

import io.barnabas.net.schema.format.typed.Typing;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subschemas of a JSON Schema that may apply to a value, through references, alternatives and conditions. Together they give
 * all its types.
 */
record SchemaDeclaration(List<Node> nodes, Typing typing) implements Declaration {
    /** References can make the alternatives of a short schema countless. */
    private static final int MAX_NODES = 1_000;

    static SchemaDeclaration of(List<Node> given, Typing typing) {
        Set<Node> reached = new LinkedHashSet<>();
        given.forEach(node -> collect(node, reached));
        reached.removeIf(node -> !node.hasOwnKeywords() || node.kinds.equals(Set.of(Kind.NULL)));
        return new SchemaDeclaration(List.copyOf(reached), typing);
    }

    private static void collect(Node node, Set<Node> reached) {
        if (reached.size() < MAX_NODES && reached.add(node) && !node.isLeaf()) {
            for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
                node.list(keyword).forEach(part -> collect(part, reached));
            }
            collect(node.schema("then"), reached);
            collect(node.schema("else"), reached);
        }
    }

    @Override
    public String name() {
        return nodes.isEmpty() ? "" : "#" + nodes.getFirst().label;
    }

    /** The kinds that any subschema names, without null. */
    private Set<Kind> kinds() {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Node node : nodes) {
            if (node.kinds.size() < Kind.ALL.size()) {
                kinds.addAll(node.kinds);
            }
        }
        kinds.remove(Kind.NULL);
        return kinds;
    }

    @Override
    public List<JsonScalar> scalars() {
        if (nodes.size() == 1 && typing.readsConnect()) {
            Optional<JsonScalar> logical =
                    JsonScalar.ofConnect(nodes.getFirst().label, nodes.getFirst().connectParameters);
            if (logical.isPresent()) {
                return List.of(logical.get());
            }
        }
        Set<Kind> kinds = kinds();
        List<JsonScalar> scalars = new ArrayList<>();
        if (kinds.contains(Kind.BOOLEAN)) {
            scalars.add(JsonScalar.BOOLEAN);
        }
        if (kinds.contains(Kind.FRACTION) || kinds.contains(Kind.INTEGER)) {
            scalars.add(kinds.contains(Kind.FRACTION) ? JsonScalar.DOUBLE : JsonScalar.LONG);
        }
        if (kinds.contains(Kind.STRING)) {
            scalars.add(
                    allTextsAre("date")
                            ? JsonScalar.DATE
                            : allTextsAre("date-time") ? JsonScalar.TIMESTAMP : JsonScalar.STRING);
        }
        return scalars;
    }

    private boolean allTextsAre(String format) {
        return nodes.stream()
                .filter(node -> node.kinds.contains(Kind.STRING) && node.kinds.size() < Kind.ALL.size())
                .allMatch(node -> node.scalar("format").asText().equals(format));
    }

    @Override
    public Map<String, Declaration> properties() {
        Map<String, List<Node>> byName = new LinkedHashMap<>();
        nodes.forEach(node -> node.map("properties")
                .forEach((name, property) ->
                        byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(property)));
        Map<String, Declaration> properties = new LinkedHashMap<>();
        byName.forEach((name, parts) -> properties.put(name, of(parts, typing)));
        return properties;
    }

    @Override
    public Declaration items() {
        return below("items");
    }

    @Override
    public Optional<Declaration> members() {
        return kinds().equals(Set.of(Kind.OBJECT))
                        && nodes.stream()
                                .allMatch(node -> node.map("properties").isEmpty())
                ? Optional.of(below("additionalProperties"))
                : Optional.empty();
    }

    private Declaration below(String keyword) {
        return nodes.isEmpty()
                ? this
                : of(nodes.stream().map(node -> node.schema(keyword)).toList(), typing);
    }

    @Override
    public boolean isEmpty() {
        return nodes.isEmpty();
    }
}
