package io.barnabas.cli.access;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The changes of ACLs that go with the removal of a user, none of which gives anybody more access. The console's {@code acls.js} has
 * the same rule.
 *
 * @param deleted the user's allow ACLs
 * @param kept the user's deny ACLs, which also restrict a token or a certificate of that name
 * @param added deny ACLs in place of the last ACLs of a resource, which would otherwise be open to everyone
 */
record AclsOfRemovedUser(List<AclBinding> deleted, List<AclBinding> kept, List<AclBinding> added) {

    static AclsOfRemovedUser of(String principal, Collection<AclBinding> all, boolean openWithoutAcls) {
        Predicate<AclBinding> isOwn = acl -> acl.entry().principal().equals(principal);
        Predicate<AclBinding> goes = isOwn.and(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW);
        Set<ResourcePattern> guarded =
                all.stream().filter(goes.negate()).map(AclBinding::pattern).collect(Collectors.toSet());
        return new AclsOfRemovedUser(
                all.stream().filter(goes).toList(),
                all.stream().filter(isOwn.and(goes.negate())).toList(),
                all.stream()
                        .filter(acl -> openWithoutAcls && !guarded.contains(acl.pattern()))
                        .map(acl -> new AclBinding(
                                acl.pattern(),
                                new AccessControlEntry(
                                        principal,
                                        acl.entry().host(),
                                        acl.entry().operation(),
                                        AclPermissionType.DENY)))
                        .toList());
    }
}
