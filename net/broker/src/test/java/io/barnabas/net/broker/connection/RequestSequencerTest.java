package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.frame.HeldMemory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long and short requests of one connection; the test decides when the other threads get on. */
class RequestSequencerTest {

    private static final HeldMemory MEMORY = new HeldMemory(new MemoryShare("tests", 1), 0);

    private final Queue<Runnable> elsewhere = new ArrayDeque<>();
    private final RequestSequencer turns = new RequestSequencer(elsewhere::add, (request, body) -> 0);
    private final List<String> handled = new ArrayList<>();

    private static DecodedRequest request(boolean isLong) {
        Api<ListGroupsRequestData, ListGroupsResponseData> api = new Api<>(
                ApiKeys.LIST_GROUPS, (short) 0, (short) 5, Gate.open(), (context, request) -> null, any -> isLong);
        return new DecodedRequest(api, (short) 5, 1, "test", new ListGroupsRequestData(), 10, MEMORY, false);
    }

    private CompletableFuture<ApiMessage> take(String name, boolean isLong) {
        return turns.take(request(isLong), Runnable::run, () -> {
            handled.add(name);
            return CompletableFuture.completedFuture(new ListGroupsResponseData());
        });
    }

    private void letOthersRun() {
        while (!elsewhere.isEmpty()) {
            elsewhere.poll().run();
        }
    }

    @Test
    void requestsBehindALongRequestWaitForTheirTurn() {
        assertThat(turns.isFreeFor(request(false))).isTrue();
        assertThat(turns.isFreeFor(request(true))).isFalse();

        CompletableFuture<ApiMessage> first = take("long", true);
        assertThat(turns.isFreeFor(request(false))).isFalse();
        CompletableFuture<ApiMessage> second = take("short", false);
        take("long again", true);
        take("short again", false);
        assertThat(handled).isEmpty();

        letOthersRun();
        assertThat(handled).containsExactly("long", "short", "long again", "short again");
        assertThat(first.join()).isInstanceOf(WrittenMessage.class);
        assertThat(second.join()).isInstanceOf(ListGroupsResponseData.class);
        assertThat(turns.isFreeFor(request(false))).isTrue();
    }

    @Test
    void aRequestCancelledBeforeItsTurnIsNotHandled() {
        take("long", true);
        take("short", false).cancel(false);
        letOthersRun();
        assertThat(handled).containsExactly("long");
    }

    @Test
    void cancellingAnAnswerCancelsTheHandlersStage() {
        CompletableFuture<ListGroupsResponseData> stage = new CompletableFuture<>();
        CompletableFuture<ApiMessage> answer = turns.take(request(true), Runnable::run, () -> stage);
        letOthersRun();
        answer.cancel(false);
        assertThat(stage).isCancelled();
    }

    @Test
    void anAnswerWithManyPartitionsTakesLong(@TempDir Path directory) {
        try (FakeBroker broker = new FakeBroker(directory)) {
            ApiTable apis = ServedBroker.apis(broker, Runnable::run);
            TopicInfo small = broker.createTopic("small", 1);
            assertThat(takesLong(apis, Requests.typical(ApiKeys.METADATA, 13, small), 50))
                    .isFalse();
            assertThat(takesLong(apis, new MetadataRequestData().setTopics(null), 50))
                    .isFalse();

            TopicInfo large = broker.createTopic("large", 1_000);
            assertThat(takesLong(apis, Requests.typical(ApiKeys.METADATA, 13, small), 50))
                    .isFalse();
            assertThat(takesLong(apis, Requests.typical(ApiKeys.METADATA, 13, large), 50))
                    .isTrue();
            assertThat(takesLong(apis, new MetadataRequestData().setTopics(null), 50))
                    .isTrue();
            assertThat(takesLong(apis, Requests.typical(ApiKeys.DESCRIBE_CONFIGS, 4, small), 50))
                    .isTrue();
            assertThat(takesLong(apis, Requests.typical(ApiKeys.OFFSET_FETCH, 8, small), 50))
                    .isFalse();
            assertThat(takesLong(apis, Requests.typical(ApiKeys.OFFSET_FETCH, 8, small), 1 << 20))
                    .isTrue();
            assertThat(takesLong(apis, Requests.typical(ApiKeys.FETCH, 13, small), 1 << 20))
                    .isFalse();
        }
    }

    private static boolean takesLong(ApiTable apis, ApiMessage message, int sizeInBytes) {
        Api<?, ?> api = apis.find(message.apiKey()).orElseThrow();
        return new DecodedRequest(api, api.maxVersion(), 1, "test", message, sizeInBytes, MEMORY, false).takesLong();
    }
}
