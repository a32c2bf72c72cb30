package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.codec.Tag;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;

/**
 * The topics, groups and transactional ids that begin with one prefix, and their limits.
 *
 * @param owners principals, which have the {@link #rules}
 * @param defaults the settings of new topics, and {@link #PARTITIONS} and {@link #REPLICATION_FACTOR}
 * @param ranges by the same names. Each topic setting with a range has a default, so that no node's own default applies.
 */
public record Space(
        @Tag(1) String prefix,
        @Tag(2) List<String> owners,
        @Tag(3) Map<String, String> defaults,
        @Tag(4) Map<String, Range> ranges,
        @Tag(5) Map<Total, Long> totals) {

    /** The name of a topic's number of partitions among the defaults and ranges. */
    public static final String PARTITIONS = "partitions";

    public static final String REPLICATION_FACTOR = "replication.factor";

    public static final String DEAD_LETTERS = "dlq.";

    /** What the name of a space's topic may have before the prefix. The first that fits counts. */
    static final List<String> DERIVED =
            List.of("", DEAD_LETTERS, ScheduleTopics.PREFIX + DEAD_LETTERS, ScheduleTopics.PREFIX);

    /** What a space can have a limited amount of. */
    public enum Total {
        @Tag(1)
        PARTITIONS("partitions"),
        /** The size of all replicas on the nodes' disks. */
        @Tag(2)
        BYTES("bytes"),
        @Tag(3)
        GROUPS("groups"),
        @Tag(4)
        TRANSACTIONAL_IDS("transactional ids");

        private final String noun;

        Total(String noun) {
            this.noun = noun;
        }

        /** The name of what is counted, in the plural. */
        public String noun() {
            return noun;
        }
    }

    /** The allowed values of a number, including both bounds. */
    public record Range(
            @Tag(1) Optional<Double> min, @Tag(2) Optional<Double> max) {

        /** A negative value of a setting means that there is no limit, so it is above all others. */
        public boolean contains(double value) {
            double size = value < 0 ? Double.POSITIVE_INFINITY : value;
            return size >= min.orElse(0.0) && size <= max.orElse(Double.POSITIVE_INFINITY);
        }

        /** Returns the allowed value that is nearest to one. */
        public double nearest(double value) {
            return contains(value) ? value : (value < 0 || value > min.orElse(0.0) ? max : min).orElseThrow();
        }

        /** Returns the range as {@code MIN..MAX}, without a missing bound. */
        public String text() {
            return min.map(Range::text).orElse("") + ".." + max.map(Range::text).orElse("");
        }

        public static String text(double value) {
            return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        }
    }

    public Space {
        owners = owners.stream().distinct().sorted().toList();
        defaults = Map.copyOf(defaults);
        ranges = Map.copyOf(ranges);
        totals = Map.copyOf(totals);
    }

    public static boolean isTopicSetting(String key) {
        return !key.equals(PARTITIONS) && !key.equals(REPLICATION_FACTOR);
    }

    /** Returns the first name after all that begin with a prefix, which is ASCII. */
    public static String after(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    public Space withoutOwner(String owner) {
        return new Space(
                prefix, owners.stream().filter(other -> !other.equals(owner)).toList(), defaults, ranges, totals);
    }

    public Optional<Long> limit(Total total) {
        return Optional.ofNullable(totals.get(total));
    }

    /** Returns why one more is refused, with the space, the limit and the use. */
    public String refusal(Total total, long used, long wanted) {
        return "space '" + prefix + "' may have " + limit(total).orElseThrow() + " " + total.noun() + ", has " + used
                + ", and would have " + wanted
                + (total == Total.TRANSACTIONAL_IDS
                        ? "; use an existing id, wait until unused ones expire"
                        : "; delete unused ones")
                + ", or ask an operator to raise the limit";
    }

    /** Returns the ACLs of the owners. A schedule topic has those of its target. */
    public List<AccessRule> rules() {
        List<ResourcePattern> patterns = List.of(
                new ResourcePattern(ResourceKind.TOPIC, true, prefix),
                new ResourcePattern(ResourceKind.TOPIC, true, DEAD_LETTERS + prefix),
                new ResourcePattern(ResourceKind.GROUP, true, prefix),
                new ResourcePattern(ResourceKind.TRANSACTIONAL_ID, true, prefix));
        return owners.stream()
                .flatMap(owner ->
                        patterns.stream().map(pattern -> new AccessRule(pattern, owner, "*", Operation.ALL, true)))
                .toList();
    }

    public Stream<TopicInfo> topics(PSortedMap<String, TopicInfo> all) {
        return DERIVED.stream()
                .map(kind -> kind + prefix)
                .flatMap(start -> all.subMap(start, after(start)).values().stream());
    }

    public long partitions(PSortedMap<String, TopicInfo> all) {
        return topics(all).mapToLong(topic -> topic.partitions().size()).sum();
    }
}
