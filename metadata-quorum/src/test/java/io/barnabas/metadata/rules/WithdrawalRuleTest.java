package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.WithdrawalRule.Check;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WithdrawalRuleTest {

    private static final int NEVER = 1_000;

    private final WithdrawalRule rule = new WithdrawalRule();

    private int checksUntil(boolean isWithdrawn, Check check) {
        int checks = 1;
        while (checks < NEVER && rule.next(check, true) != isWithdrawn) {
            checks++;
        }
        return checks;
    }

    @ParameterizedTest
    @EnumSource(names = {"FAST", "SLOW", "OTHERS_SLOW"})
    void onlyANodeThatKeepsFallingBehindWithdraws(Check other) {
        assertThat(checksUntil(true, other)).isEqualTo(NEVER);
        for (Check check : List.of(Check.BEHIND, other, Check.BEHIND, other)) {
            assertThat(rule.next(check, true)).isFalse();
        }
        assertThat(checksUntil(true, Check.BEHIND)).isEqualTo(2);
    }

    @Test
    void aSlowNodeReturnsOnlyWhenTheOthersAreNoBetter() {
        checksUntil(true, Check.BEHIND);
        assertThat(checksUntil(false, Check.SLOW)).isEqualTo(NEVER);
        assertThat(checksUntil(false, Check.OTHERS_SLOW)).isEqualTo(5);
    }

    @Test
    void relapsesDelayTheReturnUntilTheyAreForgotten() {
        for (int expected : List.of(5, 10, 20, 40, 40)) {
            checksUntil(true, Check.BEHIND);
            assertThat(checksUntil(false, Check.FAST)).isEqualTo(expected);
        }
        checksUntil(true, Check.FAST);
        checksUntil(true, Check.BEHIND);
        assertThat(checksUntil(false, Check.FAST)).isEqualTo(5);
    }

    @Test
    void aRecoveredNodeReturnsAtOnceToAQuorumWithoutALeader() {
        checksUntil(true, Check.BEHIND);
        assertThat(rule.next(Check.SLOW, false)).isTrue();
        assertThat(rule.next(Check.FAST, false)).isFalse();
    }

    @Test
    void anEqualDiskMayFinishAnEarlierSyncFirst() {
        for (long syncMs = 1; syncMs < 100_000; syncMs *= 2) {
            assertThat(WithdrawalRule.toleratedMs(syncMs)).isGreaterThan(2 * syncMs);
        }
    }
}
