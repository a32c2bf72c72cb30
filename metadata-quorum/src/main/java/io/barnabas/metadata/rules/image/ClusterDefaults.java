package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The cluster's value of each {@link StoredDefault}, and what the nodes ask for. {@code
 * DefaultsRules} decides the values.
 *
 * @param values the normalized values in force; empty until the first node has reported its file
 * @param files the last report of each registered node, by node id
 * @param awaited the nodes whose files are still missing for the first values; nothing is deleted until they have reported
 * @param relaxedPairs the ids of the topics with two replicas to which the upgrade gave {@code min.insync.replicas=1}
 */
public record ClusterDefaults(
        @Tag(1) Map<StoredDefault, String> values,
        @Tag(2) Map<Integer, NodeFile> files,
        @Tag(3) Set<Integer> awaited,
        @Tag(4) Set<UUID> relaxedPairs) {
    public static final ClusterDefaults NONE = new ClusterDefaults(Map.of(), Map.of(), Set.of(), Set.of());

    public ClusterDefaults {
        values = Map.copyOf(values);
        files = Map.copyOf(files);
        awaited = Set.copyOf(awaited);
        relaxedPairs = Set.copyOf(relaxedPairs);
    }

    /**
     * The contents of a node's {@code node.properties}.
     *
     * @param values the normalized value of each setting, which is the release's default if the file has none
     * @param explicit the settings that the file has
     */
    public record NodeFile(
            @Tag(1) Map<StoredDefault, String> values,
            @Tag(2) Set<StoredDefault> explicit) {
        public NodeFile {
            values = Map.copyOf(values);
            explicit = Set.copyOf(explicit);
        }
    }

    /** Whether the values are stored. Until then each node follows its own file, with the defaults of feature level 10. */
    public boolean isStored() {
        return !values.isEmpty();
    }

    /** Returns the value that a node asks for: its dynamic setting, that of all nodes, or its file's; empty if none is known. */
    public static Optional<String> askedBy(MetadataImage image, int node, StoredDefault setting) {
        return Optional.ofNullable(NodeOverrides.of(image, node).get(setting.key()))
                .or(() -> Optional.ofNullable(NodeOverrides.ofAll(image).get(setting.key())))
                .flatMap(setting::normalize)
                .or(() -> Optional.ofNullable(image.defaults().files.get(node))
                        .map(file -> file.values().get(setting)));
    }

    public ClusterDefaults withValues(Map<StoredDefault, String> next) {
        return new ClusterDefaults(next, files, awaited, relaxedPairs);
    }

    public ClusterDefaults withFiles(Map<Integer, NodeFile> nextFiles, Set<Integer> nextAwaited) {
        return new ClusterDefaults(values, nextFiles, nextAwaited, relaxedPairs);
    }

    public ClusterDefaults withRelaxedPairs(Set<UUID> next) {
        return new ClusterDefaults(values, files, awaited, next);
    }
}
