package io.barnabas.net.admin.message.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.net.admin.AdminApis;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedriveBatchesTest {

    private static final TopicPartition OWN = new TopicPartition("orders", 0);
    private static final int REJECTED_BYTES = 7;

    private final List<Integer> batches = new ArrayList<>();
    private RedriveProgress progress = new RedriveProgress(0, "");
    private RedriveProgress stored = new RedriveProgress(0, "");
    private int requests;
    private boolean writesFurtherBatches = true;
    private final List<Long> written = new ArrayList<>();

    private Redrive<IllegalStateException> redrive = new Redrive<>(new FakeCluster(), false);

    private final class FakeCluster implements Redrive.Cluster<IllegalStateException> {
        @Override
        public Set<TopicPartition> groupPartitions() {
            return IntStream.range(0, 250)
                    .mapToObj(i -> new TopicPartition("orders", i))
                    .collect(Collectors.toSet());
        }

        @Override
        public Optional<SimpleRecord> original(TopicPartition source, long offset) throws Redrive.TooLargeException {
            throw new Redrive.TooLargeException();
        }

        @Override
        public void requirePermissions(Collection<TopicPartition> destinations) {}

        @Override
        public RedriveBatch.Outcome writeOnce(List<List<Redrive.Letter>> all) {
            requests++;
            RedriveBatch request =
                    RedriveBatch.of("billing", "dlq", all, letters -> ByteBuffer.allocate(letters.size()));
            assertThat(AdminApis.REDRIVE.requestIn(AdminApis.REDRIVE.request(request)))
                    .isEqualTo(request);
            String rejection = write(all.getFirst()).orElse(null);
            List<Integer> more = IntStream.range(0, writesFurtherBatches ? all.size() - 1 : 0)
                    .filter(i -> write(all.get(i + 1)).isEmpty())
                    .boxed()
                    .toList();
            return new RedriveBatch.Outcome(
                    rejection == null,
                    rejection == null ? "" : rejection,
                    stored.position(),
                    stored.text().orElseThrow(),
                    more);
        }

        /** Returns a rejection, which may have no text, if the letters are not written. */
        private Optional<String> write(List<Redrive.Letter> letters) {
            batches.add(letters.size());
            RedriveProgress after = stored.with(letters.stream()
                    .map(letter -> new RedriveIntent.Range(letter.from(), letter.offset()))
                    .toList());
            boolean isRejected =
                    letters.stream().anyMatch(letter -> letter.record().value().remaining() == REJECTED_BYTES);
            if (isRejected || after.text().isEmpty()) {
                return Optional.of(isRejected ? "too large" : "");
            }
            letters.forEach(letter -> written.add(letter.offset()));
            stored = after;
            return Optional.empty();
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

    private Redrive.Result redriveInterleaved(int partitions, int rejectedOffset) {
        for (int offset = 0; offset < 2_000; offset++) {
            add(
                    offset,
                    new TopicPartition("orders", offset % partitions),
                    offset == rejectedOffset ? REJECTED_BYTES : 1);
        }
        return redrive.finish();
    }

    @ParameterizedTest
    @CsvSource({"1, 4", "50, 4", "250, 32"})
    void lettersOfManyPartitionsShareTheirRequests(int partitions, int expected) {
        assertThat(redriveInterleaved(partitions, -1).redriven()).isEqualTo(2_000);
        assertThat(requests).isEqualTo(expected);
        assertThat(progress.position()).isEqualTo(2_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void batchesThatANodeLeavesAreSentAloneAndInOrder(boolean writesFurther) {
        writesFurtherBatches = writesFurther;

        Redrive.Result result = redriveInterleaved(50, 777);

        assertThat(List.of(result.redriven(), result.rejected())).containsExactly(1_999, 1);
        assertThat(written).hasSize(1_999).doesNotHaveDuplicates();
        assertThat(written.stream()
                        .collect(Collectors.groupingBy(offset -> offset % 50))
                        .values())
                .allSatisfy(offsets -> assertThat(offsets).isSorted());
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
