package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnappliedEntriesTest {

    private static final int REQUEST = 10;
    private static final long ALL_COMMITTED = Long.MAX_VALUE;

    private final UnappliedEntries unapplied = new UnappliedEntries();

    private static List<LogEntryProto> request(long first, int entryBytes) {
        ByteString data = ByteString.copyFrom(new byte[entryBytes]);
        return LongStream.range(first, first + REQUEST)
                .mapToObj(index -> LogEntryProto.newBuilder()
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setLogData(data))
                        .build())
                .toList();
    }

    /** Returns the first index that is refused while nothing is applied. */
    private long fill(int entryBytes) {
        long next = 0;
        while (next < 1_000_000 && unapplied.admit(request(next, entryBytes), -1, ALL_COMMITTED)) {
            next += REQUEST;
        }
        return next;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100_000})
    void entriesOfAnySizeWaitUntilEarlierOnesAreApplied(int entryBytes) {
        long next = fill(entryBytes);

        assertThat((next - REQUEST) * (entryBytes + UnappliedEntries.ENTRY_BYTES))
                .isBetween(UnappliedEntries.MAX_BYTES / 2, UnappliedEntries.MAX_BYTES);
        assertThat(unapplied.admit(request(next, entryBytes), 2 * REQUEST, ALL_COMMITTED))
                .isTrue();
    }

    @Test
    void aFollowerWithNothingToApplyTakesMore() {
        assertThat(unapplied.admit(request(fill(100_000), 100_000), -1, -1)).isTrue();
    }

    @Test
    void repeatedEntriesCountOnce() {
        for (int repeat = 0; repeat < 100; repeat++) {
            assertThat(unapplied.admit(request(0, 100_000), -1, ALL_COMMITTED)).isTrue();
        }
    }
}
