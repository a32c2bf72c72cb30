package io.barnabas.net.feature.copy.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.mirror.Destination.Removed;
import io.barnabas.net.feature.copy.mirror.MirrorProblem.Kind;
import io.barnabas.net.feature.copy.mirror.rules.Overlap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the source and the fetcher for one partition. */
class CopyAttemptTest {

    private static final int LIMIT = 1 << 20;
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    private final Log log = new Log();
    private final MirrorPartition partition = new MirrorPartition(new TopicPartition("orders", 0), TOPIC_ID, log);

    /** It is never started. */
    private final SourceFetcher fetcher = new SourceFetcher(
            "test",
            new Node(1, "source", 1),
            new Mirror.Source("there", List.of(), (_, _) -> {
                throw new IOException("not connected");
            }),
            () -> LIMIT,
            () -> {});

    private long nowNs = System.nanoTime();
    private int epoch;
    private int maxBatches = Integer.MAX_VALUE;
    private boolean hasTopicIds = true;
    private boolean isThrottled;
    private CopyAttempt attempt;

    private static final class Log implements Destination {
        private final ByteBuffer batches = ByteBuffer.allocate(LIMIT);
        private final List<Removed> removals = new ArrayList<>();
        private CompletableFuture<Void> noted = CompletableFuture.completedFuture(null);
        private CompletableFuture<Void> committed = CompletableFuture.completedFuture(null);
        private boolean isCompacted;
        private boolean hasDiverged;
        private long end;

        @Override
        public boolean hasDiverged() {
            return hasDiverged;
        }

        @Override
        public CompletableFuture<Tail> tail() {
            return before(end);
        }

        @Override
        public CompletableFuture<Tail> before(long offset) {
            RecordHashes hashes = new RecordHashes(Math.max(0, offset - Overlap.OFFSETS), offset);
            hashes.add(batches.duplicate().flip(), List.of());
            return CompletableFuture.completedFuture(new Tail(hashes.from(), offset, isCompacted, hashes.byOffset()));
        }

        @Override
        public CompletableFuture<Void> note(Removed removed) {
            removals.add(removed);
            return noted;
        }

        @Override
        public CompletableFuture<Void> append(CopiedBatches copied, Runnable released) {
            if (!committed.isCompletedExceptionally()) {
                batches.put(copied.batches().duplicate());
                end = copied.endOffset();
            }
            released.run();
            return committed;
        }

        @Override
        public int maxBatches() {
            return 10;
        }

        List<Long> offsets() {
            List<Long> offsets = new ArrayList<>();
            MemoryRecords.readableRecords(batches.duplicate().flip())
                    .records()
                    .forEach(record -> offsets.add(record.offset()));
            return offsets;
        }
    }

    @Test
    void theResumingFetchCanBeSentInEveryVersion() {
        copyThreeRecords();
        elect(0, 5);
        serve(data(5, batch("a", 0, 1, 2)));
        CompatibleFetch fetch = new CompatibleFetch(FetchRequest.Builder.forConsumer(
                ApiKeys.FETCH.latestVersion(), 0, 1, Map.of(partition.id(), request())));

        for (short version : ApiKeys.FETCH.allVersions()) {
            FetchRequest sent = FetchRequest.parse(fetch.build(version).serialize(), version);
            assertThat(sent.data().topics().getFirst().partitions().getFirst().lastFetchedEpoch())
                    .isEqualTo(version < 12 ? -1 : 1);
        }
    }

    @Test
    void afterAnElectionTheLastRecordsAreComparedBeforeMoreAreAppended() {
        copyThreeRecords();

        elect(0, 5);
        assertThat(request().fetchOffset).isZero();
        assertThat(request().currentLeaderEpoch).contains(epoch);
        serve(data(5, batch("a", 0, 1, 2)));
        assertThat(partition.progress().isVerified()).isFalse();
        assertThat(request().lastFetchedEpoch).contains(1);
        serve(data(5, batch("a", 3, 4)));

        assertThat(log.offsets()).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(partition.progress().isVerified()).isTrue();
        assertThat(problem()).isEmpty();
    }

