package io.barnabas.net.feature.copy.link.reverse.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TruncationPoint;
import io.barnabas.net.feature.copy.link.reverse.rules.DivergentTail.Agreement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The cases that need longer logs than the search has. Logs are written as in {@link World}, and read in small chunks. */
class TailSaverTest {

    private static final int CHUNK = 7;

    private final Logs logs = new Logs();
    private boolean hasDiverged;

    private DivergentTail save(String old, String primary, long fork, boolean isCompacted) throws IOException {
        logs.old = old;
        logs.primary = primary;
        TailSaver saver = new TailSaver(
                logs, new TopicPartition("orders", 0), new Fork(fork, isCompacted, hasDiverged, 1), old.length());
        int before = logs.lost.size();
        DivergentTail preview = saver.preview();
        assertThat(logs.lost).hasSize(before);
        assertThat(saver.save(500)).isEqualTo(preview);
        return preview;
    }

    private List<Long> savedOffsets() {
        return logs.lost.stream()
                .map(record -> record.original().orElseThrow().offset())
                .toList();
    }

    @Test
    void aLongDifferenceBelowTheForkIsFollowedToItsBeginning() throws IOException {
        DivergentTail tail = save("a".repeat(500) + "b".repeat(1_000), "a".repeat(500) + "c".repeat(900), 1_400, false);

        assertThat(tail).isEqualTo(new DivergentTail(500, 1_500, 1_000, 1_000, Agreement.DIFFERENT));
        assertThat(savedOffsets()).hasSize(1_000).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void recordsThatRetentionHasDeletedOnTheNewPrimaryAreSavedFromTheForkOn() throws IOException {
        logs.primaryStart = 5;

        assertThat(save("aaabbbb", ".....bxx", 3, false)).isEqualTo(new DivergentTail(3, 7, 4, 3, Agreement.UNKNOWN));
        assertThat(savedOffsets()).containsExactly(3L, 4L, 6L);
    }

    @Test
    void aRecordThatOneSideLacksIsADifferenceUnlessTheTopicIsCompacted() throws IOException {
        assertThat(save("a.cd", ".bcx", 3, true)).isEqualTo(new DivergentTail(3, 4, 1, 1, Agreement.EQUAL));
        assertThat(save("a.cd", ".bcx", 3, false)).isEqualTo(new DivergentTail(0, 4, 3, 2, Agreement.DIFFERENT));
        assertThat(savedOffsets()).containsExactly(3L, 0L);
    }

    @Test
    void aDifferenceIsFoundBehindARangeThatOneSideHasCompacted() throws IOException {
        DivergentTail tail = save("aapp" + ".".repeat(500) + "h", "aa." + "g".repeat(400), 403, true);
        assertThat(tail).isEqualTo(new DivergentTail(2, 505, 3, 3, Agreement.DIFFERENT));
    }

    @Test
    void recordsThatCompactionCannotHaveRemovedFromTheNewPrimaryAreSaved() throws IOException {
        logs.hasKeys = true;

        assertThat(save("abpq", "ab..hh", 4, true)).isEqualTo(new DivergentTail(2, 4, 2, 2, Agreement.DIFFERENT));
        assertThat(savedOffsets()).containsExactly(2L, 3L);
        assertThat(save("abpqr", "ab..qh", 4, true)).isEqualTo(new DivergentTail(2, 5, 3, 3, Agreement.DIFFERENT));
        assertThat(save("ab.h", "abu.h", 4, true)).isEqualTo(new DivergentTail(2, 4, 1, 1, Agreement.DIFFERENT));
    }

    @Test
    void recordsThatLaterOnesHaveSupersededAreNotSaved() throws IOException {
        logs.hasKeys = true;

        assertThat(save("abhih", "ab...xih", 5, true).isEmpty()).isTrue();
        assertThat(save("ab.hi", "abi.h", 4, true)).isEqualTo(new DivergentTail(4, 5, 1, 1, Agreement.EQUAL));
    }

    @Test
    void afterADivergenceEveryRecordBeyondTheLastEqualOneIsSaved() throws IOException {
        logs.hasKeys = true;
        hasDiverged = true;

        assertThat(save("abhi", "ab..hi", 4, true)).isEqualTo(new DivergentTail(2, 4, 2, 2, Agreement.DIFFERENT));
        assertThat(save("ab", "ab..hi", 4, true).isEmpty()).isTrue();
        logs.primaryStart = 4;
        assertThat(save("abpq", "....hi", 4, false)).isEqualTo(new DivergentTail(0, 4, 4, 4, Agreement.DIFFERENT));
    }

    @Test
    void aDifferenceAtTheStartOfTheNewPrimaryMayBeginEarlier() throws IOException {
        logs.primaryStart = 3;

        assertThat(save("abpq", "...xy", 4, false)).isEqualTo(new DivergentTail(0, 4, 4, 4, Agreement.DIFFERENT));
    }

    @Test
    void aTailThatCompactionHasEmptiedOnBothClustersIsStillTruncated() throws IOException {
        assertThat(save(".b.", "ab.x", 2, true)).isEqualTo(new DivergentTail(2, 3, 0, 0, Agreement.EQUAL));
        assertThat(save("a.c", "a.cx", 1, true).isEmpty()).isTrue();
        assertThat(save("ab.", "ab.x", 3, true).isEmpty()).isTrue();
    }

    @Test
    void aRecordOfAnEarlierReverseAtTheSameOffsetDoesNotCountAsSaved() throws IOException {
        save("ab" + ".".repeat(20) + "c", "ax", 1, false);
        save("ad" + ".".repeat(20) + "c", "ax", 1, false);

        assertThat(savedOffsets()).containsExactly(1L, 22L, 1L);
    }

    @Test
    void nothingIsWrittenIfTheNewPrimaryHasEveryRecord() throws IOException {
        assertThat(save("abcdefghij", "abcdefghijk", 0, false).isEmpty()).isTrue();
        assertThat(save("ab..", "abx", 2, false)).isEqualTo(new DivergentTail(2, 4, 0, 0, Agreement.EQUAL));
        assertThat(logs.lost).isEmpty();
    }

    /** Has the steps that saving may take; the others fail the test. */
    private static final class Logs implements ReverseSteps {
        private final List<LogRecord> lost = new ArrayList<>();
        private String old = "";
        private String primary = "";
        private long primaryStart;

        /** Whether each letter is also the key of its record. */
        private boolean hasKeys;

        private List<LogRecord> records(String log) {
            return World.read(log, 0).records().stream()
                    .map(one -> hasKeys ? new LogRecord(one.offset(), 0, one.value(), one.value(), List.of()) : one)
                    .toList();
        }

        private static Log chunked(List<LogRecord> records, long start, long end) {
            return from -> {
                long next = Math.max(from, Math.min(end, Math.max(from, start) + CHUNK));
                List<LogRecord> some = records.stream()
                        .filter(record -> record.offset() >= from && record.offset() < next)
                        .toList();
                return new Log.Chunk(some, next, start, end);
            };
        }

        @Override
        public Log old(TopicPartition partition) {
            return chunked(records(old), 0, old.length());
        }

        @Override
        public Log primary(TopicPartition partition) {
            return chunked(records(primary), primaryStart, primary.length());
        }

        @Override
        public Optional<Log> lost(TopicPartition partition) {
            return lost.isEmpty() ? Optional.empty() : Optional.of(chunked(List.copyOf(lost), 0, lost.size()));
        }

        @Override
        public long generation(TopicPartition partition) {
            return 1;
        }

        @Override
        public void appendLost(TopicPartition partition, List<LogRecord> records) {
            assertThat(records.getFirst().offset()).isEqualTo(lost.size());
            lost.addAll(records);
        }

        @Override
        public TruncationPoint truncationPoint(TopicPartition partition, long offset) {
            throw new AssertionError();
        }

        @Override
        public void abortTransactions() {
            throw new AssertionError();
        }

        @Override
        public void lowerOffsets(Map<TopicPartition, Long> ends) {
            throw new AssertionError();
        }

        @Override
        public void truncate(Map<TopicPartition, TruncationPoint.Found> points) {
            throw new AssertionError();
        }

        @Override
        public void follow() {
            throw new AssertionError();
        }

        @Override
        public <T> Map<TopicPartition, T> forEach(Collection<TopicPartition> partitions, Work<T> work) {
            throw new AssertionError();
        }
    }
}
