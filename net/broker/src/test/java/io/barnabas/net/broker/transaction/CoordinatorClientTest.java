package io.barnabas.net.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CoordinatorClientTest {

    @Test
    void theThreadOfAllGroupsDoesNotDoWhatWaitsForAnAnswer() {
        FakeQuorum quorum = new FakeQuorum();
        CompletableFuture<TransactionResponse> answer = new CompletableFuture<>();
        int coordinator = quorum.image().coordinator("t").nodeId();
        CoordinatorClient client =
                new CoordinatorClient(coordinator, quorum, new Coordinator(answer), new NoOtherNodes());
        CompletableFuture<Thread> appends = client.ask(new TransactionRequest.Describe("t"), Thread::startVirtualThread)
                .thenApply(given -> Thread.currentThread());
        answer.complete(null);
        assertThat(appends).succeedsWithin(Duration.ofMinutes(3)).isNotEqualTo(Thread.currentThread());
    }

    /** Answers when the test does, on its thread. */
    private record Coordinator(CompletableFuture<TransactionResponse> answer) implements GroupCoordinator {

        @Override
        public CompletableFuture<GroupResponse> submit(GroupRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<TransactionResponse> submit(TransactionRequest request) {
            return answer;
        }

        @Override
        public CompletableFuture<Optional<List<TransactionSummary>>> transactions() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<GroupRecord.CommittedOffset> committedOffsets(String group) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Listing> list() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private static final class NoOtherNodes implements PeerRpc {

        @Override
        public CompletableFuture<ByteBuffer> ask(int node, String address, ByteBuffer question, Duration timeout) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void answer(Answerer answers) {
            throw new UnsupportedOperationException();
        }
    }
}
