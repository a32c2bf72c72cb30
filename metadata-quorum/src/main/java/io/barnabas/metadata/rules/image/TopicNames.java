package io.barnabas.metadata.rules.image;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the names of topics by Kafka's rules, so that every topic can be mirrored there and back. */
public final class TopicNames {
    /** The topic in which the schema registry keeps its schemas. */
    public static final String SCHEMAS = "_schemas";

    private static final int MAX_LENGTH = 249;
    private static final Pattern LEGAL = Pattern.compile("[a-zA-Z0-9._-]+");

    /** Kafka's internal topics, whose content is in the metadata quorum here. Clients cannot create them. */
    private static final Set<String> OF_KAFKA =
            Set.of(OffsetsTopic.NAME, "__transaction_state", "__share_group_state", "__cluster_metadata");

    private TopicNames() {}

    /** Returns what is wrong with the name, empty when it is legal. */
    public static Optional<String> validationError(String name) {
        if (name.isEmpty()) {
            return Optional.of("a topic name cannot be empty");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("a topic cannot be named '" + name + "'");
        }
        if (name.length() > MAX_LENGTH) {
            return Optional.of(
                    "a topic name can have at most " + MAX_LENGTH + " characters, but this name has " + name.length());
        }
        if (!LEGAL.matcher(name).matches()) {
            return Optional.of("topic name '" + name + "' has characters other than letters, digits, '.', '_' and '-'");
        }
        return OF_KAFKA.contains(name)
                ? Optional.of(
                        "'" + name + "' is an internal Kafka topic; Barnabas stores that data in the metadata quorum")
                : Optional.empty();
    }

    /** Returns the name as it appears in metrics, which cannot tell '.' from '_'. */
    static String inMetrics(String name) {
        return name.replace('.', '_');
    }
}
