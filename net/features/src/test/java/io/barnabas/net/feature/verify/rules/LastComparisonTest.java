package io.barnabas.net.feature.verify.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastComparisonTest {
    private static final long WEEK_MS = Duration.ofDays(7).toMillis();
    private static final List<Long> ABSENT = List.of(1L);
    private static final List<Long> RETURNED = List.of(2L);

    @Test
    void aLongAbsenceDoesNotDelayTheComparisonAfterIt() {
        LastComparison last = LastComparison.complete(0);
        for (int attempt = 0; attempt < 100; attempt++) {
            last = last.incomplete(0, ABSENT, WEEK_MS);
        }

        assertThat(last.dueMs(ABSENT, WEEK_MS)).isEqualTo(WEEK_MS);
        assertThat(last.dueMs(RETURNED, WEEK_MS)).isZero();
        assertThat(last.incomplete(0, RETURNED, WEEK_MS).dueMs(RETURNED, WEEK_MS))
                .isEqualTo(60_000);
    }

    @Test
    void aRestartDoesNotRepeatACompleteComparison() {
        assertThat(LastComparison.complete(0).dueMs(RETURNED, WEEK_MS)).isEqualTo(WEEK_MS);
    }
}
