package io.barnabas.cli.apply.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sections of a file, in the order in which they are written. */
public enum Section {
    NODES("nodes", "nodes"),
    TOPICS("topics", "topic"),
    GROUPS("groups", "group"),
    CLIENT_METRICS("client-metrics", "client metrics"),
    ACLS("acls", "ACL of"),
    QUOTAS("quotas", "quota of"),
    SPACES("spaces", "space"),
    REGISTRY("schema-registry", "schema registry"),
    SCHEMAS("schemas", "subject");

    private final String key;
    private final String noun;

    Section(String key, String noun) {
        this.key = key;
        this.noun = noun;
    }

    /** Returns the section with this key in a file. */
    public static Optional<Section> named(String key) {
        return Stream.of(values()).filter(section -> section.key.equals(key)).findFirst();
    }

    public static List<String> keys() {
        return Stream.of(values()).map(Section::toString).toList();
    }

    /** The words before the name of a resource in messages. */
    String noun() {
        return noun;
    }

    /** Whether the section holds settings itself, and not resources with names. */
    boolean isSingle() {
        return this == NODES || this == REGISTRY;
    }

    public boolean isOfRegistry() {
        return this == REGISTRY || this == SCHEMAS;
    }

    /** Returns the key in a file. */
    @Override
    public String toString() {
        return key;
    }
}
