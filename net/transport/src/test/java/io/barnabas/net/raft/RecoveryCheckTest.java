package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.identity.RecoveryEpoch.Claim;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryCheckTest {

    private static final RecoveryEpoch FIRST =
            RecoveryEpoch.NONE.next(1_000, new Random(1), List.of(1, 4), List.of(2, 3));
    private static final RecoveryEpoch RIVAL =
            RecoveryEpoch.NONE.next(1_000, new Random(2), List.of(2), List.of(1, 3, 4));

    private record Gate(RecoveryEpoch own, List<RecoveryEpoch> heard) implements RecoveryGate {

        Gate(RecoveryEpoch own) {
            this(own, new ArrayList<>());
        }

        @Override
        public void met(int node, RecoveryEpoch other) {
            heard.add(other);
        }

        RecoveryCheck check() {
            return new RecoveryCheck(this);
        }
    }

    private static Hello hello(Map<Byte, String> fields) {
        return new Hello(Hello.VERSION, "c", "1", "2", ServerKind.METADATA, ChannelKind.DATA, Hello.NO_LANE, fields);
    }

    @Test
    void bothEndsOfARefusedConnectionLearnTheEpochOfTheOther() {
        List<RecoveryEpoch> all = List.of(RecoveryEpoch.BLANK, RecoveryEpoch.NONE, FIRST, RIVAL);
        for (RecoveryEpoch one : all) {
            for (RecoveryEpoch other : all) {
                Gate dialing = new Gate(one);
                Gate accepting = new Gate(other);
                String refusal = accepting
                        .check()
                        .refusal(hello(dialing.check().withEpoch(Map.of())))
                        .orElse("");
                if (one.equals(other) || one.number() + other.number() < 0) {
                    assertThat(refusal).isEmpty();
                    assertThat(dialing.check().refusal("2", accepting.check().withEpoch(Welcome.EMPTY)))
                            .isEmpty();
                } else {
                    assertThat(dialing.check().refused("2", accepting.check().withEpoch(refusal)))
                            .isNotEmpty()
                            .isEqualTo(refusal);
                    assertThat(dialing.heard()).containsExactly(other);
                    assertThat(accepting.heard()).containsExactly(one);
                }
            }
        }
    }

    @Test
    void theWelcomeOfAnEarlierReleaseIsNotAcceptedAfterARecovery() {
        Gate gate = new Gate(FIRST);
        assertThat(gate.check().refusal("2", Welcome.EMPTY)).isPresent();
        assertThat(gate.heard()).containsExactly(RecoveryEpoch.NONE);
    }

    @Test
    void anUnreadableEpochIsRefusedAndStopsNoNode() {
        Gate gate = new Gate(RecoveryEpoch.NONE);
        for (String text :
                List.of("x", "1/2/3", "99999999999/1/1/1", "1/1/1/1,", "-2/1/1/", "1/1/1/0:1", "1/1/1/0:1-:2")) {
            assertThat(gate.check().refusal(hello(Map.of(Hello.RECOVERY, text))))
                    .isPresent();
        }
        assertThat(gate.heard()).isEmpty();
    }

    @Test
    void theStoredFormIsAsReleased() {
        for (String text : List.of("-1/0/0/", "0/0/0/", "1/1000/0/1,4", "2/2000/77/1000:1:4-6,9/0:1,4:*")) {
            assertThat(RecoveryEpoch.parse(text).orElseThrow().text()).isEqualTo(text);
        }
        assertThat(FIRST.text()).isEqualTo("1/1000/" + FIRST.id() + "/0:1,4:2-3");
    }

    @Test
    void nodesThatAnEarlierReleaseHasExcludedStayExcluded() {
        RecoveryEpoch old = RecoveryEpoch.parse("2/2000/1000/1").orElseThrow();
        RecoveryEpoch next = old.next(3_000, new Random(1), List.of(1), List.of());
        assertThat(next.claimOn(1, old)).isEqualTo(Claim.CONTINUES);
        assertThat(next.claimOn(2, RecoveryEpoch.parse("1/1000/0/1,2").orElseThrow()))
                .isEqualTo(Claim.EXCLUDED);
        assertThat(next.claimOn(3, RecoveryEpoch.NONE)).isEqualTo(Claim.EXCLUDED);
    }

    @Test
    void manyNodesAndRecoveriesFitIntoAHello() {
        Random random = new Random(1);
        RecoveryEpoch epoch = RecoveryEpoch.NONE;
        for (int recovery = 0; recovery < 100; recovery++) {
            RecoveryEpoch parent = epoch;
            epoch = parent.next(1_000, random, IntStream.range(3, 5_000).boxed().toList(), List.of(1, 2));
            assertThat(epoch.text()).hasSizeLessThanOrEqualTo(RecoveryEpoch.MAX_LENGTH);
            assertThat(RecoveryEpoch.parse(epoch.text())).contains(epoch);
            assertThat(epoch.claimOn(4_999, parent)).isEqualTo(Claim.CONTINUES);
        }
        assertThat(epoch.claimOn(1, RecoveryEpoch.NONE))
                .as("its plan is forgotten")
                .isEqualTo(Claim.NONE);
    }

    @Test
    void aNodeYieldsOnlyToADescendantWhosePlanNamedIt() {
        RecoveryEpoch second = FIRST.next(3_000, new Random(3), List.of(1, 2), List.of(4));
        assertThat(second.claimOn(2, FIRST)).isEqualTo(Claim.CONTINUES);
        assertThat(second.claimOn(4, FIRST)).isEqualTo(Claim.EXCLUDED);
        assertThat(second.claimOn(3, FIRST)).as("a new node with an old id").isEqualTo(Claim.NONE);
        assertThat(second.claimOn(2, RIVAL)).isEqualTo(Claim.NONE);
        assertThat(second.claimOn(2, RecoveryEpoch.NONE)).isEqualTo(Claim.EXCLUDED);
        assertThat(second.claimOn(5, RecoveryEpoch.NONE)).isEqualTo(Claim.NONE);
        assertThat(second.claimOn(9, RecoveryEpoch.BLANK)).isEqualTo(Claim.CONTINUES);
    }
}
