package io.barnabas.net.feature.copy.link.sync.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan.Sides;
import io.barnabas.net.feature.copy.mirror.rules.ItemPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Checks what a link changes on the standby, and what it leaves alone. */
class SyncRulesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ResourcePattern CLUSTER =
            new ResourcePattern(ResourceKind.CLUSTER, false, ResourcePattern.CLUSTER_NAME);
    private static final ResourcePattern TOPIC = new ResourcePattern(ResourceKind.TOPIC, false, "orders");

    @Test
    void aLinkChangesOnlyWhatItHasBrought() {
        ItemPlan plan = ItemPlan.of(
                Map.of("new", 1, "changed", 2, "same", 3, "clash", 4, "protected", 5, "deleted here", 6),
                Map.of("changed", 0, "same", 3, "clash", 0, "gone", 0, "own", 0, "hidden", 0),
                Set.of("changed", "gone", "hidden", "deleted here", "gone on both sides"),
                Set.of("hidden", "protected"));

        assertThat(plan.written()).containsExactly("changed", "deleted here", "new");
        assertThat(plan.removed()).containsExactly("gone");
        assertThat(plan.claimed()).containsExactly("new");
        assertThat(plan.released()).containsExactly("gone", "gone on both sides");
        assertThat(plan.conflicts()).containsExactly("clash");
    }

    @Test
    void storedKeysKeepTheirTextAndAreUnambiguous() {
        assertThat(ItemKind.ACL.key(ItemKind.name(rule(TOPIC, "User:CN=a,O=b", Operation.READ, true))))
                .isEqualTo("acl:TOPIC,LITERAL,orders,User:CN=a\\,O=b,*,READ,ALLOW");
        assertThat(ItemKind.name(new QuotaEntity(Map.of("user", Optional.of("a"), "client-id", Optional.empty()))))
                .isEqualTo("client-id,user=a");
        assertThat(ItemKind.USER.names(Set.of("user:anna", "quota:user=anna"))).containsExactly("anna");
    }

    @Test
    void noMirroredAclLocksOutAnAdministrator() {
        Administrators admins = Administrators.of(
                Set.of("User:root"), List.of(rule(CLUSTER, "User:ops", Operation.ALTER, true)), _ -> true, false);

        assertThat(List.of("root", "ops", "anna"))
                .filteredOn(admins::includeUser)
                .containsExactly("root", "ops");
        assertThat(List.of(
                        rule(TOPIC, "User:ops", Operation.READ, false),
                        rule(CLUSTER, AccessRule.ANYBODY, Operation.ALL, false)))
                .allMatch(admins::areLockedOutBy);
        assertThat(List.of(
                        rule(CLUSTER, "User:root", Operation.ALL, false),
                        rule(CLUSTER, "User:anna", Operation.ALL, false),
                        rule(CLUSTER, "User:anna", Operation.ALTER, true),
                        rule(TOPIC, AccessRule.ANYBODY, Operation.WRITE, false)))
                .noneMatch(admins::areLockedOutBy);
    }

    @Test
    void theFirstAclOnAnOpenClusterWouldCloseIt() {
        AccessRule monitoring = rule(CLUSTER, "User:anna", Operation.DESCRIBE, true);
        Administrators everyone = Administrators.of(Set.of(), List.of(), _ -> true, true);

        assertThat(everyone.areLockedOutBy(monitoring)).isTrue();
        assertThat(everyone.areLockedOutBy(rule(TOPIC, "User:anna", Operation.READ, true)))
                .isFalse();
        assertThat(Administrators.of(Set.of(), List.of(rule(CLUSTER, "User:ops", Operation.ALL, true)), _ -> true, true)
                        .areLockedOutBy(monitoring))
                .isFalse();
    }

    @Test
    void anOffsetIsNeverAheadOfTheRecordsAndAlsoMovesBack() {
        assertThat(plan(at(90), at(10), 50).written()).isEqualTo(at(50));
        assertThat(plan(at(5), at(10), 50).written()).isEqualTo(at(5));
        assertThat(plan(at(90), at(50), 50).isEmpty()).isTrue();

        OffsetPlan withoutLeader = OffsetPlan.of("billing", new Sides(at(90), at(10), Set.of(), true), Map.of());
        assertThat(withoutLeader.isEmpty()).isTrue();
        assertThat(withoutLeader.waiting()).containsExactly(ORDERS);
    }

    @Test
    void anUnchangedOffsetIsWrittenOnlyBeforeItExpires() {
        assertThat(new Sides(at(10), at(10), Set.of(), true).outdated()).isEmpty();
        assertThat(OffsetPlan.of("billing", new Sides(at(10), at(10), Set.of(ORDERS), true), Map.of(ORDERS, 50L))
                        .written())
                .isEqualTo(at(10));
    }

    @Test
    void onlyMirroredOffsetsAreRemoved() {
        assertThat(plan(Map.of(), at(10), 50).removed()).containsExactly(ORDERS);
        assertThat(OffsetPlan.of("billing", new Sides(Map.of(), at(10), Set.of(), false), Map.of())
                        .isEmpty())
                .isTrue();
    }

    @Test
    void offsetsNeedAPartitionThatWasComparedWithTheSource() {
        List<LinkStatus.Partition> partitions = List.of(
                new LinkStatus.Partition(0, 1, 50L, 60L, null, null, 3L, null),
                new LinkStatus.Partition(1, 1, 0L, null, null, null, null, null),
                new LinkStatus.Partition(2, 1, 50L, null, null, null, null, null),
                new LinkStatus.Partition(3, 1, 50L, null, null, null, null, null),
                new LinkStatus.Partition(4, null, null, null, null, null, null, null));
        MirrorEnds ends = MirrorEnds.of(
                new LinkStatus(
                        "paris",
                        LinkStatus.State.ACTIVE,
                        0,
                        "h:1",
                        LinkStatus.Condition.TROUBLED,
                        null,
                        null,
                        null,
                        Map.of(),
                        List.of(new LinkStatus.Problem(LinkProblem.Kind.DIVERGED, "", "", List.of("orders:3"))),
                        List.of(new LinkStatus.Topic("orders", null, null, partitions))),
                10_000_000);

        assertThat(ends.verified()).isEqualTo(Map.of(ORDERS, 50L, new TopicPartition("orders", 1), 0L));
        assertThat(ends.verifiedAfter(5_000_000)).isEqualTo(ends.verified());
        assertThat(ends.verifiedAfter(7_000_000)).containsOnlyKeys(new TopicPartition("orders", 1));
        assertThat(ends.unverified()).containsExactly(new TopicPartition("orders", 2));
        assertThat(ends.diverged()).containsExactly(new TopicPartition("orders", 3));
    }

    private static OffsetPlan plan(
            Map<TopicPartition, GroupPosition> source, Map<TopicPartition, GroupPosition> here, long end) {
        return OffsetPlan.of("billing", new Sides(source, here, Set.of(), true), Map.of(ORDERS, end));
    }

    private static Map<TopicPartition, GroupPosition> at(long offset) {
        return Map.of(ORDERS, new GroupPosition(offset, ""));
    }

    private static AccessRule rule(ResourcePattern pattern, String principal, Operation operation, boolean allows) {
        return new AccessRule(pattern, principal, AccessRule.ANY, operation, allows);
    }

    @Test
    void redrivenLettersThatHaveNotArrivedAreLeftOut() {
        Sides sides = new Sides(Map.of(ORDERS, new GroupPosition(0, "1-50")), Map.of(), Set.of(), true);

        assertThat(OffsetPlan.of("billing.redriven", sides, Map.of(ORDERS, 10L)).written())
                .containsEntry(ORDERS, new GroupPosition(0, "1-9"));
    }
}
