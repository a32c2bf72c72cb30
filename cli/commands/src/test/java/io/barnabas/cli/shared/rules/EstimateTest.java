package io.barnabas.cli.shared.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class EstimateTest {

    private static final long MB = 1 << 20;

    private final Estimate estimate = new Estimate();

    /** Observes the work once a second. */
    private void observe(long fromSecond, long toSecond, LongFunction<Work> workAt) {
        for (long second = fromSecond; second <= toSecond; second++) {
            estimate.observe(1_000 * second, workAt.apply(second));
        }
    }

    @Test
    void steadyWorkHasBytesPercentAndTime() {
        observe(0, 10, second -> Work.ofBytes(second * MB, 50 * MB));

        assertThat(estimate.inWords()).isEqualTo("20 %, 10.0 MB of 50.0 MB, about 40 seconds left");
    }

    @Test
    void theFirstSecondsGiveNoTime() {
        assertThat(estimate.timeLeft()).isEmpty();
        observe(0, 1, second -> Work.ofBytes(second * MB, 50 * MB));

        assertThat(estimate.inWords()).isEqualTo("2 %, 1.0 MB of 50.0 MB, time left unknown");
    }

    @Test
    void workThatWasDoneBeforeTheFirstObservationIsNoSpeed() {
        observe(0, 10, second -> Work.ofBytes(900 + second, 1_000));

        assertThat(estimate.timeLeft()).hasValue(Duration.ofSeconds(90));
    }

    @Test
    void aChangedThrottleCountsFullyAfterHalfAMinute() {
        observe(0, 100, second -> Work.ofBytes(100 * second, 10_400));
        observe(101, 130, second -> Work.ofBytes(10_000 + second - 100, 10_400));

        assertThat(estimate.timeLeft()).hasValue(Duration.ofSeconds(370));
    }

    @Test
    void stalledWorkHasNoTime() {
        observe(0, 40, second -> Work.ofBytes(Math.min(second, 10), 100));

        assertThat(estimate.timeLeft()).isEmpty();
    }

    @Test
    void producersProlongTheWorkAndMayKeepItFromEnding() {
        observe(0, 10, second -> Work.ofOffsets(3 * second, 100 + 2 * second, 0));
        assertThat(estimate.timeLeft()).hasValue(Duration.ofSeconds(90));

        observe(11, 50, second -> Work.ofOffsets(3 * second, 100 + 4 * second, 0));
        assertThat(estimate.timeLeft()).isEmpty();
    }

    @Test
    void aCopyThatBeginsAgainIsMeasuredAnew() {
        observe(0, 9, second -> Work.ofBytes(10 * second, 100));
        observe(10, 15, second -> Work.ofBytes(second - 10, 100));

        assertThat(estimate.timeLeft()).hasValue(Duration.ofSeconds(95));
    }

    @Test
    void rareObservationsGiveATime() {
        estimate.observe(0, Work.ofBytes(0, 100));
        estimate.observe(120_000, Work.ofBytes(50, 100));

        assertThat(estimate.timeLeft()).hasValue(Duration.ofMinutes(2));
    }

    @Test
    void onlyFinishedWorkHasAHundredPercent() {
        assertThat(Work.ofBytes(Long.MAX_VALUE - 1, Long.MAX_VALUE).percent()).isEqualTo(99);
        observe(0, 5, second -> Work.ofBytes(30 * second, 100));

        assertThat(estimate.inWords()).isEqualTo("100 %, 100 B of 100 B");
    }

    @Test
    void aTotalInOffsetsIsConvertedToBytes() {
        assertThat(Work.ofOffsets(0, 400, 0).inWords()).isEqualTo("0 %, 0 B");
        assertThat(Work.ofOffsets(50, 100, MB).plus(Work.ofOffsets(50, 300, MB)).inWords())
                .isEqualTo("25 %, 2.0 MB of about 8.0 MB");
    }
}
