package io.barnabas.net.feature.share.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.NoPeers;
import io.barnabas.net.feature.share.rules.ProgressWrite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers that share consumers get when the group's coordinator fails behind the partition's leader. */
class CoordinatorFailuresTest {

    private static final ProgressWrite WRITE = new ProgressWrite(0, List.of(), true);

    @Test
    void everyFailureButAMissingGroupIsOneThatConsumersRetry() {
        for (Errors failure : EnumSet.complementOf(EnumSet.of(Errors.NONE, Errors.GROUP_ID_NOT_FOUND))) {
            assertThat(SharedPartition.told(failure))
                    .as("%s", failure)
                    .isIn(Errors.NOT_LEADER_OR_FOLLOWER, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    @Test
    void anAcknowledgementThatHasWaitedBehindAnotherWriteDoesNotWaitAsLongAgain(@TempDir Path directory) {
        try (FakeBroker withoutPeers = new FakeBroker(directory)) {
            SharePlace place = new SharePlace("workers", UUID.randomUUID(), 0);
            long arrivedNs = System.nanoTime() - Duration.ofSeconds(20).toNanos();

            assertThat(new ProgressClient(withoutPeers).write(place, arrivedNs, 0, 0, WRITE))
                    .isCompletedWithValue(new ProgressClient.Written(Errors.NETWORK_EXCEPTION, 0));
        }
    }

    @Test
    void orderedQueuesAreTakenOverTwoAtATimeAndOthersDoNotWaitForThem(@TempDir Path directory) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        AtomicInteger asked = new AtomicInteger();
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.quorum()
                    .apply(new MetadataCommand.AlterConfigs(
                            new ConfigResource.Group("ordered"), Map.of("share.order", "key"), List.of()));
            broker.peers(new NoPeers() {
                @Override
                public CompletableFuture<ApiMessage> ask(
                        NodeInfo node, short version, ApiMessage request, Duration timeout) {
                    asked.incrementAndGet();
                    return answer;
                }
            });
            ProgressClient client = new ProgressClient(broker);
            List<CompletableFuture<ProgressClient.Taken>> taken = IntStream.range(0, 10)
                    .mapToObj(i -> client.take(new SharePlace("ordered", new UUID(0, 1), i), 0, () -> !answer.isDone()))
                    .toList();
            await().atMost(Duration.ofMinutes(1)).until(() -> asked.get() >= 2);
            var other = client.take(new SharePlace("other", new UUID(0, 1), 0), 0, () -> true);
            assertThat(asked).hasValue(3);

            answer.complete(ReadShareGroupStateResponse.toResponseData(Uuid.ONE_UUID, 0, 0, 1, List.of()));

            assertThat(other.join().error()).isEqualTo(Errors.NONE);
            assertThat(taken)
                    .as("the others were no longer wanted in their turn")
                    .filteredOn(one -> one.join().error() == Errors.NONE)
                    .hasSize(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"5,NONE,'[4, 5]'", "6,FENCED_STATE_EPOCH,[4]"})
    void anUnansweredWriteIsRepeatedOnlyInTheVeryNextStateEpoch(
            int granted, Errors result, String attempts, @TempDir Path directory) {
        List<Integer> epochs = new ArrayList<>();
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
            broker.peers(new NoPeers() {
                @Override
                public CompletableFuture<ApiMessage> ask(
                        NodeInfo node, short version, ApiMessage request, Duration timeout) {
                    if (!(request instanceof WriteShareGroupStateRequestData write)) {
                        return completedFuture(
                                ReadShareGroupStateResponse.toResponseData(Uuid.ONE_UUID, 0, 0, granted, List.of()));
                    }
                    epochs.add(write.topics().getFirst().partitions().getFirst().stateEpoch());
                    return epochs.size() == 1
                            ? super.ask(node, version, request, timeout)
                            : completedFuture(WriteShareGroupStateResponse.toResponseData(Uuid.ONE_UUID, 0));
                }
            });

            assertThat(new ProgressClient(broker)
                            .write(new SharePlace("workers", new UUID(0, 1), 0), System.nanoTime(), 4, 0, WRITE))
                    .isCompletedWithValue(new ProgressClient.Written(result, 5));
            assertThat(epochs).hasToString(attempts);
        }
    }
}
