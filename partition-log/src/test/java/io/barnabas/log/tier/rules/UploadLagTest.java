package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadLagTest {

    /** One record is committed per second, and open transactions hold back the newest. */
    @ParameterizedTest
    @CsvSource({"1, 0, 0", "1, 2, 0", "60, 2, 0", "600, 2, 2", "600, 30, 2", "5000, 3000, 5000"})
    void theLagIsTheAgeOfTheOldestMissingRecordAndNeverLess(int intervalS, int heldBackS, int toleranceS) {
        UploadLag lag = new UploadLag(0);
        long stored = 0;
        for (long second = 1; second < 10_000; second++) {
            lag.committed(second, second * 1_000);
            if (second % intervalS == 0) {
                stored = Math.max(0, second - heldBackS);
            }
            lag.stored(stored);

            assertThat(lag.ms(second * 1_000) / 1_000).isBetween(second - stored, second - stored + toleranceS);
        }
    }
}
