package io.barnabas.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class SubjectAccessTest {
    private static AclBinding rule(String user, String host, AclOperation operation, AclPermissionType type) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "ord", PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, host, operation, type));
    }

    @Test
    void eachUserIsJudgedAsANodeWould() {
        List<AclBinding> rules = List.of(
                rule("anna", "*", AclOperation.READ, AclPermissionType.ALLOW),
                rule("anna", "10.0.0.0/8", AclOperation.WRITE, AclPermissionType.ALLOW),
                rule("bob", "*", AclOperation.ALL, AclPermissionType.ALLOW),
                rule("bob", "*", AclOperation.DELETE, AclPermissionType.DENY),
                rule("root", "*", AclOperation.ALL, AclPermissionType.DENY));

        assertThat(SubjectAccess.users(rules, "User:root", "orders"))
                .extracting(row -> row.values().toString())
                .containsExactly(
                        "[anna, *, true, false, false, false]",
                        "[anna, 10.0.0.0/8, true, true, false, false]",
                        "[bob, *, true, true, false, true]",
                        "[root, *, true, true, true, true]");
    }
}
