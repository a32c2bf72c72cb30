package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.net.schema.format.SchemaException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * The translation of a schema of any draft into {@link Node}s. It checks each keyword that can apply to a value. Like Confluent's
 * registry it ignores definitions that nothing refers to, and keywords for types that {@code type} rules out.
 */
final class Compiler {
    private static final int MAX_NODES = 50_000;
    private static final int MAX_PATTERN_CHARACTERS = 200_000;
    /** The instructions that all linear-time programs of a schema may have together. */
    private static final int MAX_PROGRAMS_SIZE = 200_000;
    /** The formats that are asserted; the others are annotations. */
    private static final Set<String> FORMATS =
            Set.of("date-time", "date", "time", "email", "hostname", "ipv4", "ipv6", "uri", "uri-reference");

    private record Pending(Node node, Documents.Place place, Documents.Scope scope) {}

    private final Documents documents;
    /** A subschema is compiled once for each dynamic scope in which it is reached, since that decides where its references lead. */
    private final Map<Documents.Scope, IdentityHashMap<JsonNode, Node>> compiled = new HashMap<>();

    private final List<Pending> pending = new ArrayList<>();
    private final Map<String, Regex> patterns = new HashMap<>();
    private long patternCharacters;
    private long programsSize;
    /** The scope of the node that is being filled. */
    private Documents.Scope scope = Documents.Scope.EMPTY;

    private Compiler(Documents documents) {
        this.documents = documents;
    }

    static Graph compile(Documents documents, WorkBudget budget) throws SchemaException {
        Compiler compiler = new Compiler(documents);
        Node root = compiler.node(documents.root());
        // The list grows meanwhile; a chain of references takes no stack.
        for (int i = 0; i < compiler.pending.size(); i++) {
            Pending next = compiler.pending.get(i);
            compiler.scope = next.scope();
            compiler.fill(next.node(), next.place());
        }
        for (Pending done : compiler.pending.reversed()) {
            Unevaluated.simplify(done.node(), budget);
        }
        return new Graph(root, Map.copyOf(compiler.patterns));
    }

    private Node node(Documents.Place place) throws SchemaException {
        JsonNode json = place.json();
        if (json.isBoolean()) {
            return json.booleanValue() ? Node.ANYTHING : Node.nothing(place.location());
        }
        require(json.isObject(), place.location(), "a schema, which is an object or a boolean");
        Documents.Scope inner = documents.enter(scope, place.resource());
        IdentityHashMap<JsonNode, Node> inScope = compiled.computeIfAbsent(inner, _ -> new IdentityHashMap<>());
        Node node = inScope.get(json);
        if (node == null) {
            if (pending.size() == MAX_NODES) {
                throw new WorkBudget.Exceeded("it has more than " + MAX_NODES + " subschemas");
            }
            node = new Node(place.location());
            inScope.put(json, node);
            pending.add(new Pending(node, place, inner));
        }
        return node;
    }

    private Node child(JsonNode json, Location location, Documents.Place parent) throws SchemaException {
        return node(documents.place(json, location, parent.resource()));
    }

