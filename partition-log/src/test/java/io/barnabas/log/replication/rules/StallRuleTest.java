package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class StallRuleTest {

    @Test
    void aLeaderThatMayOnlyBeSlowGetsMoreTime() {
        assertThat(StallRule.stallTimeouts(false, false, 0)).isEqualTo(5);
        assertThat(StallRule.stallTimeouts(false, false, 2)).isEqualTo(20);
        assertThat(StallRule.stallTimeouts(false, true, 0)).isEqualTo(30);
        assertThat(StallRule.stallTimeouts(true, true, 2)).isEqualTo(5);
    }

    @Test
    void aFailedRouteConcernsOnlyThePartitionsWithAReplicaBehindIt() {
        Members members = Members.of(1, new ReplicaId(1, 0), new ReplicaId(2, 0), new ReplicaId(3, 0));
        assertThat(StallRule.hasFailedRoute(members, Set.of(3, 4))).isTrue();
        assertThat(StallRule.hasFailedRoute(members, Set.of(4))).isFalse();
    }
}
