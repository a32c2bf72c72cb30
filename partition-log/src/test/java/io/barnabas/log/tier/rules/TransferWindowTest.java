package io.barnabas.log.tier.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransferWindowTest {

    @Test
    void aFastLinkGetsTheLargestUploadsAtOnceAndAFailingStoreOneCall() {
        TransferWindow window = new TransferWindow();
        for (int i = 0; i < 20; i++) {
            window.ended(3_000_000_000L, false);
        }
        assertThat(window.calls()).isEqualTo(TransferWindow.MAX_CALLS);
        assertThat(window.bytes()).isEqualTo(UploadRule.MAX_BYTES);

        window.ended(1_000, true);
        assertThat(window.calls()).isOne();
        assertThat(window.bytes()).isEqualTo(UploadRule.MAX_BYTES);
    }

    /** An upload has 30 s, and a second for each megabyte. */
    @ParameterizedTest
    @ValueSource(doubles = {0.15e6, 0.6e6, 3e6, 20e6})
    void aSlowLinkSpendsItsTimeOnUploadsThatArrive(double bytesPerSecond) {
        TransferWindow window = new TransferWindow();
        double seconds = 0;
        double arrived = 0;
        while (seconds < 7_200) {
            int calls = window.calls();
            double bytes = (double) calls * window.bytes();
            double deadline = 30 + window.bytes() / 1e6;
            double taken = Math.min(deadline, bytes / bytesPerSecond);
            for (int i = 0; i < calls; i++) {
                window.ended((long) (taken * 1e9), taken >= deadline);
            }
            seconds += taken;
            arrived += taken < deadline ? bytes : 0;
        }
        assertThat(arrived / seconds).isGreaterThan(0.9 * bytesPerSecond);
    }

    @Test
    void onlyAsManyObjectsAsAreSentAtOnceCanBeAheadOfAnUpload() {
        assertThat(SweepRule.aheadOfUploads(10, objects(9, 10, 11))).isEmpty();
        assertThat(SweepRule.aheadOfUploads(10, objects(10, 12, 14)))
                .containsExactlyInAnyOrderElementsOf(objects(12, 14));
        assertThat(SweepRule.aheadOfUploads(10, objects(11, 12, 13, 14, 15, 16, 17)))
                .hasSize(7);
        assertThat(SweepRule.aheadOfUploads(10, objects(11, 12, 13, 14, 15, 16, 17, 18)))
                .isEmpty();
    }

    private static List<SegmentName> objects(long... offsets) {
        return LongStream.of(offsets)
                .mapToObj(offset -> new SegmentName(offset, offset + 1, 1, 1))
                .toList();
    }
}
