package io.barnabas.cli.schema;

import io.barnabas.cli.access.UserName;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.security.AccessQuestion;
import io.barnabas.net.common.text.HostText;
import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The rights of users on a subject, which are the ACLs of its topic.
 *
 * @param users a row for each user that a rule or {@code super.users} names
 */
record SubjectAccess(String summary, List<Map<String, Object>> users) {
    private static final String ANYWHERE = "*";

    /** @param registryCluster the id of the cluster whose ACLs the registry uses */
    static SubjectAccess of(ClusterClient cluster, String registryCluster, String topic) {
        try (Admin admin = cluster.admin()) {
            if (!cluster.get(admin.describeCluster().clusterId()).equals(registryCluster)) {
                return new SubjectAccess(
                        "not known: the registry is not that of the cluster at " + cluster.bootstrap(), List.of());
            }
            Collection<AclBinding> rules = cluster.get(admin.describeAcls(new AclBindingFilter(
                            new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH),
                            AccessControlEntryFilter.ANY))
                    .values());
            if (rules.isEmpty()
                    && cluster.nodeSetting(admin, "allow.everyone.if.no.acl.found")
                            .equals(Optional.of("true"))) {
                return new SubjectAccess(
                        "everybody may do everything, since topic " + topic + " has no ACL", List.of());
            }
            return new SubjectAccess(
                    "by the ACLs of topic " + topic,
                    users(rules, cluster.nodeSetting(admin, "super.users").orElse(""), topic));
        } catch (CommandFailedException e) {
            return new SubjectAccess(
                    e.isCausedBy(SecurityDisabledException.class)
                            ? "everybody may do everything, since the cluster has no ACLs"
                            : e.isCausedBy(AuthorizationException.class)
                                    ? "by the ACLs of topic " + topic + ", which this user may not list"
                                    : "not known: " + e.getMessage(),
                    List.of());
        }
    }

    static List<Map<String, Object>> users(Collection<AclBinding> rules, String superUsers, String topic) {
        Map<String, Map<String, Object>> rows = new TreeMap<>();
        for (AclBinding rule : rules) {
            String principal = rule.entry().principal();
            String host = rule.entry().host();
            // The first address of a network stands for it.
            Optional<InetAddress> address = HostText.addressIn(host);
            rows.computeIfAbsent(
                    principal + " " + host,
                    key -> row(
                            principal,
                            host,
                            operation -> new AccessQuestion(principal, address, operation, ResourceType.TOPIC, topic)
                                    .judge(rules)
                                    .allowed()));
        }
        Stream.of(superUsers.split(";"))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .forEach(principal -> {
                    rows.keySet().removeIf(key -> key.startsWith(principal + " "));
                    rows.put(principal + " " + ANYWHERE, row(principal, ANYWHERE, operation -> true));
                });
        return List.copyOf(rows.values());
    }

    private static Map<String, Object> row(String principal, String host, Predicate<AclOperation> may) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("user", UserName.shown(principal));
        row.put("from", host);
        boolean reads = may.test(AclOperation.DESCRIBE);
        row.put("read", reads);
        row.put("register", reads && may.test(AclOperation.WRITE));
        row.put("delete", may.test(AclOperation.DELETE));
        row.put("configure", may.test(AclOperation.ALTER_CONFIGS));
        return row;
    }
}