    @Test
    void aResponseOfTheEarlierLeaderIsNotAppended() {
        copyThreeRecords();
        CopyAttempt earlier = attempt;
        elect(0, 5);

        attempt = earlier;
        serve(data(5, batch("a", 3, 4)));

        assertThat(log.end).isEqualTo(3);
    }

    @Test
    void aTruncatedSourceStaysDivergedWhenItGrowsAndWhenItsRetentionRemovesTheEvidence() {
        copyThreeRecords();

        elect(0, 1);
        assertThat(reason()).contains("ends at offset 1 there and at 3 here");
        elect(0, 5);
        serve(data(5, batch("b", 0, 1, 2, 3, 4)));
        assertThat(reason()).contains("offset 0 differs from the copied record");
        elect(4, 5);

        assertThat(problem()).contains(Kind.DIVERGED);
        assertThat(log.end).isEqualTo(3);
    }

    @Test
    void theEpochShowsATruncationThatCompactionHidesFromTheComparison() {
        log.isCompacted = true;
        copyThreeRecords();

        elect(0, 9);
        serve(data(9, batch("b", 7, 8)));
        assertThat(problem()).isEmpty();
        serve(data(9).setDivergingEpoch(new EpochEndOffset().setEpoch(1).setEndOffset(1)));

        assertThat(problem()).contains(Kind.DIVERGED);
        assertThat(log.end).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"a, false", "b, true"})
    void earlierRecordsAreComparedIfCompactionHasRemovedTheLastOnes(String value, boolean differs) {
        log.isCompacted = true;
        copyThreeRecords();
        serve(data(10_000, batch("a", 3, 9_999)));

        elect(0, 20_000);
        for (int fetches = 0; fetches < 12 && problem().isEmpty() && log.end < 20_000; fetches++) {
            assertThat(attempt.isReady(LIMIT, maxBatches)).isTrue();
            serve(data(20_000, request().fetchOffset <= 1 ? batch(value, 1) : batch(value, 19_999)));
        }

        assertThat(problem()).isEqualTo(differs ? Optional.of(Kind.DIVERGED) : Optional.empty());
        assertThat(log.end).isEqualTo(differs ? 10_000 : 20_000);
    }

    @Test
    void aStoredDivergenceEndsOnlyWhenTheSourceHasTheLastRecordAgain() {
        log.isCompacted = true;
        copyThreeRecords();
        log.hasDiverged = true;

        elect(0, 9);
        serve(data(9, batch("a", 0), batch("b", 7, 8)));
        assertThat(problem()).contains(Kind.DIVERGED);

        elect(0, 3);
        serve(data(3, batch("a", 2)));
        serve(data(3));
        assertThat(partition.progress().isVerified()).isTrue();
    }

    @Test
    void onlyAStartOffsetThatRisesUnderOneLeaderIsADeletion() {
        copyThreeRecords();
        serve(data(3).setLogStartOffset(1));

        elect(3, 3);
        serve(data(3).setLogStartOffset(3));
        serve(null);

        assertThat(partition.progress().sourceStart()).isEqualTo(3);
        assertThat(partition.deletedBelow()).isOne();
    }

    @Test
    void aGapIsNotedBeforeTheCopyPassesIt() {
        copyThreeRecords();
        log.noted = new CompletableFuture<>();

        elect(11, 13);
        serve(data(13, batch("a", 10, 11, 12)));
        assertThat(log.removals).containsExactly(new Removed(Removed.Cause.RETENTION, 3, 11));
        assertThat(attempt.isReady(LIMIT, maxBatches)).isFalse();
        assertThat(log.end).isEqualTo(3);

        log.noted.complete(null);
        assertThat(attempt.isReady(LIMIT, maxBatches)).isTrue();
        assertThat(log.offsets()).containsExactly(0L, 1L, 2L, 10L, 11L, 12L);
    }

    @Test
    void aGapThatCannotBeNotedIsNotPassed() {
        copyThreeRecords();
        log.noted = CompletableFuture.failedFuture(new IOException("no quorum"));
        elect(11, 13);
        serve(data(13, batch("a", 11, 12)));

        assertThat(attempt.isReady(LIMIT, maxBatches)).isFalse();
        assertThat(reason()).isEqualTo("no quorum");
        assertThat(log.end).isEqualTo(3);
    }

    /**
     * In each round trip the source gets two records, and a fetch carries five. It keeps 40, and deletes every eighth round trip.
     * Noting a gap takes two round trips, and reading the tail again would take for ever.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aCopyThatRetentionHasOvertakenReportsTheGapAndCatchesUpWhileTheLoadContinues(int firstTrip) {
        copyThreeRecords();
        long start = 60;
        long end = 100;
        for (int trip = firstTrip, waited = 0; log.end < end; trip++) {
            assertThat(trip).as("round trips").isLessThan(100);
            end += 2;
            start = trip % 8 == 0 ? end - 40 : start;
            assertThat(partition.attempt(fetcher, nowNs)).isSameAs(attempt);
            if (!attempt.isReady(LIMIT, maxBatches)) {
                if (++waited % 2 == 0) {
                    log.noted.complete(null);
                }
            } else if (attempt.needsOffsets()) {
                assertThat(attempt.listed(start, end)).isTrue();
                log.noted = new CompletableFuture<>();
            } else if (request().fetchOffset < start) {
                serve(new PartitionData().setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()));
            } else {
                long from = request().fetchOffset;
                serve(data(
                                end,
                                batch(
                                        "a",
                                        LongStream.range(from, Math.min(end, from + 5))
                                                .toArray()))
                        .setLogStartOffset(start));
            }
        }
        assertThat(log.removals.getFirst().from()).isEqualTo(3);
        assertThat(log.offsets().size()
                        + log.removals.stream()
                                .filter(gap -> gap.cause() == Removed.Cause.RETENTION)
                                .mapToLong(gap -> gap.to() - gap.from())
                                .sum())
                .isEqualTo(end);
        assertThat(partition.progress().isVerified()).isTrue();
    }

    @Test
    void anOffsetBeyondTheSourcesEndIsNotTakenForRetention() {
        copyThreeRecords();
        serve(new PartitionData().setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()));

        assertThat(attempt.listed(0, 9)).isFalse();
        assertThat(problem()).isPresent();
    }

    @Test
    void compactionBeyondTheEndOfTheCopyIsNoted() {
        copyThreeRecords();

        serve(data(20, batch("a", 3, 4), batch("a", 8, 9)));

        assertThat(log.removals).containsExactly(new Removed(Removed.Cause.COMPACTION, 5, 20));
        assertThat(log.end).isEqualTo(10);
    }

    @Test
    void aDamagedBatchIsNotGivenANewChecksum() {
        copyThreeRecords();
        ByteBuffer damaged = batch("a", 4);
        damaged.put(damaged.limit() - 2, (byte) 'x');

        serve(data(5, batch("a", 3), damaged));
        serve(data(5, damaged));

        assertThat(reason()).contains("offset 4 is damaged");
        assertThat(log.end).isEqualTo(4);
    }

    @Test
    void anotherTopicIdEndsTheCopyingAndWithoutIdsAPauseHasTheCopyComparedAgain() {
        hasTopicIds = false;
        copyThreeRecords();
        pass(2);

        serve(data(5, batch("b", 3, 4)));
        assertThat(partition.progress().isVerified()).isFalse();
        assertThat(log.end).isEqualTo(3);

        assertThat(partition.isOfAnotherTopicThan(TOPIC_ID)).isFalse();
        assertThat(partition.isOfAnotherTopicThan(new Uuid(3, 4))).isTrue();
        assertThat(problem()).contains(Kind.TOPIC_RECREATED);
        assertThat(partition.attempt(fetcher, nowNs + TimeUnit.HOURS.toNanos(1)))
                .isNull();
    }

    @Test
    void aFullDiskIsReportedUntilRecordsAreStoredAgain() {
        copyThreeRecords();
        log.committed = CompletableFuture.failedFuture(new IOException("the disk is full"));
        serve(data(4, batch("a", 3)));
        assertThat(reason()).isEqualTo("the disk is full");

        log.committed = new CompletableFuture<>();
        elect(0, 4);
        serve(data(4, batch("a", 0, 1, 2)));
        serve(data(4, batch("a", 3)));
        assertThat(problem()).contains(Kind.DESTINATION);

        log.committed.complete(null);
        assertThat(problem()).isEmpty();
        assertThat(partition.progress().end()).isEqualTo(4);
    }

    @Test
    void aCopyThatStaysBehindWithoutAFailureNamesTheCause() {
        copyThreeRecords();
        serve(data(9).setLastStableOffset(3));
        assertThat(problem()).isEmpty();
        pass(30);

        serve(null);
        assertThat(problem()).contains(Kind.OPEN_TRANSACTION);
        serve(data(9));
        assertThat(problem()).contains(Kind.NOT_DELIVERED);
        isThrottled = true;
        serve(data(9, batch("a", 3)));
        assertThat(problem()).contains(Kind.THROTTLED);
        serve(data(9).setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
        assertThat(problem()).contains(Kind.NOT_AUTHORIZED);
    }

    @Test
    void aPartitionTakesNoMoreBatchesThanItIsAllowedUntilTheyAreCommitted() {
        copyThreeRecords();
        log.committed = new CompletableFuture<>();
        maxBatches = 2;

        serve(data(6, batch("a", 3), batch("a", 4), batch("a", 5)));
        assertThat(log.end).isEqualTo(5);
        assertThat(attempt.isReady(LIMIT, maxBatches)).isFalse();

        log.committed.complete(null);
        assertThat(attempt.isReady(LIMIT, maxBatches)).isTrue();
        serve(data(6, batch("a", 5)));
        assertThat(log.offsets()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(attempt.uncommittedBatches()).isZero();
    }

    private void copyThreeRecords() {
        elect(0, 3);
        serve(data(3, batch("a", 0, 1, 2)));
        serve(null);
        assertThat(partition.progress().end()).isEqualTo(3);
    }

    /** Begins an attempt in a new leader epoch of the source, whose log has these bounds. */
    private void elect(long start, long end) {
        partition.located(new MirrorPartition.Route(fetcher, ++epoch, TOPIC_ID));
        nowNs = System.nanoTime();
        attempt = partition.attempt(fetcher, nowNs);
        assertThat(attempt.isReady(LIMIT, maxBatches)).isTrue();
        attempt.listed(start, end);
    }

    private void pass(int seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
    }

    private FetchRequest.PartitionData request() {
        return attempt.request(LIMIT);
    }

    private void serve(@Nullable PartitionData data) {
        attempt.fetched(
                        data,
                        new CopyAttempt.Exchange(nowNs, nowNs, nowNs, hasTopicIds, false, isThrottled),
                        maxBatches)
                .ifPresent(piece -> attempt.append(piece, () -> {}));
    }

    private Optional<Kind> problem() {
        return partition.progress().problem().map(MirrorProblem::kind);
    }

    private String reason() {
        return partition.progress().problem().orElseThrow().reason();
    }

    private static PartitionData data(long highWatermark, ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(10_000);
        List.of(batches).forEach(batch -> all.put(batch.duplicate()));
        return new PartitionData()
                .setLogStartOffset(0)
                .setHighWatermark(highWatermark)
                .setLastStableOffset(highWatermark)
                .setRecords(MemoryRecords.readableRecords(all.flip()));
    }

    /** Returns a batch of the current epoch whose records have one value. */
    private ByteBuffer batch(String value, long... offsets) {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1_000),
                (byte) 2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                offsets[0],
                -1,
                epoch);
        for (long offset : offsets) {
            batch.appendWithOffset(offset, 1_000 + offset, new byte[1], value.getBytes(UTF_8));
        }
        return batch.build().buffer();
    }
}
