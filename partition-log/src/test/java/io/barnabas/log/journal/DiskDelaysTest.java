package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.FlushMode;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiskDelaysTest {

    @Test
    void roundsOfOneSecondAreSlowAndABusyDiskIsNot() {
        DiskDelays delays = new DiskDelays(FlushMode.SYNC);
        sample(delays, 20, i -> i / 2);
        assertThat(delays.isSlow()).isTrue();
        assertThat(delays.isHung()).isFalse();
        sample(delays, 20, i -> i);
        assertThat(delays.isSlow()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aLongSyncIsSlowIfWritesWaitForItOrItHangs(FlushMode mode) {
        DiskDelays delays = new DiskDelays(mode);
        delays.syncBegins();
        sample(delays, 20, _ -> DiskDelays.IDLE);
        assertThat(delays.isSlow()).isEqualTo(mode == FlushMode.SYNC);
        assertThat(delays.isHung()).isFalse();

        delays.sample(DiskDelays.IDLE);
        assertThat(delays.isSlow()).isTrue();
        assertThat(delays.isHung()).isTrue();

        delays.syncEnded();
        sample(delays, 20, _ -> DiskDelays.IDLE);
        assertThat(delays.isSlow()).isFalse();
        assertThat(delays.isHung()).isFalse();
    }

    @Test
    void ofTwoEqualDisksNoneHasStalledWhileTheOtherIsResponsive() {
        for (int roundSamples = 1; roundSamples < 40; roundSamples++) {
            DiskDelays one = new DiskDelays(FlushMode.SYNC);
            DiskDelays later = new DiskDelays(FlushMode.SYNC);
            boolean hasStalled = false;
            for (int i = 0; i < 100; i++) {
                one.sample(i < 60 ? i / roundSamples : DiskDelays.IDLE);
                later.sample(i >= 4 && i < 64 ? (i - 4) / roundSamples : DiskDelays.IDLE);
                hasStalled |= one.isStalled();
                assertThat(one.isStalled() && later.isResponsive()).isFalse();
                assertThat(later.isStalled() && one.isResponsive()).isFalse();
            }
            assertThat(hasStalled).isEqualTo(roundSamples > 2);
        }
    }

    @Test
    void aDiskIsBlockedUntilItHasWorkedOffItsWrites() {
        DiskDelays delays = new DiskDelays(FlushMode.ASYNC);
        delays.writeBegins();
        sample(delays, 11, _ -> DiskDelays.IDLE);
        delays.writeEnded();
        sample(delays, 3, i -> i);
        assertThat(delays.isBlocked()).isTrue();
        delays.sample(DiskDelays.IDLE);
        assertThat(delays.isBlocked()).isFalse();
    }

    private static void sample(DiskDelays delays, int count, LongUnaryOperator turn) {
        LongStream.range(0, count).map(turn).forEach(delays::sample);
    }
}
