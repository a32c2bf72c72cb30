package io.barnabas.net.admin.message.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.RedriveIntent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class RedriveBatchesTest {

    private static final TopicPartition OWN = new TopicPartition("orders", 0);
    private static final int REJECTED_BYTES = 7;

    private final List<Integer> batches = new ArrayList<>();
    private RedriveProgress progress = new RedriveProgress(0, "");
    private final List<Long> written = new ArrayList<>();

    private Redrive<IllegalStateException> redrive = new Redrive<>(new FakeCluster(), false);

    private final class FakeCluster implements Redrive.Cluster<IllegalStateException> {
        @Override
        public Set<TopicPartition> groupPartitions() {
            return Set.of(OWN);
        }

        @Override
        public Optional<SimpleRecord> original(TopicPartition source, long offset) throws Redrive.TooLargeException {
            throw new Redrive.TooLargeException();
        }

        @Override
        public void requirePermissions(Collection<TopicPartition> destinations) {}

        @Override
        public RedriveBatch.Outcome writeOnce(List<Redrive.Letter> letters) {
            batches.add(letters.size());
            RedriveProgress after = progress.with(letters.stream()
                    .map(letter -> new RedriveIntent.Range(letter.from(), letter.offset()))
                    .toList());
            boolean isRejected =
                    letters.stream().anyMatch(letter -> letter.record().value().remaining() == REJECTED_BYTES);
            if (isRejected || after.text().isEmpty()) {
                return new RedriveBatch.Outcome(
                        false,
                        isRejected ? "too large" : "",
                        progress.position(),
                        progress.text().orElseThrow());
            }
            letters.forEach(letter -> written.add(letter.offset()));
            return new RedriveBatch.Outcome(
                    true, "", after.position(), after.text().orElseThrow());
        }

        @Override
        public RedriveProgress progress(int partition) {
            return progress;
        }
    }

    private void add(long offset, TopicPartition source, int bytes) {
        Header[] notes = LetterNotes.add(List.of(), source, 0, "billing", new GivenUp(0, 0, 1, GivenUp.Reason.REJECTED))
                .toArray(Header[]::new);
        progress.reach(offset);
        redrive.add(0, offset, new SimpleRecord(0, null, new byte[bytes], notes));
    }

    @Test
    void batchesAreLimitedInBytesAndOnlyTheGroupsPartitionsAreWritten() {
        for (int offset = 0; offset < 3; offset++) {
            add(offset, OWN, Redrive.BATCH_BYTES * 2 / 5);
        }
        add(3, OWN, 4 * Redrive.BATCH_BYTES);
        add(4, new TopicPartition("payments", 0), 1);
        add(5, OWN, 1);

        assertThat(redrive.finish().topics()).isEqualTo(Map.of("orders", 5));
        assertThat(batches).containsExactly(2, 1, 1, 1);
        assertThat(progress.contains(4)).isFalse();
    }

    @Test
    void aLetterWhoseRecordIsTooLargeToReadBlocksNoOther() {
        Header[] notes = LetterNotes.add(List.of(), OWN, 0, "billing", new GivenUp(0, 0, 1, GivenUp.Reason.REJECTED))
                .toArray(Header[]::new);
        progress.reach(0);
        redrive.add(0, 0, new SimpleRecord(0, (byte[]) null, null, notes));
        add(1, OWN, 1);

        assertThat(redrive.finish().problems()).singleElement().asString().contains("limit for one record");
        assertThat(written).containsExactly(1L);
        assertThat(progress.contains(0)).isFalse();
    }

    @Test
    void lettersThatCannotBeCommittedAreNotWritten() {
        for (int offset = 0; offset < 3_000; offset++) {
            add(offset, OWN, offset % 2 == 0 ? 1 : REJECTED_BYTES);
        }
        assertThat(redrive.finish().problems()).anyMatch(problem -> problem.contains("too many gaps"));
        assertThat(written).isNotEmpty().doesNotHaveDuplicates().allMatch(progress::contains);

        // The next run, after the cause is fixed, writes exactly the letters that were left.
        progress = new RedriveProgress(progress.position(), progress.text().orElseThrow());
        redrive = new Redrive<>(new FakeCluster(), false);
        LongStream.range(0, 3_000).filter(offset -> !progress.contains(offset)).forEach(offset -> add(offset, OWN, 1));
        assertThat(redrive.finish().problems()).isEmpty();
        assertThat(written).hasSize(3_000).doesNotHaveDuplicates();
    }

    @Test
    void lettersOfOtherGroupsAndDeletedOnesLeaveNoGapsButSkippedOnesDo() {
        for (int offset = 1_000; offset < 7_000; offset += 2) {
            if (offset == 6_000) {
                progress.reach(offset);
            } else {
                add(offset, OWN, 1);
            }
        }
        assertThat(redrive.finish().problems()).isEmpty();
        assertThat(progress.position()).isEqualTo(5_999);
        assertThat(progress.text()).contains("6001-6998");
    }
}
