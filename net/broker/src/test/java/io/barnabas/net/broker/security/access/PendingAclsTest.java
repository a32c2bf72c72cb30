package io.barnabas.net.broker.security.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.admin.health.rules.NodeSafeguards.OpenUse;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.config.Safeguard;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The authorizer of a cluster that is being secured, and has no ACL yet. */
class PendingAclsTest {

    private final PendingSafeguards pending = new PendingSafeguards(Set.of(Safeguard.ACLS));
    private final Access anybody = new AccessControl(
                    new AccessControl.Settings(true, Set.of(), false), () -> AccessRules.NONE)
            .with(pending)
            .of(Identity.ANONYMOUS, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));

    @Test
    void aRequestIsServedAndNotedOnce() {
        assertThat(anybody.allowsTopic(Operation.WRITE, "orders")).isTrue();
        assertThat(anybody.allowsTopic(Operation.WRITE, "orders")).isTrue();
        assertThat(anybody.allowsAny(Operation.WRITE, ResourceKind.TOPIC)).isTrue();
        assertThat(anybody.quietly().allowsTopic(Operation.DESCRIBE, "listed")).isTrue();

        assertThat(pending.uses().map(OpenUse::text))
                .singleElement()
                .asString()
                .contains("User:ANONYMOUS may not WRITE topic 'orders'");
    }

    @Test
    void nobodyCanGainLastingPermissions() {
        assertThat(anybody.allowsCluster(Operation.ALTER)).isFalse();
        assertThat(anybody.allowsCluster(Operation.ALTER_CONFIGS)).isFalse();
        assertThat(anybody.allowsTopic(Operation.ALTER_CONFIGS, "orders")).isFalse();
        assertThat(anybody.allows(Operation.CREATE_TOKENS, ResourceKind.USER, "User:admin"))
                .isFalse();
        assertThat(anybody.allows(Operation.DESCRIBE_TOKENS, ResourceKind.USER, "User:admin"))
                .isFalse();
        assertThat(anybody.allows(Operation.DESCRIBE, ResourceKind.DELEGATION_TOKEN, "of-admin"))
                .isFalse();
        assertThat(pending.uses()).isEmpty();
    }

    @Test
    void aPermissionOnTheClusterDoesNotHideThatOneOnATopicIsMissing() {
        assertThat(anybody.quietly().allowsCluster(Operation.CREATE)).isFalse();
        assertThat(anybody.allowsTopic(Operation.CREATE, "orders")).isTrue();
        assertThat(pending.uses()).hasSize(1);
    }

    @Test
    void manyNamesAreBoundedAndKeepTheNewest() {
        IntStream.range(0, 3 * PendingSafeguards.MAX_USES).forEach(i -> anybody.allowsTopic(Operation.READ, "t" + i));
        anybody.allowsTopic(Operation.READ, "newest");

        assertThat(pending.uses().map(OpenUse::text))
                .hasSizeLessThanOrEqualTo(PendingSafeguards.MAX_USES)
                .anyMatch(text -> text.contains("newest"));
    }
}
