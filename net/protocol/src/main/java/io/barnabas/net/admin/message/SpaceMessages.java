package io.barnabas.net.admin.message;

import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.net.common.config.SettingText;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.text.AmountText;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/** The admin requests about spaces. */
public final class SpaceMessages {

    /** The names of the totals, in the order in which they are shown. */
    public static final List<String> TOTALS =
            Stream.of(Space.Total.values()).map(SpaceMessages::name).toList();

    public static final String BYTES = name(Space.Total.BYTES);

    /** The name of a total, and of a default. */
    public static final String PARTITIONS = Space.PARTITIONS;

    private SpaceMessages() {}

    /** Returns a limit or a use of a total in words. */
    public static String amount(String total, long amount) {
        return total.equals(BYTES) ? Words.size(amount) : Long.toString(amount);
    }

    /** Returns the name of a total in requests, options and files. */
    public static String name(Space.Total total) {
        return total.noun().replace(' ', '-');
    }

    /**
     * A {@link Space}, as people and other clusters see it.
     *
     * @param ranges each as {@code MIN..MAX}, of which one may be missing
     * @param totals by the names in {@link #TOTALS}
     */
    public record Definition(
            String prefix,
            List<String> owners,
            Map<String, String> defaults,
            Map<String, String> ranges,
            Map<String, Long> totals) {

        public Definition {
            Objects.requireNonNull(prefix);
            owners = owners.stream().distinct().sorted().toList();
            defaults = Collections.unmodifiableMap(new TreeMap<>(defaults));
            ranges = Collections.unmodifiableMap(new TreeMap<>(ranges));
            totals = Collections.unmodifiableMap(new TreeMap<>(totals));
        }

        public static Definition of(Space space) {
            return new Definition(
                    space.prefix(),
                    space.owners(),
                    space.defaults(),
                    space.ranges().entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, range -> range.getValue().text())),
                    space.totals().entrySet().stream()
                            .collect(Collectors.toMap(total -> name(total.getKey()), Map.Entry::getValue)));
        }

        /** @throws IllegalArgumentException if a range or the name of a total is invalid */
        public Space toSpace() {
            Map<String, Space.Range> parsed = new HashMap<>();
            ranges.forEach((key, text) -> parsed.put(key, range(key, text)));
            Map<Space.Total, Long> limits = new EnumMap<>(Space.Total.class);
            totals.forEach((name, limit) -> {
                if (!TOTALS.contains(name)) {
                    throw new IllegalArgumentException(
                            "a space has no total '" + name + "'; expected one of " + TOTALS);
                }
                limits.put(Space.Total.values()[TOTALS.indexOf(name)], limit);
            });
            return new Space(prefix, owners, defaults, parsed, limits);
        }

        /** Returns a line for each owner, total, default and range. */
        public List<String> parts() {
            List<String> parts = new ArrayList<>();
            owners.forEach(owner -> parts.add("owner " + Controls.line(owner)));
            totals.forEach((total, limit) -> parts.add("max-" + total + " " + amount(total, limit)));
            defaults.forEach((key, value) -> parts.add("default " + key + "=" + Controls.line(value)));
            ranges.forEach((key, range) -> parts.add("range " + key + "=" + range));
            return parts;
        }

        /** Returns the ACLs that the owners get. */
        public List<AclBinding> acls() {
            return new Space(prefix, owners, Map.of(), Map.of(), Map.of())
                    .rules().stream().map(AclBindings::of).toList();
        }

        /** Whether a topic is one of this space's. */
        public boolean hasTopic(String name) {
            return Spaces.NONE
                    .with(new Space(prefix, List.of(), Map.of(), Map.of(), Map.of()))
                    .ofTopic(name)
                    .isPresent();
        }
    }

    /**
     * Returns a range as a {@link Definition} has it. Its bounds may have the units of their setting, as in {@code 1h..7d}.
     *
     * @throws IllegalArgumentException that names the setting
     */
    public static String storedRange(String key, String typed) {
        return range(key, typed).text();
    }

    /**
     * Parses the limit of a total.
     *
     * @throws IllegalArgumentException that names the total
     */
    public static long limit(String total, String text) {
        try {
            long limit = (total.equals(BYTES)
                            ? AmountText.bytes(text).setScale(0, RoundingMode.DOWN)
                            : AmountText.number(text))
                    .longValueExact();
            if (limit < 0) {
                throw new IllegalArgumentException("a limit cannot be negative; leave it out if there is none");
            }
            return limit;
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "max-" + total + ": '" + text + "' is not a whole number, or is too large", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("max-" + total + ": " + e.getMessage(), e);
        }
    }

    private static Space.Range range(String key, String text) {
        String[] bounds = text.split("\\.\\.", -1);
        if (bounds.length != 2 || text.strip().equals("..")) {
            throw new IllegalArgumentException(
                    key + ": '" + text + "' is not a range; expected MIN..MAX, MIN.. or ..MAX");
        }
        Space.Range range = new Space.Range(bound(key, bounds[0]), bound(key, bounds[1]));
        if (range.min().orElse(0.0) > range.max().orElse(Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException(key + ": the range '" + text + "' ends before it begins");
        }
        return range;
    }

    private static Optional<Double> bound(String key, String text) {
        if (text.isBlank()) {
            return Optional.empty();
        }
        String stored = SettingText.stored(key, text);
        if (!stored.matches("\\d{1,19}(\\.\\d+)?")) {
            throw new IllegalArgumentException(key + ": a bound must be a number that is not negative, not '"
                    + text.strip() + "'; leave it out if there is none");
        }
        return Optional.of(Double.valueOf(stored));
    }

    /**
     * Creates, changes or deletes a space. The answer is the same request with the defaults that the node has added.
     *
     * @param expected the space as the sender has seen it; null for none
     * @param wanted null to delete it
     */
    public record Replace(
            String prefix,
            @Nullable Definition expected,
            @Nullable Definition wanted,
            boolean dryRun) {

        /** Describes the change for the audit trail. */
        public String text() {
            List<String> old = expected == null ? List.of() : expected.parts();
            List<String> next = wanted == null ? List.of() : wanted.parts();
            String added = next.stream().filter(part -> !old.contains(part)).collect(Collectors.joining(", "));
            String removed = old.stream().filter(part -> !next.contains(part)).collect(Collectors.joining(", "));
            return prefix
                    + (expected == null ? " is created" : wanted == null ? " is deleted" : " is changed")
                    + (added.isEmpty() ? "" : ", with " + added)
                    + (removed.isEmpty() ? "" : " (had " + removed + ")");
        }
    }

    /** @param used by the names in {@link #TOTALS} */
    public record Use(Definition space, Map<String, Long> used) {}

    /** @param withUse false to leave {@link Use#used} empty, which is much cheaper */
    public record Query(boolean withUse) {}

    /**
     * The spaces that a user may see.
     *
     * @param isComplete whether the user may see all
     * @param silentNodes the nodes that have not said how many bytes they hold, which are therefore estimated
     */
    public record All(List<Use> spaces, boolean isComplete, List<Integer> silentNodes) {

        public List<Definition> definitions() {
            return spaces.stream().map(Use::space).toList();
        }
    }

    /** Asks a coordinator for the groups of a space, or for its transactional ids. */
    public record IdQuestion(String prefix, boolean ofTransactions) {}

    /** The ids in these shards, and the new ones on which the coordinator has not decided yet. */
    public record IdCount(List<Integer> shards, long used, long reserved) {}

    /** The size of a node's replicas by the prefixes of the spaces. */
    public record Sizes(Map<String, Long> bytes) {}
}
