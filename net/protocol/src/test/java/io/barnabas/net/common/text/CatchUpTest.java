package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class CatchUpTest {

    private final CatchUp catchUp = new CatchUp();

    /** Observes the gap once a second, and returns the trend in words. */
    private String observe(long fromSecond, long toSecond, LongUnaryOperator gapAt) {
        for (long second = fromSecond; second <= toSecond; second++) {
            catchUp.observe(1_000 * second, gapAt.applyAsLong(second));
        }
        return catchUp.trend().inWords();
    }

    @Test
    void aShrinkingGapHasATimeLeft() {
        assertThat(observe(0, 1, second -> 100 - second)).isEqualTo("time left unknown");
        assertThat(observe(2, 10, second -> 100 - second)).isEqualTo("about 90 seconds left");
    }

    @Test
    void aGrowingGapIsNamedOnlyAfterTenSeconds() {
        assertThat(observe(0, 9, second -> 100 + second)).isEqualTo("time left unknown");
        assertThat(observe(10, 10, second -> 100 + second)).isEqualTo("the gap is growing");
    }

    @Test
    void earlierProgressDoesNotHideAStall() {
        observe(0, 50, second -> 100 - second);
        assertThat(observe(51, 80, _ -> 50)).isEqualTo("the gap is not shrinking");
    }

    @Test
    void aFollowerThatHasCaughtUpIsMeasuredAnew() {
        observe(0, 20, second -> 20 - second);
        assertThat(catchUp.trend()).isEqualTo(CatchUp.Trend.NONE);
        assertThat(observe(21, 31, second -> 121 - second)).isEqualTo("about 90 seconds left");
    }
}
