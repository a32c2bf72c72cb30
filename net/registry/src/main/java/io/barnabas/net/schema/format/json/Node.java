package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A subschema with the keywords of draft 2020-12 that constrain, sorted by the shape of their value. A {@code $ref} is a part of
 * {@code allOf}, so nodes may form cycles. Nothing changes a node once the compiler has returned.
 */
final class Node {
    static final Node ANYTHING = new Node(Location.of(""));
    static final Node NOTHING = nothing(Location.of(""));

    final Location location;
    /** What {@code type} allows; empty for the schema {@code false}. */
    Set<Kind> types = Kind.ALL;
    /** What {@code enum} and {@code const} allow, by {@link Json#identity}. */
    @Nullable
    Map<String, JsonNode> values;
    /** The kinds that {@code type}, {@code enum} and {@code const} leave. */
    Set<Kind> kinds = Kind.ALL;

    /** Bounds, {@code multipleOf}, {@code uniqueItems}, {@code format} and {@code required}. */
    final Map<String, JsonNode> scalars = new LinkedHashMap<>();

    final Map<String, Node> schemas = new LinkedHashMap<>();
    final Map<String, List<Node>> lists = new LinkedHashMap<>();
    final Map<String, Map<String, Node>> maps = new LinkedHashMap<>();
    /** The expressions of {@code pattern} and {@code patternProperties}, by their text. */
    final Map<String, Regex> patterns = new HashMap<>();

    /** The title, or else the last step of the location: a hint at the counterpart in another version. */
    String label = "";
    /** The kinds that the keywords of a node without {@code type} are about. */
    Set<Kind> impliedTypes = Set.of();

    boolean hasDefault;
    /** Whether Kafka Connect marked the node as bytes. */
    boolean connectBytes;

    /** The parameters of a logical type of Kafka Connect. */
    JsonNode connectParameters = MissingNode.getInstance();

    Node(Location location) {
        this.location = location;
    }

    static Node nothing(Location location) {
        Node node = new Node(location);
        node.types = Set.of();
        node.kinds = Set.of();
        return node;
    }

    Node schema(String keyword) {
        return schemas.getOrDefault(keyword, ANYTHING);
    }

    List<Node> list(String keyword) {
        return lists.getOrDefault(keyword, List.of());
    }

    Map<String, Node> map(String keyword) {
        return maps.getOrDefault(keyword, Map.of());
    }

    JsonNode scalar(String keyword) {
        return scalars.getOrDefault(keyword, MissingNode.getInstance());
    }

    /** Whether the node constrains by more than {@code allOf}, {@code anyOf} and {@code oneOf}. */
    boolean hasOwnKeywords() {
        return !types.equals(Kind.ALL)
                || values != null
                || !scalars.isEmpty()
                || !schemas.isEmpty()
                || !maps.isEmpty()
                || lists.containsKey("prefixItems");
    }

    boolean isLeaf() {
        return schemas.isEmpty() && lists.isEmpty() && maps.isEmpty();
    }

    boolean allowsAnything() {
        return lists.isEmpty() && !hasOwnKeywords();
    }

    /** Returns the node that this one merely refers to, or else this one. */
    Node target() {
        Node node = this;
        for (int hops = 0;
                hops < 16 && node.lists.size() == 1 && node.list("allOf").size() == 1 && !node.hasOwnKeywords();
                hops++) {
            node = node.list("allOf").getFirst();
        }
        return node;
    }
}
