package io.barnabas.cli.access;

import io.barnabas.cli.registry.RegistryLogin;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.security.AclBindings;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and formats access rules as people write and read them. */
public final class Rules {

    static final String ANYWHERE = "*";

    private Rules() {}

    /** Returns this user as ACLs name it; empty when the nodes take the name from a certificate, a ticket or a token. */
    public static Optional<String> ownPrincipal(ClusterClient cluster) {
        Map<String, Object> settings = cluster.settings();
        Object protocol = settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT");
        Object jaas = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (protocol.equals("PLAINTEXT")) {
            return Optional.of(KafkaPrincipal.ANONYMOUS.toString());
        }
        if (jaas == null || !protocol.toString().startsWith("SASL")) {
            return Optional.empty();
        }
        return Optional.ofNullable(RegistryLogin.options(jaas).get("username")).map(name -> "User:" + name);
    }

    /** Whether the nodes' {@code super.users} name a user, who needs no rules then. */
    static boolean isAmong(Optional<String> superUsers, UserName user) {
        return superUsers.stream()
                .flatMap(names -> Stream.of(names.split(";")))
                .map(String::strip)
                .anyMatch(user.principal()::equals);
    }

    /** Returns why an ACL for a group can never match in this cluster. A user who may not see the nodes' settings gets no objection. */
    public static Optional<String> groupError(AclBinding rule, ClusterClient cluster, Admin admin) {
        return AclBindings.groupError(
                rule,
                () -> cluster.nodeSetting(admin, AclBindings.GROUPS_CLAIM).isPresent()
                        || cluster.nodeSetting(admin, "node.id").isEmpty());
    }

    static AclBinding rule(String principal, AclOperation operation, Target target, String host, boolean allows) {
        return new AclBinding(
                target.pattern(),
                new AccessControlEntry(
                        principal, host, operation, allows ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }

    /** Returns a filter for all rules of a user, or for the rules of all users when it is empty. */
    static AclBindingFilter of(Optional<UserName> user) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(
                        user.map(UserName::principal).orElse(null), null, AclOperation.ANY, AclPermissionType.ANY));
    }

    /** Returns the rules of a user or of all users; none in a cluster without an authorizer. */
    static Collection<AclBinding> stored(ClusterClient cluster, Admin admin, Optional<UserName> user) {
        try {
            return cluster.get(admin.describeAcls(of(user)).values());
        } catch (CommandFailedException e) {
            if (e.isCausedBy(SecurityDisabledException.class)) {
                return List.of();
            }
            throw e;
        }
    }

    public static String show(AclBinding rule) {
        AccessControlEntry entry = rule.entry();
        return UserName.shown(entry.principal())
                + (entry.permissionType() == AclPermissionType.ALLOW ? " may " : " may not ")
                + show(entry.operation()) + " " + Target.show(rule.pattern())
                + (entry.host().equals(ANYWHERE) ? "" : " from " + entry.host());
    }

    /** Returns the sentence that announces the removal of a rule. */
    static String loss(AclBinding rule) {
        return "This deletes the ACL: " + show(rule) + ".";
    }

    public static String show(AclOperation operation) {
        return operation.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses an operation from a command line. */
    public static final class OperationConverter implements ITypeConverter<AclOperation> {
        @Override
        public AclOperation convert(String text) {
            AclOperation operation = AclOperation.fromString(text.replace('-', '_'));
            if (operation == AclOperation.UNKNOWN || operation == AclOperation.ANY) {
                throw new TypeConversionException("'" + text + "' is not a valid operation; expected one of "
                        + Stream.of(AclOperation.values())
                                .filter(known -> known != AclOperation.UNKNOWN && known != AclOperation.ANY)
                                .map(Rules::show)
                                .collect(Collectors.joining(", ")));
            }
            return operation;
        }
    }
}
