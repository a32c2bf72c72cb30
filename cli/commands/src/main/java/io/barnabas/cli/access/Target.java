package io.barnabas.cli.access;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The resources that an access rule applies to, as people write them: {@code topic:orders}, {@code group:billing-*},
 * {@code transaction:ID}, {@code token:ID}, {@code user:NAME}, {@code cluster}, or a topic's bare name.
 *
 * @param pattern the same in Kafka's terms
 */
public record Target(ResourcePattern pattern) {

    private static final String CLUSTER = "cluster";
    private static final String ALL = "*";
    private static final Map<String, ResourceType> TYPES = new TreeMap<>(Map.of(
            "topic", ResourceType.TOPIC,
            "group", ResourceType.GROUP,
            "token", ResourceType.DELEGATION_TOKEN,
            "user", ResourceType.USER,
            "transaction", ResourceType.TRANSACTIONAL_ID));

    public static Target parse(String text) {
        if (text.equals(CLUSTER)) {
            return new Target(new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL));
        }
        int colon = text.indexOf(':');
        ResourceType type = colon < 0 ? ResourceType.TOPIC : TYPES.get(text.substring(0, colon));
        String name = text.substring(colon + 1);
        if (type == null || name.isEmpty()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a valid resource; expected topic:NAME, group:NAME, transaction:ID, token:ID,"
                            + " user:NAME or cluster");
        }
        // Kafka names a user as a resource by the principal.
        return of(type, type == ResourceType.USER && !name.equals(ALL) ? principal(name) : name);
    }

    /** A principal without a name is a valid beginning of principals. */
    private static String principal(String user) {
        return user.equals("User:") ? user : UserName.parse(user).principal();
    }

    /** Returns the resource of that name; when the name ends with a star, all whose names begin with the rest. */
    static Target of(ResourceType type, String name) {
        boolean prefixed = name.endsWith(ALL) && !name.equals(ALL);
        return new Target(new ResourcePattern(
                type,
                prefixed ? name.substring(0, name.length() - 1) : name,
                prefixed ? PatternType.PREFIXED : PatternType.LITERAL));
    }

    public static String show(ResourcePattern pattern) {
        if (pattern.resourceType() == ResourceType.CLUSTER) {
            return CLUSTER;
        }
        String type = TYPES.entrySet().stream()
                .filter(known -> known.getValue() == pattern.resourceType())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(pattern.resourceType().toString());
        String name = pattern.name() + (pattern.patternType() == PatternType.PREFIXED ? ALL : "");
        return type + ":" + (pattern.resourceType() == ResourceType.USER ? user(name) : name);
    }

    /** Returns a principal without its type, unless {@link #parse} would take the rest for something else. */
    private static String user(String principal) {
        String user = UserName.shown(principal);
        return user.equals(ALL) ? principal : user;
    }

    @Override
    public String toString() {
        return show(pattern);
    }

    /** Parses a target from a command line. */
    static final class Converter implements ITypeConverter<Target> {
        @Override
        public Target convert(String text) {
            return parse(text);
        }
    }
}
