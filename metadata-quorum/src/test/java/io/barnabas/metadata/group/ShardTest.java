package io.barnabas.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.group.CommittedOffsets;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionEnding;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShardTest {

    private static final GroupResponse LOST =
            new GroupResponse.Failed(GroupError.NOT_COORDINATOR, "another node coordinates the group now");

    static final CommittedOffsets EMPTY = new Store();

    /** Has at most the progress of one partition. */
    static final class Store implements CommittedOffsets {
        private Optional<GroupRecord.ShareProgress> progress = Optional.empty();

        @Override
        public List<GroupRecord.CommittedOffset> offsets(String group) {
            return List.of();
        }

        @Override
        public Optional<GroupRecord.CommittedOffset> offset(String group, String topic, int partition) {
            return Optional.empty();
        }

        @Override
        public List<GroupRecord.ShareProgress> progress(String group) {
            return List.of();
        }

        @Override
        public Optional<GroupRecord.ShareProgress> progress(String group, String topic, int partition) {
            return progress;
        }

        @Override
        public Set<GroupResponse.TopicPartition> pending(String group) {
            return Set.of();
        }
    }

    private final Store store = new Store();
    private MetadataImage image = MetadataImage.EMPTY;

    private final Shard.Moment moment = new Shard.Moment() {
        @Override
        public boolean isTimeKnown() {
            return true;
        }

        @Override
        public long nowMs() {
            return 1_000;
        }

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public void later(Shard of, Runnable step) {
            later.add(step);
        }
    };
    private final List<Runnable> later = new ArrayList<>();
    private final Map<TransactionEnding, CompletableFuture<Void>> endings = new LinkedHashMap<>();
    private final Shard shard = new Shard(
            3,
            17,
            (number, epoch, ending) -> endings.computeIfAbsent(ending, told -> new CompletableFuture<>()),
            new ShardBudget(new StateBudget(1L << 30, moment::image)));

    @Test
    void requestsWaitWhileTheStateIsLoaded() {
        CompletableFuture<GroupResponse> early = ask(commit(0, 5));
        assertThat(early).isNotDone();
        assertThat(shard.hasUnsent()).isFalse();
        load();
        assertThat(shard.hasUnsent()).isTrue();
        sendAndCommit();
        assertThat(early).isCompletedWithValueMatching(GroupResponse.OffsetsChanged.class::isInstance);
    }

    @Test
    void anAnswerWaitsForTheRecordsBeforeItAndAReadForThoseUnderWay() {
        load();
        CompletableFuture<GroupResponse> first = ask(commit(0, 5));
        int sent = send(Long.MAX_VALUE);
        CompletableFuture<GroupResponse> second = ask(commit(1, 6));
        CompletableFuture<GroupResponse> read =
                ask(new GroupRequest.ReadOffsets("g", Optional.empty(), GroupRequest.NO_GENERATION, Optional.empty()));
        assertThat(List.of(first, second, read)).noneMatch(CompletableFuture::isDone);
        shard.committed(sent);
        assertThat(first).isDone();
        assertThat(List.of(second, read)).noneMatch(CompletableFuture::isDone);
        sendAndCommit();
        assertThat(second).isDone();
        assertThat(read).isDone();
    }

    @Test
    void aNewLeaderOfAQueueSeesEveryWriteThatIsConfirmedToTheFormerOne() {
        beginQueue();
        ask(writeShare(1, 0));
        int sent = send(Long.MAX_VALUE);
        CompletableFuture<GroupResponse> taken = ask(takeShare(1));
        CompletableFuture<GroupResponse> last = ask(writeShare(2, 0));

        store.progress = Optional.of(progressAt(1));
        shard.committed(sent);
        assertThat(taken).as("before the last write is in the store").isNotDone();
        store.progress = Optional.of(progressAt(2));
        sendAndCommit();

        assertThat(last).isCompletedWithValue(new GroupResponse.Done());
        assertThat(taken).isDone();
        assertThat(((GroupResponse.ShareTaken) taken.join()).progress()).contains(progressAt(2));
    }

    @Test
    void aLeaderOfAQueueFencesItsOwnLateWritesByTakingOverAgain() {
        beginQueue();
        ask(takeShare(0));
        CompletableFuture<GroupResponse> newer = ask(writeShare(2, 1));
        CompletableFuture<GroupResponse> late = ask(writeShare(1, 0));
        sendAndCommit();

        assertThat(newer).isCompletedWithValue(new GroupResponse.Done());
        assertThat(((GroupResponse.Failed) late.join()).error()).isEqualTo(GroupError.FENCED_STATE_EPOCH);
    }

    private void beginQueue() {
        image = image.withFeatureLevel(FeatureLevels.NEWEST);
        load();
        ask(new GroupRequest.MoveShares("q", List.of(new GroupRequest.SharePosition(new UUID(7, 7), "t", 0, 0))));
        sendAndCommit();
    }

    private static GroupRequest takeShare(int leaderEpoch) {
        return new GroupRequest.TakeShare("q", new UUID(7, 7), "t", 0, leaderEpoch);
    }

    private static GroupRequest writeShare(long startOffset, int stateEpoch) {
        return new GroupRequest.WriteShare(progressAt(startOffset), stateEpoch, 0);
    }

    private static GroupRecord.ShareProgress progressAt(long startOffset) {
        return new GroupRecord.ShareProgress("q", "t", 0, startOffset, List.of());
    }

    @Test
    void aCommandTakesAtLeastOneRecordAndNoMoreThanFit() {
        load();
        for (int partition = 0; partition < 5; partition++) {
            ask(commit(partition, 1));
        }
        int all = send(Long.MAX_VALUE);
        assertThat(all).isGreaterThanOrEqualTo(5);
        for (int partition = 0; partition < 5; partition++) {
            ask(commit(partition, 2));
        }
        assertThat(send(1)).isEqualTo(1);
        int left = send(Long.MAX_VALUE);
        assertThat(left).isEqualTo(4);
        assertThat(shard.hasUnsent()).isFalse();
    }

    @Test
    void onlyOffsetCommitsMayLinger() {
        load();
        ask(commit(0, 1));
        sendAndCommit();

        ask(commit(0, 2));
        ask(commit(1, 2));
        assertThat(shard.unsentCommits()).isEqualTo(2);
        assertThat(shard.isUrgent()).isFalse();

        ask(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        assertThat(shard.isUrgent()).isTrue();

        sendAndCommit();
        assertThat(shard.unsentCommits()).isZero();
        assertThat(shard.isUrgent()).isFalse();
    }

    @Test
    void aCommitThatDidNotFitIntoAProposalDoesNotLingerAgain() {
        load();
        ask(commit(0, 1));
        sendAndCommit();
        ask(commit(0, 2));
        ask(commit(1, 2));

        send(1);

        assertThat(shard.isUrgent()).isTrue();
    }

    @Test
    void theEndOfATransactionIsProposedTogetherWithItsOffsets() {
        load();
        ask(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        Producer first = new Producer(5, (short) 0);
        ask(new TransactionRequest.AddGroup("t", first, "g"));
        sendAndCommit();
        ask(new TransactionRequest.End("t", first, true, true));

        assertThat(send(1)).isEqualTo(2);
        assertThat(shard.hasUnsent()).isFalse();
    }

    @Test
    void losingItEndsAllThatWaits() {
        CompletableFuture<GroupResponse> loading = ask(commit(0, 5));
        load();
        CompletableFuture<GroupResponse> unsent = ask(commit(1, 5));
        CompletableFuture<GroupResponse> read =
                ask(new GroupRequest.ReadOffsets("g", Optional.empty(), GroupRequest.NO_GENERATION, Optional.empty()));
        shard.lost(GroupError.NOT_COORDINATOR, "another node coordinates the group now");
        assertThat(List.of(loading, unsent, read)).allMatch(answer -> LOST.equals(answer.getNow(null)));
    }

    @Test
    void partitionsAreToldOnceTheDecisionIsCommittedAndTheNextTransactionWaitsForThem() {
        load();
        ask(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        Producer first = new Producer(5, (short) 0);
        Set<TransactionPartition> partitions = Set.of(new TransactionPartition(new UUID(7, 7), 0));
        ask(new TransactionRequest.AddPartitions("t", first, partitions, false));
        sendAndCommit();
        CompletableFuture<TransactionResponse> end = ask(new TransactionRequest.End("t", first, true, true));
        assertThat(endings).isEmpty();
        assertThat(end).isNotDone();
        sendAndCommit();
        Producer next = new Producer(5, (short) 1);
        assertThat(end).isCompletedWithValue(new TransactionResponse.Identity(next));
        assertThat(endings).containsOnlyKeys(new TransactionEnding("t", next, true, 1, true, partitions));
        CompletableFuture<TransactionResponse> add =
                ask(new TransactionRequest.AddPartitions("t", next, partitions, false));
        assertThat(shard.hasUnsent()).isFalse();
        endings.values().forEach(told -> told.complete(null));
        later.forEach(Runnable::run);
        assertThat(shard.isAwaited()).isTrue();
        sendAndCommit();
        assertThat(add).isCompletedWithValue(new TransactionResponse.Partitions(Set.of()));
    }

    @Test
    void theRecordThatCompletesATransactionSharesTheRoundOfTheNextOne() {
        load();
        ask(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        Producer first = new Producer(5, (short) 0);
        Set<TransactionPartition> partitions = Set.of(new TransactionPartition(new UUID(7, 7), 0));
        ask(new TransactionRequest.AddPartitions("t", first, partitions, false));
        ask(new TransactionRequest.End("t", first, true, true));
        sendAndCommit();
        endings.values().forEach(told -> told.complete(null));
        later.forEach(Runnable::run);
        assertThat(shard.hasUnsent()).isTrue();
        assertThat(shard.isAwaited()).isFalse();

        CompletableFuture<TransactionResponse> add =
                ask(new TransactionRequest.AddPartitions("t", new Producer(5, (short) 1), partitions, false));
        sendAndCommit();

        assertThat(add).isCompletedWithValue(new TransactionResponse.Partitions(Set.of()));
        assertThat(shard.hasUnsent()).isFalse();
    }

    @Test
    void aCoordinatorThatLosesItsShardStopsWritingMarkers() {
        load();
        ask(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        Producer first = new Producer(5, (short) 0);
        ask(new TransactionRequest.AddPartitions(
                "t", first, Set.of(new TransactionPartition(new UUID(7, 7), 0)), false));
        ask(new TransactionRequest.End("t", first, false, true));
        sendAndCommit();
        shard.lost(GroupError.NOT_COORDINATOR, "another node coordinates the group now");
        assertThat(endings.values()).hasSize(1).allMatch(CompletableFuture::isCancelled);
    }

    private CompletableFuture<TransactionResponse> ask(TransactionRequest request) {
        CompletableFuture<TransactionResponse> answer = new CompletableFuture<>();
        shard.ask(request, answer, moment);
        return answer;
    }

    private void load() {
        shard.loaded(
                new Shard.Machines(
                        new GroupMachine(() -> GroupSettings.DEFAULT, store, () -> new UUID(1, 1)),
                        new TransactionMachine(
                                () -> TransactionSettings.DEFAULT, () -> OptionalLong.of(5), _ -> true, () -> true)),
                moment);
    }

    private CompletableFuture<GroupResponse> ask(GroupRequest request) {
        CompletableFuture<GroupResponse> answer = new CompletableFuture<>();
        shard.ask(request, answer, moment);
        return answer;
    }

    private int send(long roomBytes) {
        return shard.send(roomBytes, true).count();
    }

    private void sendAndCommit() {
        shard.committed(send(Long.MAX_VALUE));
    }

    private static GroupRequest commit(int partition, long offset) {
        return new GroupRequest.CommitOffsets(
                "g",
                "",
                Optional.empty(),
                GroupRequest.NO_GENERATION,
                Optional.empty(),
                List.of(new GroupRequest.OffsetToCommit(new UUID(7, 7), "topic", partition, offset, -1, "")),
                true);
    }
}
