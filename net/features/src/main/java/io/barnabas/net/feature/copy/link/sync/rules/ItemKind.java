package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.image.Link;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of items that a link owns because it has brought them. The metadata store the key of each item, and clusters exchange
 * keys, so their text must never change.
 */
public enum ItemKind {
    USER("user:"),
    ACL("acl:"),
    QUOTA("quota:"),
    SPACE("space:"),
    GROUP_SETTINGS("group-settings:"),
    GROUP_OFFSETS(Link.GROUP_OFFSETS),
    SHARE_OFFSETS("share-offsets:"),
    /** The link's own note of a {@code SourcePosition}. */
    SOURCE_POSITION(Link.SOURCE_POSITION),
    /** A failed-over link of the source, whose items this link has taken over. */
    INHERITANCE("inherited:");

    private final String prefix;

    ItemKind(String prefix) {
        this.prefix = prefix;
    }

    public String key(String name) {
        return prefix + name;
    }

    public boolean isKindOf(String key) {
        return key.startsWith(prefix);
    }

    /** Returns the names of the items of this kind among some keys. */
    public Set<String> names(Set<String> keys) {
        return keys.stream()
                .filter(this::isKindOf)
                .map(key -> key.substring(prefix.length()))
                .collect(Collectors.toSet());
    }

    public static String name(AccessRule rule) {
        return joined(Stream.of(
                rule.pattern().kind().name(),
                rule.pattern().prefixed() ? "PREFIXED" : "LITERAL",
                rule.pattern().name(),
                rule.principal(),
                rule.host(),
                rule.operation().name(),
                rule.allows() ? "ALLOW" : "DENY"));
    }

    /** Returns a name such as {@code client-id,user=anna}, in which a type without a value is the default. */
    public static String name(QuotaEntity entity) {
        return joined(new TreeMap<>(entity.parts())
                .entrySet().stream()
                        .map(part -> part.getKey()
                                + part.getValue().map(name -> "=" + name).orElse("")));
    }

    /** Returns the entity whose parts Kafka's clients give with null for a default. */
    public static QuotaEntity quotaEntity(Map<String, @Nullable String> described) {
        Map<String, Optional<String>> parts = new HashMap<>();
        described.forEach((type, name) -> parts.put(type, Optional.ofNullable(name)));
        return new QuotaEntity(parts);
    }

    private static String joined(Stream<String> parts) {
        return parts.map(part -> part.replace("\\", "\\\\").replace(",", "\\,")).collect(Collectors.joining(","));
    }
}