    private void fill(Node node, Documents.Place place) throws SchemaException {
        JsonNode json = place.json();
        Draft draft = place.resource().draft;
        node.label = json.path("title").asText(place.location().name());
        node.hasDefault = json.has("default");
        node.connectBytes = json.path("connect.type").asText().equals("bytes");
        node.connectParameters = json.path("connect.parameters");
        if (json.has("$ref") && draft.before(Draft.V2019)) {
            keyword(node, "$ref", json.get("$ref"), place);
            return;
        }
        if (json.has("type")) {
            node.types = types(json.get("type"), place.location().child("type"));
        }
        Set<Kind> implied = EnumSet.noneOf(Kind.class);
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            Set<Kind> constrained = Kind.constrainedBy(member.getKey());
            if (draft.knows(member.getKey()) && !Collections.disjoint(constrained, node.types)) {
                keyword(node, member.getKey(), member.getValue(), place);
                implied.addAll(constrained.equals(Kind.ALL) ? Set.of() : constrained);
            }
        }
        node.impliedTypes = json.has("type") ? Set.of() : implied;
        node.kinds = node.values == null
                ? node.types
                : node.values.values().stream()
                        .map(Kind::of)
                        .filter(node.types::contains)
                        .collect(Collectors.toSet());
    }

    private void keyword(Node node, String keyword, JsonNode value, Documents.Place place) throws SchemaException {
        Location at = place.location().child(keyword);
        switch (keyword) {
            case "$ref", "$recursiveRef", "$dynamicRef" -> {
                require(value.isTextual(), at, "a string");
                add(node, "allOf", node(documents.follow(keyword, value.textValue(), place, scope)));
            }
            case "allOf", "anyOf", "oneOf", "prefixItems" -> list(node, keyword, value, at, place);
            case "items" -> {
                if (value.isArray()) {
                    list(node, "prefixItems", value, at, place);
                } else {
                    node.schemas.put(keyword, child(value, at, place));
                }
            }
            case "additionalItems" -> {
                if (place.json().path("items").isArray()) {
                    node.schemas.put("items", child(value, at, place));
                }
            }
            case "not",
                    "if",
                    "then",
                    "else",
                    "contains",
                    "propertyNames",
                    "additionalProperties",
                    "unevaluatedItems",
                    "unevaluatedProperties" -> node.schemas.put(keyword, child(value, at, place));
            case "properties", "patternProperties", "dependencies", "dependentSchemas", "dependentRequired" -> {
                require(value.isObject(), at, "an object");
                for (Map.Entry<String, JsonNode> member : value.properties()) {
                    member(node, keyword, member.getKey(), member.getValue(), place);
                }
            }
            case "enum" -> {
                require(value.isArray(), at, "an array");
                restrict(node, value);
            }
            case "const" -> restrict(node, List.of(value));
            default -> scalar(node, keyword, value, place);
        }
    }

    private void scalar(Node node, String keyword, JsonNode value, Documents.Place place) throws SchemaException {
        Location at = place.location().child(keyword);
        String name = keyword;
        switch (keyword) {
            case "minimum", "maximum" -> {
                require(value.isNumber(), at, "a number");
                // Draft 4 makes a bound exclusive by a flag beside it.
                String exclusive = keyword.equals("minimum") ? "exclusiveMinimum" : "exclusiveMaximum";
                name = place.json().path(exclusive).booleanValue() ? exclusive : keyword;
            }
            case "exclusiveMinimum", "exclusiveMaximum" ->
                require(value.isNumber() || value.isBoolean(), at, "a number");
            case "multipleOf" -> require(value.decimalValue().signum() > 0, at, "a number above 0");
            case "minLength",
                    "maxLength",
                    "minItems",
                    "maxItems",
                    "minProperties",
                    "maxProperties",
                    "minContains",
                    "maxContains" -> require(value.canConvertToExactIntegral(), at, "an integer");
            case "uniqueItems" -> require(value.isBoolean(), at, "true or false");
            case "required" -> requireNames(value, at);
            case "pattern" -> {
                require(value.isTextual(), at, "a string");
                pattern(node, value.textValue(), at);
            }
            case "format" -> require(value.isTextual(), at, "a string");
            default -> {
                return;
            }
        }
        boolean constrains = switch (keyword) {
            case "format" -> FORMATS.contains(value.textValue());
            case "uniqueItems" -> value.booleanValue();
            default -> !value.isBoolean();
        };
        if (constrains) {
            node.scalars.put(name, value);
        }
    }

    private void list(Node node, String keyword, JsonNode value, Location at, Documents.Place place)
            throws SchemaException {
        require(value.isArray(), at, "an array");
        for (int i = 0; i < value.size(); i++) {
            add(node, keyword, child(value.get(i), at.child(Integer.toString(i)), place));
        }
        if (value.isEmpty() && (keyword.equals("anyOf") || keyword.equals("oneOf"))) {
            add(node, keyword, Node.nothing(at));
        }
    }

    private static void add(Node node, String keyword, Node item) {
        node.lists.computeIfAbsent(keyword, _ -> new ArrayList<>()).add(item);
    }

    /** Adds a member of a map. All dependencies become {@code dependentSchemas}; a list of names is a schema that requires them. */
    private void member(Node node, String keyword, String name, JsonNode value, Documents.Place place)
            throws SchemaException {
        Location at = place.location().child(keyword).child(name);
        boolean dependency = keyword.startsWith("depend");
        JsonNode schema = value;
        if (keyword.equals("dependentRequired") || (keyword.equals("dependencies") && value.isArray())) {
            requireNames(value, at);
            schema = JsonNodeFactory.instance.objectNode().set("required", value);
        } else if (keyword.equals("patternProperties")) {
            pattern(node, name, at);
        }
        node.maps
                .computeIfAbsent(dependency ? "dependentSchemas" : keyword, _ -> new LinkedHashMap<>())
                .merge(name, child(schema, at, place), (first, second) -> {
                    Node both = new Node(at);
                    both.lists.put("allOf", List.of(first, second));
                    return both;
                });
    }

    private void pattern(Node node, String text, Location at) throws SchemaException {
        Regex regex = patterns.get(text);
        if (regex == null) {
            patternCharacters += text.length();
            if (patternCharacters > MAX_PATTERN_CHARACTERS || text.length() > Regex.MAX_LENGTH) {
                throw new WorkBudget.Exceeded("a pattern has more than " + Regex.MAX_LENGTH
                        + " characters, or all together have more than " + MAX_PATTERN_CHARACTERS);
            }
            try {
                regex = Regex.of(text, MAX_PROGRAMS_SIZE - programsSize);
            } catch (PatternSyntaxException e) {
                throw invalid(at, "a regular expression (" + Json.excerpt(e.getDescription()) + ")");
            }
            programsSize += regex.programSize();
            patterns.put(text, regex);
        }
        node.patterns.put(text, regex);
    }

    private static void restrict(Node node, Iterable<JsonNode> allowed) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        allowed.forEach(value -> values.put(Json.identity(value), value));
        if (node.values != null) {
            values.keySet().retainAll(node.values.keySet());
        }
        node.values = values;
    }

    private static Set<Kind> types(JsonNode value, Location at) throws SchemaException {
        Set<Kind> types = EnumSet.noneOf(Kind.class);
        Iterable<JsonNode> names = value.isArray() ? value : List.of(value);
        for (JsonNode name : names) {
            Set<Kind> kinds = Kind.named(name.isTextual() ? name.textValue() : "");
            if (kinds.isEmpty()) {
                throw invalid(
                        at,
                        "null, boolean, integer, number, string, array or object, found "
                                + Json.excerpt(name.toString()));
            }
            types.addAll(kinds);
        }
        return types;
    }

    private static void requireNames(JsonNode value, Location at) throws SchemaException {
        require(value.isArray() && value.valueStream().allMatch(JsonNode::isTextual), at, "an array of names");
    }

    private static void require(boolean valid, Location at, String expected) throws SchemaException {
        if (!valid) {
            throw invalid(at, expected);
        }
    }

    private static SchemaException invalid(Location at, String expected) {
        return new SchemaException("The JSON Schema is invalid at " + at + ": expected " + expected);
    }
}
