package io.barnabas.cli.apply.rules;

import io.barnabas.net.common.security.AccessQuestion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;

/** Finds out whether the ACLs of a plan take away the rights that its user needs to finish it, check it and undo it. */
public final class Lockout {

    private Lockout() {}

    /**
     * Returns the change that locks out a user who is not a super user.
     *
     * @param present the ACLs before the plan, under which the user may change ACLs
     * @param isOpenWithoutAcls whether {@code allow.everyone.if.no.acl.found} is known to be set
     */
    public static Optional<Change> cause(
            String principal, Set<AclBinding> present, List<Change> changes, boolean isOpenWithoutAcls) {
        List<AclOperation> needed = changes.stream().anyMatch(change -> change.stage() == Stage.CONNECTION_LIMITS)
                ? List.of(AclOperation.ALTER, AclOperation.ALTER_CONFIGS)
                : List.of(AclOperation.ALTER);
        Set<AclBinding> acls = present.stream().filter(Lockout::isOfCluster).collect(Collectors.toSet());
        BooleanSupplier isAllowed = () -> (acls.isEmpty() && isOpenWithoutAcls)
                || needed.stream().allMatch(operation -> allows(acls, principal, operation));
        if (!isAllowed.getAsBoolean()) {
            // The user's rights have a source that is not visible here.
            return Optional.empty();
        }
        Optional<Change> cause = Optional.empty();
        for (Change change : changes) {
            boolean matters = switch (change.action()) {
                case Action.AddAcl(AclBinding acl) -> isOfCluster(acl) && acls.add(acl);
                case Action.RemoveAcl(AclBinding acl) -> acls.remove(acl);
                default -> false;
            };
            if (matters) {
                cause = isAllowed.getAsBoolean() ? Optional.empty() : cause.or(() -> Optional.of(change));
            }
        }
        return cause;
    }

    private static boolean isOfCluster(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.CLUSTER;
    }

    /** The user's address is not known: a rule for some addresses is assumed to allow this user, and to deny others. */
    private static boolean allows(Set<AclBinding> acls, String principal, AclOperation operation) {
        List<AclBinding> anywhere = acls.stream()
                .map(acl -> AclEntries.allows(acl)
                        ? new AclBinding(
                                acl.pattern(),
                                new AccessControlEntry(
                                        acl.entry().principal(),
                                        "*",
                                        acl.entry().operation(),
                                        AclPermissionType.ALLOW))
                        : acl)
                .toList();
        return new AccessQuestion(principal, Optional.empty(), operation, ResourceType.CLUSTER, "kafka-cluster")
                .judge(anywhere)
                .allowed();
    }
}
