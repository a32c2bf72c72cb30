package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copies logs without an end over a model of a link, in steps of a millisecond. */
class CopyScheduleTest {

    private static final long MS = 1_000_000;
    private static final long MB = 1 << 20;

    private final CopySchedule<Learner> schedule = new CopySchedule<>(0);
    private final List<Learner> learners = new ArrayList<>();
    private final PriorityQueue<Answer> answers = new PriorityQueue<>(Comparator.comparingLong(Answer::atNs));
    private final SplittableRandom random = new SplittableRandom(1);
    private long linkBytesPerSecond = 100 * MB;
    private long roundTripMs = 1;
    private long fsyncMs;
    private int batchBytes = 1;
    private long nowNs;
    private long linkFreeNs;
    private long longestQueueNs;

    private record Answer(long atNs, Learner learner, long offset) {}

    private final class Learner {
        final CopySchedule<Learner>.Copy copy;
        long offset;
        long confirmed;
        boolean hangs;

        Learner(int node) {
            copy = schedule.open(this, node);
            schedule.request(copy);
        }
    }

    private void open(int node, int count) {
        for (int i = 0; i < count; i++) {
            learners.add(new Learner(node));
        }
    }

    /** Returns the bytes per second that were confirmed. */
    private long run(int seconds) {
        long before = confirmed();
        longestQueueNs = 0;
        for (long end = nowNs + seconds * 1_000 * MS; nowNs < end; nowNs += MS) {
            while (!answers.isEmpty() && answers.peek().atNs() <= nowNs) {
                Answer answer = answers.remove();
                answer.learner().confirmed = Math.max(answer.learner().confirmed, answer.offset());
                schedule.confirmed(answer.learner().copy, answer.offset(), nowNs);
            }
            schedule.turns(nowNs).forEach(this::send);
            longestQueueNs = Math.max(longestQueueNs, linkFreeNs - nowNs);
        }
        return (confirmed() - before) / seconds;
    }

    private void send(CopySchedule<Learner>.Turn turn) {
        Learner learner = turn.owner();
        int bytes = Math.max(turn.bytes(), batchBytes);
        learner.offset += bytes;
        schedule.sent(turn, bytes, learner.offset);
        schedule.request(learner.copy);
        linkFreeNs = Math.max(linkFreeNs, nowNs) + bytes * 1_000 * MS / linkBytesPerSecond;
        if (!learner.hangs) {
            long waitMs = roundTripMs + fsyncMs + random.nextLong(fsyncMs + 1);
            answers.add(new Answer(linkFreeNs + waitMs * MS, learner, learner.offset));
        }
    }

    private long confirmed() {
        return learners.stream().mapToLong(learner -> learner.confirmed).sum();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 0, 1, 1", "10, 2, 2, 2000, 1", "100, 80, 5, 1, 1", "20, 80, 200, 50, 1", "10, 20, 5, 8, 1000000"
    })
    void copiesFillTheLinkAndKeepItsQueueShort(int megabytes, int roundTrip, int fsync, int copies, int batch) {
        linkBytesPerSecond = megabytes * MB;
        roundTripMs = roundTrip;
        fsyncMs = fsync;
        batchBytes = batch;
        open(2, copies);
        run(10);

        assertThat(run(120)).isGreaterThan(linkBytesPerSecond * 9 / 10);

        long frameMs = Math.max(CopyWindow.SMALLEST_BYTES, 2L * batch) * 1_000 / linkBytesPerSecond;
        assertThat(longestQueueNs / MS).isLessThan(4 * (roundTripMs + fsyncMs + frameMs) + 100);
        assertThat(learners).allMatch(learner -> learner.confirmed > 0);
    }

    @Test
    void aPathThatBecomesSlowerIsFilledAgain() {
        open(2, 4);
        run(10);
        roundTripMs = 80;
        fsyncMs = 100;
        run(20);

        assertThat(run(10)).isGreaterThan(linkBytesPerSecond * 6 / 10);
    }

    @Test
    void nodesShareTheLimitAndAChangeTakesEffectAtOnce() {
        schedule.limit(MB);
        open(2, 1);
        open(3, 100);

        assertThat(run(20)).isBetween(MB * 95 / 100, MB * 105 / 100);
        assertThat(learners.getFirst().confirmed).isGreaterThan(8 * MB);

        schedule.limit(0);
        assertThat(run(2)).isGreaterThan(50 * MB);
    }

    @Test
    void learnersThatHangOrEndDoNotHoldUpTheOthers() {
        open(2, 20);
        run(1);
        learners.subList(0, 10).forEach(learner -> learner.hangs = true);
        learners.subList(10, 19).forEach(learner -> schedule.close(learner.copy));
        run(6);
        long sentInVain = learners.getFirst().offset;

        assertThat(run(5)).isGreaterThan(linkBytesPerSecond * 9 / 10);
        assertThat(learners.getFirst().offset).isEqualTo(sentInVain);
        assertThat(schedule.owners()).hasSize(11);
    }
}
