package io.barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.security.AclBindings;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AclsOfRemovedUserTest {

    @Test
    void noCombinationOfAclsGivesAnybodyMoreAccessAfterwards() {
        List<AclBinding> possible = new ArrayList<>();
        for (String user : List.of("User:anna", "User:*")) {
            for (String topics : List.of("payroll", "pay*")) {
                for (boolean allows : List.of(true, false)) {
                    possible.add(
                            Rules.rule(user, AclOperation.READ, Target.of(ResourceType.TOPIC, topics), "*", allows));
                }
            }
        }
        for (int set = 0; set < 1 << possible.size(); set++) {
            List<AclBinding> before = BitSet.valueOf(new long[] {set}).stream()
                    .mapToObj(possible::get)
                    .toList();
            for (boolean isOpen : List.of(true, false)) {
                AclsOfRemovedUser changes = AclsOfRemovedUser.of("User:anna", before, isOpen);
                List<AclBinding> after = new ArrayList<>(before);
                after.addAll(changes.added());
                after.removeAll(changes.deleted());

                assertThat(readable("ben", after, isOpen)).as("%s", before).isEqualTo(readable("ben", before, isOpen));
                assertThat(readable("anna", after, isOpen))
                        .as("%s", before)
                        .isSubsetOf(readable("anna", before, isOpen))
                        .isSubsetOf(readable("ben", after, isOpen));
            }
        }
    }

    private static List<String> readable(String user, List<AclBinding> acls, boolean isOpen) {
        AccessRules rules =
                AccessRules.NONE.with(acls.stream().map(AclBindings::toRule).toList(), List.of());
        Access access = new AccessControl(new AccessControl.Settings(true, Set.of(), isOpen), () -> rules)
                .of(Identity.of("User:" + user), new InetSocketAddress(0))
                .quietly();
        return Stream.of("payroll", "payments")
                .filter(topic -> access.allowsTopic(Operation.READ, topic))
                .toList();
    }
}
