package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The standby's own administrators, whom a link must neither replace nor lock out.
 *
 * @param superUsers the principals in {@code super.users}
 * @param byAcl the principals whom the standby's own ACLs allow to alter the cluster
 * @param isOpen whether everyone may alter the cluster, only because it has no ACL
 */
public record Administrators(Set<String> superUsers, Set<String> byAcl, boolean isOpen) {

    /**
     * Finds the administrators.
     *
     * @param isOwn whether no link has brought an ACL
     * @param openWithoutRules {@code allow.everyone.if.no.acl.found}
     */
    public static Administrators of(
            Set<String> superUsers, Collection<AccessRule> all, Predicate<AccessRule> isOwn, boolean openWithoutRules) {
        List<AccessRule> ofCluster =
                all.stream().filter(Administrators::isOfCluster).toList();
        return new Administrators(
                superUsers,
                ofCluster.stream()
                        .filter(isOwn)
                        .filter(rule -> rule.allows()
                                && (rule.operation() == Operation.ALTER || rule.operation() == Operation.ALL))
                        .map(AccessRule::principal)
                        .collect(Collectors.toSet()),
                openWithoutRules && ofCluster.isEmpty());
    }

    private static boolean isOfCluster(AccessRule rule) {
        return rule.pattern().kind() == ResourceKind.CLUSTER;
    }

    public boolean includeUser(String name) {
        return superUsers.contains("User:" + name) || byAcl.contains("User:" + name);
    }

    /** Whether an ACL would take rights from an administrator. No ACL restricts a super user. */
    public boolean areLockedOutBy(AccessRule rule) {
        if (isOfCluster(rule) && isOpen) {
            return true;
        }
        if (rule.allows()) {
            return false;
        }
        return rule.principal().equals(AccessRule.ANYBODY)
                ? isOfCluster(rule) && !superUsers.containsAll(byAcl)
                : byAcl.contains(rule.principal()) && !superUsers.contains(rule.principal());
    }
}
