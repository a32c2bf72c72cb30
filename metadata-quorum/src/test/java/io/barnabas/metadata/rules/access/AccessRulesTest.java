package io.barnabas.metadata.rules.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.net.InetAddress;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules decide as Apache Kafka's own authorizer does. */
class AccessRulesTest {

    private static final List<String> ADDRESSES = List.of("10.0.0.1", "10.0.0.2", "10.0.0.255", "10.1.2.3", "fe80::1");
    /** Kafka itself is of two minds about these when no resource is named; no API asks it. */
    private static final Set<Operation> IMPLIED = EnumSet.of(Operation.DESCRIBE, Operation.DESCRIBE_CONFIGS);

    private static final List<String> USERS = List.of("anna", "ben", "carla");

    @Test
    @Tag("search")
    void decideAsKafkaDoes() throws Exception {
        Seeds.run("access rules", Seeds.bound(80, 400), random -> {
            RandomAccessRules draw = new RandomAccessRules(random);
            List<AccessRule> given = draw.next(random.nextInt(12));
            AccessRules rules = AccessRules.NONE.with(given, List.of());
            boolean isOpen = random.nextBoolean();
            try (StandardAuthorizer kafka = kafkas(given, isOpen)) {
                for (int i = 0; i < 200; i++) {
                    String user = draw.any(USERS);
                    String address = draw.any(ADDRESSES);
                    Operation operation = draw.any(List.of(Operation.values()).subList(1, Operation.values().length));
                    ResourceKind kind = draw.any(List.of(ResourceKind.TOPIC, ResourceKind.GROUP));
                    String name = draw.any(RandomAccessRules.NAMES);
                    AccessRules.Caller caller = new AccessRules.Caller(
                            "User:" + user,
                            Set.of(),
                            host -> host.equals(address) || CidrUtils.isInRange(address, host));

                    boolean allowed = switch (rules.judge(caller, operation, kind, name)) {
                        case AclDecision.ByRule(AccessRule rule) -> rule.allows();
                        case AclDecision.NoRule(boolean resourceHasRules) -> isOpen && !resourceHasRules;
                    };
                    assertThat(allowed)
                            .as("%s asks %s of %s %s from %s under %s", user, operation, kind, name, address, given)
                            .isEqualTo(kafka.authorize(context(user, address), List.of(action(operation, kind, name)))
                                    .equals(List.of(AuthorizationResult.ALLOWED)));
                    if (!isOpen && !IMPLIED.contains(operation)) {
                        assertThat(rules.allowsAny(caller, operation, kind))
                                .as("%s asks %s of any %s from %s under %s", user, operation, kind, address, given)
                                .isEqualTo(kafka.authorizeByResourceType(
                                                context(user, address),
                                                AclOperation.valueOf(operation.name()),
                                                ResourceType.valueOf(kind.name()))
                                        == AuthorizationResult.ALLOWED);
                    }
                }
            }
        });
    }

    @Test
    void rulesThatAreTakenAwayLeaveNothing() throws Exception {
        Seeds.run("access rules come and go", 100, random -> {
            List<AccessRule> given = new RandomAccessRules(random).next(20);
            AccessRules rules = AccessRules.NONE.with(given, List.of());
            assertThat(rules.all())
                    .containsExactlyInAnyOrderElementsOf(
                            given.stream().distinct().toList());
            assertThat(rules.with(List.of(), given)).isEqualTo(AccessRules.NONE);
        });
    }

    private static StandardAuthorizer kafkas(List<AccessRule> rules, boolean isOpen) {
        StandardAuthorizer authorizer = new StandardAuthorizer();
        authorizer.configure(Map.of(StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG, isOpen));
        authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
        Map<Uuid, StandardAcl> acls = new HashMap<>();
        rules.stream().distinct().forEach(rule -> acls.put(Uuid.randomUuid(), acl(rule)));
        authorizer.loadSnapshot(acls);
        authorizer.completeInitialLoad();
        return authorizer;
    }

    private static StandardAcl acl(AccessRule rule) {
        return new StandardAcl(
                ResourceType.valueOf(rule.pattern().kind().name()),
                rule.pattern().name(),
                rule.pattern().prefixed() ? PatternType.PREFIXED : PatternType.LITERAL,
                rule.principal(),
                rule.host(),
                AclOperation.valueOf(rule.operation().name()),
                rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY);
    }

    private static Action action(Operation operation, ResourceKind kind, String name) {
        return new Action(
                AclOperation.valueOf(operation.name()),
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.valueOf(kind.name()), name, PatternType.LITERAL),
                1,
                false,
                false);
    }

    private static AuthorizableRequestContext context(String user, String address) throws Exception {
        InetAddress from = InetAddress.getByName(address);
        return new AuthorizableRequestContext() {
            @Override
            public String listenerName() {
                return "SASL_SSL";
            }

            @Override
            public SecurityProtocol securityProtocol() {
                return SecurityProtocol.SASL_SSL;
            }

            @Override
            public KafkaPrincipal principal() {
                return new KafkaPrincipal("User", user);
            }

            @Override
            public InetAddress clientAddress() {
                return from;
            }

            @Override
            public int requestType() {
                return 0;
            }

            @Override
            public int requestVersion() {
                return 0;
            }

            @Override
            public String clientId() {
                return "";
            }

            @Override
            public int correlationId() {
                return 0;
            }
        };
    }
}
