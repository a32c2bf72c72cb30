package io.barnabas.net.feature.copy.mirror.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FetchSizeTest {

    private static final int MB = 1 << 20;
    private static final long SECOND = 1_000_000_000L;
    private static final long PLENTY = 1L << 40;

    @Test
    void responsesGrowWhileTheyAreFullAndFastAndShrinkWhenTheyAreSlow() {
        assertThat(FetchSize.next(MB, MB, SECOND / 10, PLENTY)).isEqualTo(2 * MB);
        assertThat(FetchSize.next(MB, 100, SECOND / 10, PLENTY)).isEqualTo(MB);
        assertThat(FetchSize.next(MB, MB, 2 * SECOND, PLENTY)).isEqualTo(MB);
        assertThat(FetchSize.next(MB, MB, 4 * SECOND, PLENTY)).isEqualTo(MB / 2);
    }

    @Test
    void aResponseAndTheHeldBatchesFitIntoTheMemory() {
        int limit = FetchSize.next(FetchSize.LARGEST, FetchSize.LARGEST, 0, 8 * MB);

        assertThat(limit).isEqualTo(2 * MB);
        assertThat(FetchSize.hasRoom(limit, 4 * MB - 1)).isTrue();
        assertThat(FetchSize.hasRoom(limit, 4 * MB)).isFalse();
        assertThat(FetchSize.next(MB, MB, 0, 0)).isEqualTo(FetchSize.SMALLEST);
    }

    @Test
    void partitionsThatCannotCommitHoldFewBatchesAndLeaveRoomForOthers() {
        long memory = 17 * MB;
        long uncommitted = FetchSize.batches(memory, 0);
        assertThat(FetchSize.batches(memory, uncommitted)).isGreaterThan(3_000);

        for (int partition = 1; partition < 100; partition++) {
            uncommitted += FetchSize.batches(memory, uncommitted);
        }
        assertThat(uncommitted * 600).isLessThan(memory);
        assertThat(FetchSize.batches(memory, uncommitted)).isPositive();
    }
}
