package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplyProgressTest {

    private static final int NEVER = 1_000;

    private final ApplyProgress progress = new ApplyProgress();
    private long applied;

    private int secondsUntilBehind(int othersSeconds, boolean isSnapshot) {
        applied++;
        for (int second = 0; second < NEVER; second++) {
            boolean areAhead = second >= othersSeconds;
            progress.sample(applied, applied + 1, isSnapshot && second < 3, () -> areAhead);
            if (progress.isBehind()) {
                return second;
            }
        }
        return NEVER;
    }

    @Test
    void theToleratedTimeDependsOnTheOthersAndOnSnapshots() {
        assertThat(secondsUntilBehind(0, true)).isEqualTo(60);
        assertThat(secondsUntilBehind(0, false)).isEqualTo(5);
        assertThat(secondsUntilBehind(7, false)).isEqualTo(28);
        assertThat(progress.isHung()).isFalse();
        assertThat(secondsUntilBehind(100, false)).isEqualTo(100);
        assertThat(secondsUntilBehind(NEVER, false)).isEqualTo(NEVER);
        assertThat(progress.isHung()).isTrue();
    }

    @Test
    void aSlowCatchUpIsNoStall() {
        for (int second = 0; second < NEVER; second++) {
            progress.sample(second / 5, 1_000_000L + second, false, () -> true);
            assertThat(progress.isBehind() || progress.isHung()).isFalse();
        }
    }

    @Test
    void idleTimeDoesNotCount() {
        for (int second = 0; second < NEVER; second++) {
            progress.sample(1, 1, false, () -> true);
        }
        assertThat(secondsUntilBehind(0, false)).isEqualTo(5);
    }
}
