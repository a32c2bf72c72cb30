package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.api.record.PartitionResult.Kind;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.seeds.HeapSize;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class FetchSessionTest {

    private static final FetchSession.Key A = key(0);
    private static final FetchSession.Key B = key(1);
    private static final FetchSession.Key C = key(2);

    private final FetchSession session = new FetchSession(7, false);

    private static FetchSession.Key key(int partition) {
        return new FetchSession.Key(Uuid.ZERO_UUID, "topic", partition);
    }

    private static FetchSession.Wanted at(long offset) {
        return new FetchSession.Wanted(offset, 100, -1, -1);
    }

    private static Map<FetchSession.Key, FetchSession.Wanted> all(FetchSession.Key... keys) {
        Map<FetchSession.Key, FetchSession.Wanted> wanted = new LinkedHashMap<>();
        for (FetchSession.Key key : keys) {
            wanted.put(key, at(0));
        }
        return wanted;
    }

    private boolean tell(FetchSession.Key key, boolean hasRecords, boolean hasError, long highWatermark, long start) {
        PartitionData data = new PartitionData()
                .setHighWatermark(highWatermark)
                .setLogStartOffset(start)
                .setRecords(hasRecords ? Requests.batch(1) : MemoryRecords.EMPTY);
        Kind kind = hasRecords ? Kind.RECORDS : Kind.CAUGHT_UP;
        return session.tell(key, hasError ? PartitionResult.error(data) : new PartitionResult(data, kind, null));
    }

    @Test
    void aPartitionTakesNoMoreHeapThanIsCounted() {
        int count = 1_000;
        for (int i = 0; i < count; i++) {
            FetchSession.Key key = new FetchSession.Key(new Uuid(1, i), "topic-" + i, 0);
            session.update(all(key), List.of());
            tell(key, true, false, 1, 0);
        }

        assertThat(HeapSize.of(session) / count).isLessThan(FetchSessions.PARTITION_BYTES);
    }

    @Test
    void thePartitionsOfAllSessionsShareALimit() {
        FetchSessions sessions = new FetchSessions(100, 4L * FetchSessions.PARTITION_BYTES);
        FetchSession first = sessions.create(false, 2, 0).orElseThrow();
        FetchSession second = sessions.create(false, 2, 0).orElseThrow();
        assertThat(sessions.create(false, 1, 1)).as("while both are in use").isEmpty();

        first.update(all(A, B, C), List.of());
        assertThat(sessions.resize(first)).isFalse();
        assertThat(sessions.find(first.id(), 1)).isEmpty();
        second.update(all(A, B, C), List.of());
        assertThat(sessions.resize(second)).isTrue();
        assertThat(sessions.create(false, 1, 1)).isPresent();

        assertThat(sessions.create(false, 5, 2 * FetchSessions.IDLE_MS)).isEmpty();
        assertThat(sessions.size()).as("after a session that can never fit").isEqualTo(2);
        assertThat(sessions.create(false, 4, 2 * FetchSessions.IDLE_MS)).isPresent();
        assertThat(sessions.size()).isOne();
    }

    @Test
    void requestsMustComeInOrder() {
        assertThat(session.advance(2)).isFalse();
        assertThat(session.advance(1)).isTrue();
        assertThat(session.advance(1)).isFalse();
        assertThat(session.advance(2)).isTrue();
    }

    @Test
    void theEpochAfterTheLargestIsOne() {
        FetchSession old = new FetchSession(1, false, Integer.MAX_VALUE);
        assertThat(old.advance(Integer.MAX_VALUE)).isTrue();
        assertThat(old.advance(1)).isTrue();
    }

    @Test
    void anIncrementalRequestChangesOnlyWhatItNames() {
        session.update(all(A, B, C), List.of());
        session.update(Map.of(B, at(5)), List.of(C));

        assertThat(session.wanted()).containsExactly(Map.entry(A, at(0)), Map.entry(B, at(5)));
    }

    @Test
    void onlyNewsIsTold() {
        session.update(all(A), List.of());

        assertThat(tell(A, false, false, 10, 0)).as("never told before").isTrue();
        assertThat(tell(A, false, false, 10, 0)).as("the same again").isFalse();
        assertThat(tell(A, false, false, 11, 0)).as("a new high watermark").isTrue();
        assertThat(tell(A, false, false, 11, 3)).as("a new start").isTrue();
        assertThat(tell(A, true, false, 11, 3)).as("records").isTrue();
        assertThat(tell(A, false, true, -1, -1)).as("an error").isTrue();
        assertThat(tell(A, false, false, 11, 3)).as("the bounds after an error").isTrue();
    }

    @Test
    void thoseServedGoToTheEndOfTheLine() {
        session.update(all(A, B, C), List.of());
        tell(A, true, false, 1, 0);

        assertThat(session.wanted().keySet()).containsExactly(B, C, A);
    }

    @Test
    void aNewSessionTakesAFreeSlot() {
        FetchSessions sessions = new FetchSessions(2, Long.MAX_VALUE);
        FetchSession first = sessions.create(false, 1, 0).orElseThrow();
        FetchSession second = sessions.create(true, 1, 0).orElseThrow();

        assertThat(first.id()).isNotEqualTo(second.id());
        assertThat(sessions.find(second.id(), 0)).containsSame(second);
    }

    @Test
    void sessionsInUseAreNotEvicted() {
        FetchSessions sessions = new FetchSessions(1, Long.MAX_VALUE);
        FetchSession first = sessions.create(false, 1, 0).orElseThrow();
        sessions.find(first.id(), FetchSessions.IDLE_MS - 1);

        assertThat(sessions.create(false, 1, FetchSessions.IDLE_MS)).isEmpty();
        assertThat(sessions.find(first.id(), FetchSessions.IDLE_MS)).containsSame(first);
    }

    @Test
    void theOneIdleLongestMakesRoom() {
        FetchSessions sessions = new FetchSessions(2, Long.MAX_VALUE);
        FetchSession first = sessions.create(false, 1, 0).orElseThrow();
        FetchSession second = sessions.create(false, 1, 1).orElseThrow();
        sessions.find(first.id(), 2);

        assertThat(sessions.create(false, 1, FetchSessions.IDLE_MS + 1)).isPresent();
        assertThat(sessions.find(second.id(), FetchSessions.IDLE_MS + 1)).isEmpty();
        assertThat(sessions.find(first.id(), FetchSessions.IDLE_MS + 1)).isPresent();
        assertThat(sessions.size()).isEqualTo(2);
    }

    @Test
    void noSlotsMeanNoSessions() {
        assertThat(new FetchSessions(0, Long.MAX_VALUE).create(false, 1, 0)).isEmpty();
    }
}
