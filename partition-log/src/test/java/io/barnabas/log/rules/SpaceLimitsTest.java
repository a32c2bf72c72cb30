package io.barnabas.log.rules;

import static io.barnabas.log.rules.SpaceLimits.AUTOMATIC;
import static io.barnabas.log.rules.SpaceStage.AMPLE;
import static io.barnabas.log.rules.SpaceStage.EXHAUSTED;
import static io.barnabas.log.rules.SpaceStage.FULL;
import static io.barnabas.log.rules.SpaceStage.LOW;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceLimitsTest {

    private static final long MB = 1 << 20;

    private static SpaceLimits filledByLogs(long totalMb, long freeMb) {
        return SpaceLimits.of(totalMb * MB, AUTOMATIC, (totalMb - freeMb) * MB);
    }

    @ParameterizedTest
    @CsvSource({"400, 101, false", "400, 99, true", "8000, 1000, true", "100000, 10001, false", "100000, 9999, true"})
    void aDiskIsLowBelowATenthOrTwiceItsReserve(long totalMb, long freeMb, boolean isLow) {
        assertThat(filledByLogs(totalMb, freeMb).stage(AMPLE, freeMb * MB)).isEqualTo(isLow ? LOW : AMPLE);
    }

    @ParameterizedTest
    @CsvSource({
        "96, 13, LOW",
        "96, 11, FULL",
        "96, 5, EXHAUSTED",
        "100000000, 513, LOW",
        "100000000, 511, FULL",
        "100000000, 255, EXHAUSTED"
    })
    void theReserveIsAnEighthOfASmallVolumeAndLimitedOnAHugeOne(long totalMb, long freeMb, SpaceStage stage) {
        assertThat(filledByLogs(totalMb, freeMb).stage(AMPLE, freeMb * MB)).isEqualTo(stage);
    }

    @ParameterizedTest
    @CsvSource({
        "AMPLE, 20000, 90000, 0, false",
        "LOW, 9000, 90000, 1000, true",
        "LOW, 9000, 90000, 85000, false",
        "LOW, 9000, 100, 0, false",
        "LOW, 513, 100, 8000, false",
        "LOW, 511, 100, 8000, true"
    })
    void aNewCopyGoesOnOnALowDiskOnlyIfItsRestLeavesRoomForOtherPartitions(
            SpaceStage stage, long roomMb, long oldMb, long copiedMb, boolean pauses) {
        assertThat(filledByLogs(100_000, 9_000).pausesCopy(stage, roomMb * MB, oldMb * MB, copiedMb * MB))
                .isEqualTo(pauses);
    }

    @Test
    void smallLogsOnADiskThatOtherProgramsUseAreNotLowUntilTheReserveIsNear() {
        SpaceLimits laptop = SpaceLimits.of(500_000 * MB, AUTOMATIC, 100 * MB);
        assertThat(laptop.stage(AMPLE, 20_000 * MB)).isEqualTo(AMPLE);
        assertThat(laptop.stage(AMPLE, 1_000 * MB)).isEqualTo(LOW);
    }

    @Test
    void aStageEndsOnlyAQuarterAboveItsLimit() {
        SpaceLimits limits = new SpaceLimits(160, 80);
        assertThat(limits.stage(EXHAUSTED, 49)).isEqualTo(EXHAUSTED);
        assertThat(limits.stage(EXHAUSTED, 50)).isEqualTo(FULL);
        assertThat(limits.stage(EXHAUSTED, 99)).isEqualTo(FULL);
        assertThat(limits.stage(FULL, limits.resumeBytes())).isEqualTo(LOW);
        assertThat(limits.stage(LOW, 80)).isEqualTo(LOW);
        assertThat(limits.stage(LOW, 199)).isEqualTo(LOW);
        assertThat(limits.stage(EXHAUSTED, 200)).isEqualTo(AMPLE);
    }

    @Test
    void nothingIsRefusedWithoutAReserveOrWithoutFigures() {
        assertThat(SpaceLimits.of(100 * MB, 0, 100 * MB).stage(FULL, -MB)).isEqualTo(LOW);
        assertThat(SpaceLimits.of(-1, 10 * MB, 0).stage(FULL, -MB)).isEqualTo(AMPLE);
        assertThat(SpaceLimits.of(100 * MB, 60 * MB, 0).stage(AMPLE, 59 * MB)).isEqualTo(FULL);
    }

    @Test
    void theReserveFileGrowsWhileTheDiskFills() {
        assertThat(ReserveFileRule.nextSize(0, 512 * MB, 50_000 * MB, AMPLE)).isEqualTo(4 * MB);
        assertThat(ReserveFileRule.nextSize(4 * MB, 512 * MB, 50_000 * MB, AMPLE))
                .isEqualTo(4 * MB);
        assertThat(ReserveFileRule.nextSize(4 * MB, 512 * MB, 3_000 * MB, LOW)).isEqualTo(8 * MB);
        assertThat(ReserveFileRule.nextSize(64 * MB, 512 * MB, 3_000 * MB, LOW)).isEqualTo(64 * MB);
        assertThat(ReserveFileRule.nextSize(4 * MB, 512 * MB, 400 * MB, FULL)).isEqualTo(4 * MB);
    }

    @Test
    void theReserveFileIsReleasedInSlicesWhenNoSpaceIsLeftExceptForWhatAStartNeeds() {
        assertThat(ReserveFileRule.nextSize(64 * MB, 512 * MB, 0, EXHAUSTED)).isEqualTo(56 * MB);
        assertThat(ReserveFileRule.nextSize(56 * MB, 512 * MB, 8 * MB, EXHAUSTED))
                .isEqualTo(56 * MB);
        assertThat(ReserveFileRule.nextSize(8 * MB, 512 * MB, 0, EXHAUSTED)).isEqualTo(MB);
        assertThat(ReserveFileRule.nextSize(0, 512 * MB, 0, EXHAUSTED)).isZero();
    }
}
