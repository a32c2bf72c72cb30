package io.barnabas.net.common.security;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.AclDecision;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.common.text.HostText;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Judges outside of a node, by a list of access rules, whether a principal may perform an operation on a resource. The
 * result is that of a node with these rules.
 *
 * @param principal such as {@code User:anna}
 * @param host the client's address; when empty, only rules for all hosts apply
 */
public record AccessQuestion(
        String principal, Optional<InetAddress> host, AclOperation operation, ResourceType type, String name) {

    /**
     * The decision.
     *
     * @param rule the rule that decides, in words; empty when none applies
     */
    public record Answer(boolean allowed, Optional<String> rule) {}

    /** Returns the decision by these rules. */
    public Answer judge(Collection<AclBinding> bindings) {
        AccessRules rules =
                AccessRules.NONE.with(bindings.stream().map(AclBindings::toRule).toList(), List.of());
        AccessRules.Caller caller = host.map(address -> caller(principal, Set.of(), address))
                .orElseGet(() -> new AccessRules.Caller(principal, Set.of(), _ -> false));
        AclDecision verdict =
                rules.judge(caller, Operation.valueOf(operation.name()), ResourceKind.valueOf(type.name()), name);
        return switch (verdict) {
            case AclDecision.ByRule(AccessRule rule) -> new Answer(rule.allows(), Optional.of(rule.toString()));
            case AclDecision.NoRule none -> new Answer(false, Optional.empty());
        };
    }

    /** Returns a user at an address as the access rules see it. Nodes use the same. */
    public static AccessRules.Caller caller(String principal, Set<String> groups, InetAddress address) {
        List<String> spellings = HostText.spellings(address);
        return new AccessRules.Caller(principal, groups, host -> HostText.covers(host, spellings));
    }
}
