package io.barnabas.net.feature.delay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Takeovers of a partition with records of 64 kB, whose producers have set any timestamps. */
class TakeoverTest {
    private static final long T = 1_800_000_000_000L;
    private static final long END = 100_000;

    private final ScheduleState schedule =
            new ScheduleState(new HeapStore(), 1, true, new MemoryAccount(new MemoryShare("test", 1 << 20)));
    private final Takeover takeover = new Takeover(schedule, "new");
    private final Map<Long, RecordOrigin> topic = new HashMap<>();
    private long offset;
    private int reads;

    @Test
    void oldTimestampsHideNoLostDelivery() throws Exception {
        deliver(5, true);
        deliver(50, true);
        List<Long> lost = List.of(deliver(END - 20, false), deliver(END - 10, false), deliver(END + 5, false));

        assertThat(search(END, 0)).isEmpty();
        assertThat(waitingAgain()).isEqualTo(lost);
        assertThat(reads)
                .as("the lost range, and the newest delivery before it")
                .isEqualTo(21);
    }

    @Test
    void aFutureTimestampDoesNotKeepTheSearchFromTheEnd() throws Exception {
        deliver(50, true);
        long lost = deliver(END - 20, false);

        assertThat(search(0, 0)).containsExactly(0);
        assertThat(waitingAgain()).containsExactly(lost);
    }

    @Test
    void anExpiredDeliveryIsNotRepeated() throws Exception {
        deliver(50, false);
        long lost = deliver(END - 20, false);

        assertThat(search(END, 60)).isEmpty();
        assertThat(waitingAgain()).containsExactly(lost);
    }

    @Test
    void theFindingsOfAnInterruptedTakeoverDoNotShortenTheNextSearch() {
        long id = deliver(50, true);
        Note finding = new Note.Outcome(Note.Writer.none(0), 50, List.of(id), List.of());
        schedule.apply(new StoredRecord(
                offset++, T + 3_600_000, null, finding.encode(), List.of(new RecordHeader(Note.HEADER, null))));

        assertThat(schedule.lastNoteMs()).isEqualTo(T);
    }

    private long deliver(long at, boolean isPresent) {
        long id = offset++;
        schedule.apply(new StoredRecord(
                id, T, null, new byte[1], List.of(new RecordHeader(ScheduleHeaders.AT, Utils.utf8(Long.toString(T))))));
        Note outcome = new Note.Outcome(new Note.Writer(0, 7, (short) id), at, List.of(id), List.of());
        schedule.apply(
                new StoredRecord(offset++, T, null, outcome.encode(), List.of(new RecordHeader(Note.HEADER, null))));
        if (isPresent) {
            topic.put(at, new RecordOrigin(id, T));
        }
        return id;
    }

    private List<Integer> search(long offsetOfTime, long start) throws InterruptedException {
        TargetLogs logs = new TargetLogs() {
            @Override
            public long endOffset(int partition) {
                return END;
            }

            @Override
            public long offsetAt(int partition, long timeMs) {
                return offsetOfTime;
            }

            @Override
            public Chunk read(int partition, long from, ObjLongConsumer<RecordOrigin> found) {
                reads++;
                long first = Math.max(from, start);
                Optional.ofNullable(topic.get(first)).ifPresent(origin -> found.accept(origin, first));
                return new Chunk(first + 1, first, 64 << 10);
            }
        };
        return takeover.search(logs, T);
    }

    private List<Long> waitingAgain() {
        return Stream.generate(takeover::nextBatch)
                .takeWhile(notes -> !notes.isEmpty())
                .flatMap(List::stream)
                .filter(Note.Carried.class::isInstance)
                .map(note -> ((Note.Carried) note).record().id())
                .toList();
    }
}
