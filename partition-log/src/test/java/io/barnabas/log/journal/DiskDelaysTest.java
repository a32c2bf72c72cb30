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

    private static void sample(DiskDelays delays, int count, LongUnaryOperator turn) {
        LongStream.range(0, count).map(turn).forEach(delays::sample);
    }
}
