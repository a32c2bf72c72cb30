package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransactionVerifierTest {

    private static final TransactionPartition PARTITION = new TransactionPartition(new UUID(0, 1), 0);
    private static final Producer PRODUCER = new Producer(7, (short) 0);

    private final List<TransactionRequest> questions = new ArrayList<>();
    private final List<CompletableFuture<TransactionResponse>> answers = new ArrayList<>();
    private final Queue<Runnable> eventLoop = new ArrayDeque<>();
    private final TransactionVerifier verifier = new TransactionVerifier((question, executor) -> {
        questions.add(question);
        answers.add(new CompletableFuture<>());
        return answers.getLast();
    });

    @Test
    void theCoordinatorNotesThePartition() {
        assertThat(enter(new TransactionResponse.Partitions(Set.of()))).isEmpty();
        assertThat(questions)
                .containsExactly(new TransactionRequest.AddPartitions("writer", PRODUCER, Set.of(PARTITION), false));
    }

    @Test
    void aRefusalSaysWhatTheProducerCanDo() {
        assertThat(reason(new TransactionResponse.Partitions(Set.of(PARTITION))))
                .isEqualTo(AppendRefusal.NOT_IN_TRANSACTION);
        assertThat(reason(new TransactionResponse.Failed(GroupError.PRODUCER_FENCED, "fenced")))
                .isEqualTo(AppendRefusal.INVALID_PRODUCER_EPOCH);
        assertThat(reason(new TransactionResponse.Failed(GroupError.INVALID_PRODUCER_ID_MAPPING, "expired")))
                .isEqualTo(AppendRefusal.TRANSACTIONAL_ID_FORGOTTEN);
        assertThat(reason(new TransactionResponse.Failed(GroupError.NOT_COORDINATOR, "it moved")))
                .isEqualTo(AppendRefusal.TRANSACTION_BEFORE);
    }

    @Test
    void tenPartitionsOfOneRequestShareOneQuestionAndEachGetsItsOwnAnswer() {
        List<TransactionPartition> partitions = IntStream.range(0, 10)
                .mapToObj(TransactionVerifierTest::partition)
                .toList();
        List<CompletableFuture<Optional<AppendOutcome.Refused>>> entered = partitions.stream()
                .map(partition -> verifier.enter("writer", PRODUCER, partition, true, eventLoop::add))
                .toList();
        runEventLoop();
        assertThat(questions)
                .containsExactly(
                        new TransactionRequest.AddPartitions("writer", PRODUCER, Set.copyOf(partitions), true));

        answers.getFirst().complete(new TransactionResponse.Partitions(Set.of(partitions.getLast())));

        assertThat(entered.subList(0, 9)).allSatisfy(one -> assertThat(one).isCompletedWithValue(Optional.empty()));
        assertRefused(entered.getLast(), AppendRefusal.NOT_IN_TRANSACTION);
    }

    @Test
    void aPartitionDoesNotTakeTheAnswerToAQuestionThatHasLeft() {
        var early = verifier.enter("writer", PRODUCER, PARTITION, true, eventLoop::add);
        runEventLoop();
        var late = verifier.enter("writer", PRODUCER, PARTITION, true, eventLoop::add);
        runEventLoop();

        answers.get(0).complete(new TransactionResponse.Partitions(Set.of()));
        answers.get(1).complete(new TransactionResponse.Partitions(Set.of(PARTITION)));

        assertThat(early).isCompletedWithValue(Optional.empty());
        assertRefused(late, AppendRefusal.NOT_IN_TRANSACTION);
    }

    @Test
    void otherTransactionsEpochsAndProtocolsHaveQuestionsOfTheirOwn() {
        Producer next = new Producer(7, (short) 1);
        verifier.enter("writer", PRODUCER, partition(0), false, eventLoop::add);
        verifier.enter("other", PRODUCER, partition(1), false, eventLoop::add);
        verifier.enter("writer", next, partition(2), false, eventLoop::add);
        verifier.enter("writer", PRODUCER, partition(3), true, eventLoop::add);
        runEventLoop();

        assertThat(questions)
                .containsExactly(
                        new TransactionRequest.AddPartitions("writer", PRODUCER, Set.of(partition(0)), false),
                        new TransactionRequest.AddPartitions("other", PRODUCER, Set.of(partition(1)), false),
                        new TransactionRequest.AddPartitions("writer", next, Set.of(partition(2)), false),
                        new TransactionRequest.AddPartitions("writer", PRODUCER, Set.of(partition(3)), true));
    }

    @Test
    void batchesAreRefusedWhenTheEventLoopStopsBeforeTheQuestionOrBeforeTheAnswer() {
        Executor stopped = task -> {
            throw new RejectedExecutionException();
        };
        assertRefused(verifier.enter("writer", PRODUCER, PARTITION, false, stopped), AppendRefusal.TRANSACTION_BEFORE);

        var asked = verifier.enter("writer", PRODUCER, PARTITION, false, Runnable::run);
        answers.getFirst().completeExceptionally(new RejectedExecutionException());
        assertRefused(asked, AppendRefusal.TRANSACTION_BEFORE);
    }

    private static TransactionPartition partition(int number) {
        return new TransactionPartition(PARTITION.topicId(), number);
    }

    private void runEventLoop() {
        while (!eventLoop.isEmpty()) {
            eventLoop.remove().run();
        }
    }

    private static void assertRefused(
            CompletableFuture<Optional<AppendOutcome.Refused>> entered, AppendRefusal reason) {
        assertThat(entered.getNow(Optional.empty()).map(AppendOutcome.Refused::reason))
                .contains(reason);
    }

    private AppendRefusal reason(TransactionResponse answer) {
        return enter(answer).orElseThrow().reason();
    }

    private Optional<AppendOutcome.Refused> enter(TransactionResponse answer) {
        TransactionVerifier entrance = new TransactionVerifier((question, executor) -> {
            questions.add(question);
            return CompletableFuture.completedFuture(answer);
        });
        return entrance.enter("writer", PRODUCER, PARTITION, false, Runnable::run)
                .join();
    }
}
