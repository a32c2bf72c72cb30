package io.barnabas.cli.apply.rules;

import io.barnabas.cli.access.Rules;
import io.barnabas.cli.access.Target;
import io.barnabas.net.common.security.AclBindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Reads and writes the ACLs of a principal: a list in which each entry allows or denies operations on one resource. */
final class AclEntries {

    /** Rules about the cluster come first, so that all that grant the right to change ACLs are added in one request. */
    static final Comparator<AclBinding> ORDER = Comparator.comparing((AclBinding acl) -> Target.show(acl.pattern()))
            .thenComparing(acl -> acl.entry().principal())
            .thenComparing(acl -> acl.entry().host())
            .thenComparing(acl -> acl.pattern().patternType())
            .thenComparing(acl -> !allows(acl))
            .thenComparing(acl -> Rules.show(acl.entry().operation()));

    private static final String ANYWHERE = "*";
    private static final String RESOURCE = "resource";
    private static final String ALLOW = "allow";
    private static final String DENY = "deny";
    private static final String FROM = "from";

    /** Says that a star at the end of the resource belongs to its name. */
    private static final String LITERAL = "literal";

    private AclEntries() {}

    static boolean allows(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    static Resource resource(AclBinding acl) {
        return new Resource(Section.ACLS, acl.entry().principal());
    }

    /** Returns an ACL without its principal, such as {@code allow read topic:orders}. */
    static String shown(AclBinding acl) {
        return (allows(acl) ? ALLOW : DENY) + " " + Rules.show(acl.entry().operation()) + " "
                + Target.show(acl.pattern()) + (hasLiteralStar(acl.pattern()) ? " (literal)" : "")
                + (acl.entry().host().equals(ANYWHERE)
                        ? ""
                        : " from " + acl.entry().host());
    }

    private static boolean hasLiteralStar(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL && pattern.name().matches("(?s).+\\*");
    }

    /** Returns the entries of each principal. */
    static Map<String, Object> write(Set<AclBinding> acls) {
        record Entry(ResourcePattern pattern, String host, boolean allows) {}
        Map<String, Map<Entry, List<String>>> principals = new TreeMap<>();
        acls.stream()
                .sorted(ORDER)
                .forEach(acl -> principals
                        .computeIfAbsent(acl.entry().principal(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(
                                new Entry(acl.pattern(), acl.entry().host(), allows(acl)), _ -> new ArrayList<>())
                        .add(Rules.show(acl.entry().operation())));
        Map<String, Object> written = new LinkedHashMap<>();
        principals.forEach((principal, entries) -> {
            List<Map<String, Object>> list = new ArrayList<>();
            entries.forEach((entry, operations) -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put(RESOURCE, Target.show(entry.pattern()));
                if (hasLiteralStar(entry.pattern())) {
                    fields.put(LITERAL, true);
                }
                fields.put(entry.allows() ? ALLOW : DENY, operations);
                if (!entry.host().equals(ANYWHERE)) {
                    fields.put(FROM, entry.host());
                }
                list.add(fields);
            });
            written.put(principal, list);
        });
        return written;
    }

    /** Passes on each ACL of one entry with its line. */
    static void read(String principal, YamlValue entry, ObjIntConsumer<AclBinding> into) {
        Map<String, YamlValue> fields = entry.fields(List.of(RESOURCE, ALLOW, DENY, FROM, LITERAL), List.of(RESOURCE));
        if (!fields.isEmpty() && !fields.containsKey(ALLOW) && !fields.containsKey(DENY)) {
            entry.refuse("'allow' or 'deny' is missing");
        }
        boolean isLiteral =
                YamlValue.parse(fields, LITERAL, SettingValues::flag).orElse(false);
        Optional<ResourcePattern> pattern = YamlValue.parse(fields, RESOURCE, text -> pattern(text, isLiteral));
        String host = YamlValue.parse(fields, FROM, String::strip).orElse(ANYWHERE);
        fields.forEach((key, operations) -> {
            if (!key.equals(ALLOW) && !key.equals(DENY)) {
                return;
            }
            AclPermissionType type = key.equals(ALLOW) ? AclPermissionType.ALLOW : AclPermissionType.DENY;
            for (YamlValue operation : operations.oneOrMore()) {
                operation
                        .parse(new Rules.OperationConverter()::convert)
                        .flatMap(known -> pattern.map(resource ->
                                new AclBinding(resource, new AccessControlEntry(principal, host, known, type))))
                        .ifPresent(acl -> AclBindings.validationErrorAsNew(acl)
                                .ifPresentOrElse(entry::refuse, () -> into.accept(acl, operation.line())));
            }
        });
    }

    private static ResourcePattern pattern(String text, boolean isLiteral) {
        if (!text.contains(":") && !text.equals("cluster")) {
            // As a topic's bare name, a misspelt 'cluster' would go unnoticed.
            throw new IllegalArgumentException(
                    "'" + text + "' is not a resource; write cluster, or a type and a name, as in topic:" + text);
        }
        ResourcePattern pattern = Target.parse(text).pattern();
        return isLiteral && pattern.patternType() == PatternType.PREFIXED
                ? new ResourcePattern(pattern.resourceType(), pattern.name() + "*", PatternType.LITERAL)
                : pattern;
    }
}
