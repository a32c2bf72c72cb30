package io.barnabas.net.common.security;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.common.text.HostText;
import io.barnabas.net.common.text.PrincipalText;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Converts access rules to and from the ACL bindings of Kafka's clients. */
public final class AclBindings {

    /** The length of the longest schema subject. Names of topics are shorter. */
    private static final int MAX_NAME_CHARS = 1_000;

    /** The node setting without which no user belongs to a group. */
    public static final String GROUPS_CLAIM = "sasl.oauthbearer.groups.claim.name";

    private AclBindings() {}

    /** Returns a rule as an ACL binding. */
    public static AclBinding of(AccessRule rule) {
        ResourcePattern pattern = rule.pattern();
        return new AclBinding(
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.valueOf(pattern.kind().name()),
                        pattern.name(),
                        pattern.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        rule.principal(),
                        rule.host(),
                        AclOperation.valueOf(rule.operation().name()),
                        rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }

    /** Returns a binding as a rule; only for bindings without a {@link #validationError}. */
    public static AccessRule toRule(AclBinding binding) {
        org.apache.kafka.common.resource.ResourcePattern pattern = binding.pattern();
        return new AccessRule(
                new ResourcePattern(
                        ResourceKind.valueOf(pattern.resourceType().name()),
                        pattern.patternType() == PatternType.PREFIXED,
                        pattern.name()),
                binding.entry().principal(),
                binding.entry().host(),
                Operation.valueOf(binding.entry().operation().name()),
                binding.entry().permissionType() == AclPermissionType.ALLOW);
    }

    /** Why a binding cannot be a rule; empty when it can. */
    public static Optional<String> validationError(AclBinding binding) {
        org.apache.kafka.common.resource.ResourcePattern pattern = binding.pattern();
        AccessControlEntry entry = binding.entry();
        if (binding.isUnknown()
                || pattern.resourceType() == ResourceType.ANY
                || !pattern.patternType().isSpecific()
                || entry.operation() == AclOperation.ANY
                || entry.permissionType() == AclPermissionType.ANY) {
            return Optional.of("an ACL must specify one resource type, one operation, and whether it allows or denies");
        }
        if (pattern.name().isEmpty()) {
            return Optional.of("an ACL must specify a resource name, or * for all");
        }
        if (pattern.resourceType() == ResourceType.CLUSTER && !pattern.name().equals(ResourcePattern.CLUSTER_NAME)) {
            return Optional.of("the cluster's resource name in ACLs is " + ResourcePattern.CLUSTER_NAME);
        }
        return entry.principal().indexOf(':') > 0 && !entry.principal().endsWith(":")
                ? Optional.empty()
                : Optional.of("'" + entry.principal() + "' is not a valid principal; expected User:name");
    }

    /**
     * Returns why an ACL is invalid or can never match a request; empty when it can. The commands and the HTTP API do not add
     * such an ACL. The Kafka protocol accepts a valid one, as Kafka does, so that Kafka's tools, links and restores keep working.
     */
    public static Optional<String> validationErrorAsNew(AclBinding binding) {
        return validationErrorAsNew(binding, _ -> false);
    }

    /** Also rejects an ACL on a schedule topic. Its name does not identify one: an ordinary topic may have it too. */
    public static Optional<String> validationErrorAsNew(AclBinding binding, Predicate<String> isSchedule) {
        return validationError(binding)
                .or(() -> mismatch(toRule(binding))
                        .or(() -> topicMismatch(toRule(binding).pattern(), isSchedule))
                        .map(reason -> "the ACL can never match: " + reason));
    }

    /** Returns why an ACL for a group can never match: the node has no value of {@link #GROUPS_CLAIM}. */
    public static Optional<String> groupError(AclBinding binding, BooleanSupplier hasGroups) {
        String principal = binding.entry().principal();
        return principal.startsWith(PrincipalText.GROUP) && !hasGroups.getAsBoolean()
                ? Optional.of("the ACL can never match: '" + principal
                        + "' refers to a group of users, but users have groups only if the nodes have the setting "
                        + GROUPS_CLAIM + "; if it is a user name, write " + PrincipalText.USER + principal)
                : Optional.empty();
    }

    private static Optional<String> mismatch(AccessRule rule) {
        if (rule.principal().equals(PrincipalText.GROUP + AccessRule.ANY)) {
            return Optional.of("* is no wildcard in the name of a group; User:* stands for all users");
        }
        if (!rule.principal().startsWith(PrincipalText.USER)
                && !rule.principal().startsWith(PrincipalText.GROUP)) {
            return Optional.of(
                    "no client has the principal '" + rule.principal() + "'; expected User:name or Group:name");
        }
        ResourceKind kind = rule.pattern().kind();
        Operation operation = rule.operation();
        // The schema registry checks the operations of topics on the cluster, too.
        boolean applies = operation == Operation.ALL
                || (kind == ResourceKind.CLUSTER
                        && ResourceKind.TOPIC.operations().contains(operation))
                || kind.operations().stream()
                        .anyMatch(asked -> rule.allows() ? operation.allows(asked) : operation == asked);
        if (!applies) {
            return Optional.of(
                    "a " + kind + " has no operation " + operation + "; expected one of " + kind.operations());
        }
        return rule.host().equals(AccessRule.ANY) ? Optional.empty() : HostText.addressOrNetworkError(rule.host());
    }

    private static Optional<String> topicMismatch(ResourcePattern pattern, Predicate<String> isSchedule) {
        if (pattern.kind() != ResourceKind.TOPIC) {
            return Optional.empty();
        }
        String name = pattern.name();
        // The ACLs of topics also govern schema subjects, whose names may have any other character.
        if (name.length() > MAX_NAME_CHARS || name.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("no topic or schema subject has a control character, or more than " + MAX_NAME_CHARS
                    + " characters");
        }
        return ScheduleTopics.targetName(name)
                .filter(_ -> !pattern.prefixed() && isSchedule.test(name))
                .map(target -> "'" + name + "' is a schedule topic, which has the ACLs of topic '" + target + "'");
    }
}
