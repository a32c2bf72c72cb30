package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.api.record.TurnedAwayBatches.Writer;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TurnedAwayBatchesTest {

    private static final Writer WRITER = new Writer(Uuid.ZERO_UUID, "t", 0, 7, (short) 0);

    private final AtomicLong nowNs = new AtomicLong(Long.MAX_VALUE - 5);
    private final TurnedAwayBatches turnedAway = new TurnedAwayBatches(nowNs::get);

    @Test
    void laterBatchesAreEarlyUntilTheFirstOneHasCome() {
        assertThat(turnedAway.isEarlierMissing(WRITER, 9)).isFalse();
        turnedAway.add(WRITER, 5);
        turnedAway.add(WRITER, 7);
        assertThat(turnedAway.isEarlierMissing(WRITER, 7)).isTrue();
        assertThat(turnedAway.isEarlierMissing(WRITER, 5)).isFalse();
        assertThat(turnedAway.isEarlierMissing(WRITER, 4)).isFalse();
        assertThat(turnedAway.isEarlierMissing(new Writer(Uuid.ZERO_UUID, "t", 1, 7, (short) 0), 7))
                .isFalse();
        turnedAway.taken(WRITER, 4);
        assertThat(turnedAway.isEarlierMissing(WRITER, 7))
                .as("what was sent before may be acknowledged late")
                .isTrue();
        turnedAway.taken(WRITER, 6);
        assertThat(turnedAway.isEarlierMissing(WRITER, 7)).isFalse();
    }

    @Test
    void aBatchThatNeverComesAgainIsForgotten() {
        turnedAway.add(WRITER, 5);
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(31));
        assertThat(turnedAway.isEarlierMissing(WRITER, 7)).isFalse();
        turnedAway.add(WRITER, 8);
        assertThat(turnedAway.isEarlierMissing(WRITER, 7)).isFalse();
        assertThat(turnedAway.isEarlierMissing(WRITER, 9)).isTrue();
    }

    @Test
    void thoseThatWaitForALostBatchDoNotMakeItLastLonger() {
        turnedAway.add(WRITER, 5);
        for (int second = 0; second < 31; second++) {
            turnedAway.add(WRITER, 7);
            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
        assertThat(turnedAway.isEarlierMissing(WRITER, 7)).isFalse();
    }

    @Test
    void sequencesGoRound() {
        turnedAway.add(WRITER, 3);
        turnedAway.add(WRITER, Integer.MAX_VALUE - 1);
        assertThat(turnedAway.isEarlierMissing(WRITER, 0)).isTrue();
        assertThat(turnedAway.isEarlierMissing(WRITER, Integer.MAX_VALUE - 1)).isFalse();
    }

    @Test
    void producersThatAreAlwaysRefusedFillNoMemory() {
        for (int i = 0; i < 50_000; i++) {
            nowNs.addAndGet(TimeUnit.MICROSECONDS.toNanos(300));
            turnedAway.add(new Writer(Uuid.ZERO_UUID, "t", 0, i, (short) 0), 0);
        }
        assertThat(turnedAway.isEarlierMissing(new Writer(Uuid.ZERO_UUID, "t", 0, 0, (short) 0), 1))
                .isFalse();
        assertThat(turnedAway.isEarlierMissing(new Writer(Uuid.ZERO_UUID, "t", 0, 49_999, (short) 0), 1))
                .isTrue();
    }

    @Test
    void onlyTheRetryOfTheLowestRefusedBatchIsTheOldest() {
        assertThat(turnedAway.isOldest(WRITER, 7)).isFalse();
        turnedAway.add(WRITER, 7);
        assertThat(turnedAway.isOldest(WRITER, 5)).isFalse();
        turnedAway.add(WRITER, 5);
        assertThat(turnedAway.isOldest(WRITER, 7)).isFalse();
        assertThat(turnedAway.isOldest(WRITER, 5)).isTrue();
    }

    @Test
    void moreProducersThanAreRememberedAllGetTheirTurn() {
        BitSet waiting = new BitSet();
        waiting.set(0, 30_000);
        for (int retry = 0; retry < 4; retry++) {
            for (int id : waiting.stream().toArray()) {
                Writer writer = new Writer(Uuid.ZERO_UUID, "t", 0, id, (short) 0);
                if (turnedAway.isOldest(writer, 5)) {
                    turnedAway.taken(writer, 5);
                    waiting.clear(id);
                } else {
                    turnedAway.add(writer, 5);
                }
            }
            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
        assertThat(waiting.cardinality()).isZero();
    }
}
