package io.barnabas.metadata.rules.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All access rules, immutable, indexed so that the rules about one resource are found without looking at the others.
 *
 * @param literal rules by kind and by name
 * @param prefixed rules by kind and by prefix of the name
 */
public record AccessRules(
        PMap<ResourceKind, PSortedMap<String, PSet<AccessRule>>> literal,
        PMap<ResourceKind, PSortedMap<String, PSet<AccessRule>>> prefixed) {

    /** Orders the rules of one pattern. Hash sets are slow when a client chooses names with equal hash codes. */
    private static final Comparator<AccessRule> BY_TEXT = Comparator.comparing(AccessRule::principal)
            .thenComparing(AccessRule::host)
            .thenComparing(AccessRule::operation)
            .thenComparing(AccessRule::allows);

    public static final AccessRules NONE = new AccessRules(HashTreePMap.empty(), HashTreePMap.empty());

    /** Returns these rules and {@code added}, without {@code removed}. */
    public AccessRules with(Collection<AccessRule> added, Collection<AccessRule> removed) {
        AccessRules next = this;
        for (AccessRule rule : removed) {
            next = next.change(rule, rules -> rules.minus(rule));
        }
        for (AccessRule rule : added) {
            next = next.change(rule, rules -> rules.plus(rule));
        }
        return next;
    }

    private interface Change {
        PSet<AccessRule> of(PSet<AccessRule> rules);
    }

    private AccessRules change(AccessRule rule, Change change) {
        return rule.pattern().prefixed()
                ? new AccessRules(literal, changed(prefixed, rule, change))
                : new AccessRules(changed(literal, rule, change), prefixed);
    }

    private static PMap<ResourceKind, PSortedMap<String, PSet<AccessRule>>> changed(
            PMap<ResourceKind, PSortedMap<String, PSet<AccessRule>>> all, AccessRule rule, Change change) {
        ResourceKind kind = rule.pattern().kind();
        String name = rule.pattern().name();
        PSortedMap<String, PSet<AccessRule>> byName = all.getOrDefault(kind, TreePMap.empty());
        PSet<AccessRule> rules = change.of(byName.getOrDefault(name, TreePSet.empty(BY_TEXT)));
        PSortedMap<String, PSet<AccessRule>> next = rules.isEmpty() ? byName.minus(name) : byName.plus(name, rules);
        return next.isEmpty() ? all.minus(kind) : all.plus(kind, next);
    }

    public boolean contains(AccessRule rule) {
        PSet<AccessRule> rules = (rule.pattern().prefixed() ? prefixed : literal)
                .getOrDefault(rule.pattern().kind(), TreePMap.empty())
                .get(rule.pattern().name());
        return rules != null && rules.contains(rule);
    }

    /** Every rule. */
    public Stream<AccessRule> all() {
        return Stream.of(literal, prefixed)
                .flatMap(rules -> rules.values().stream())
                .flatMap(byName -> byName.values().stream())
                .flatMap(Collection::stream);
    }

    /** Returns the decision of the rules: a rule that denies outweighs all that allow. */
    public AclDecision judge(Caller caller, Operation operation, ResourceKind kind, String name) {
        List<AccessRule> about = about(kind, name);
        Optional<AccessRule> allowing = Optional.empty();
        for (AccessRule rule : about) {
            if (rule.concerns(caller, operation)) {
                if (!rule.allows()) {
                    return new AclDecision.ByRule(rule);
                }
                allowing = Optional.of(rule);
            }
        }
        return allowing.<AclDecision>map(AclDecision.ByRule::new)
                .orElseGet(() -> new AclDecision.NoRule(!about.isEmpty()));
    }

    /**
     * Whether the caller may use some resource of the kind, which need not exist: a rule allows it, and no rule denies
     * all resources that this one is about. As in Kafka, only rules that name the operation count, not those that imply
     * it.
     */
    public boolean allowsAny(Caller caller, Operation operation, ResourceKind kind) {
        List<AccessRule> concerning = Stream.of(literal, prefixed)
                .flatMap(rules -> rules.getOrDefault(kind, TreePMap.empty()).values().stream())
                .flatMap(Collection::stream)
                .filter(rule -> rule.isFor(caller) && rule.names(operation))
                .toList();
        List<ResourcePattern> denied = concerning.stream()
                .filter(rule -> !rule.allows())
                .map(AccessRule::pattern)
                .toList();
        return concerning.stream()
                .filter(AccessRule::allows)
                .anyMatch(rule -> denied.stream().noneMatch(pattern -> pattern.covers(rule.pattern())));
    }

    private List<AccessRule> about(ResourceKind kind, String name) {
        List<AccessRule> found = new ArrayList<>();
        PSortedMap<String, PSet<AccessRule>> byName = literal.get(kind);
        if (byName != null) {
            addAll(found, byName.get(name));
            if (!name.equals(AccessRule.ANY)) {
                addAll(found, byName.get(AccessRule.ANY));
            }
        }
        PSortedMap<String, PSet<AccessRule>> byPrefix = prefixed.get(kind);
        if (byPrefix != null) {
            forPrefixes(byPrefix, name, rules -> addAll(found, rules));
        }
        return found;
    }

    private static void addAll(List<AccessRule> found, @Nullable PSet<AccessRule> rules) {
        if (rules != null) {
            found.addAll(rules);
        }
    }

    /**
     * Visits the rules under all prefixes of a name. Of the other prefixes it meets at most one for each length that
     * they share with the name.
     */
    private static void forPrefixes(
            PSortedMap<String, PSet<AccessRule>> byPrefix, String name, Consumer<PSet<AccessRule>> found) {
        String candidate = byPrefix.floorKey(name);
        while (candidate != null) {
            if (name.startsWith(candidate)) {
                found.accept(byPrefix.get(candidate));
                candidate = byPrefix.lowerKey(candidate);
            } else {
                // A longer prefix of the name would be found above the candidate.
                candidate = byPrefix.floorKey(name.substring(0, sharedLength(name, candidate)));
            }
        }
    }

    private static int sharedLength(String one, String other) {
        int length = 0;
        while (length < one.length() && length < other.length() && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }

    /**
     * The client whose access is checked.
     *
     * @param principal the user, such as {@code User:anna}
     * @param groups the user's groups, such as {@code Group:ops}
     * @param isFrom whether the caller's address is the host, or in the network, that a rule names
     */
    public record Caller(String principal, Set<String> groups, Predicate<String> isFrom) {}
}
