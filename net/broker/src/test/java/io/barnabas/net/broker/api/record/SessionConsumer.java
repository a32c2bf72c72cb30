package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.connection.Departure;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.connection.SliceRecords;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.net.tls.ListenerTls;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.network.ClientInformation;

/** A consumer with a fetch session that calls the handler directly. Its event loop runs only when the test lets it. */
final class SessionConsumer {

    /** The last version that names topics, so that a session outlasts a topic that is created again. */
    private static final short VERSION = 12;

    private static final int LONG_WAIT_MS = 600_000;

    Access access = Access.OPEN;
    IsolationLevel isolation = IsolationLevel.READ_UNCOMMITTED;
    String rack = "";
    int minBytes = 1;
    int maxBytes = 1 << 22;

    private final FetchHandler handler;
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final MemoryShare memory = new MemoryShare("tests", 1);
    private final Map<TopicPartition, FetchPartition> changed = new LinkedHashMap<>();
    private final List<ForgottenTopic> forgotten = new ArrayList<>();
    private Departure departure = new Departure();
    private int sessionId;
    private int epoch;

    SessionConsumer(FakeBroker broker) {
        this.handler = new FetchHandler(broker);
    }

    /** Names a partition in the next request. */
    void want(String topic, FetchPartition partition) {
        changed.put(new TopicPartition(topic, partition.partition()), partition);
    }

    /** Removes a partition with the next request. */
    void forget(TopicPartition partition) {
        changed.remove(partition);
        forgotten.add(new ForgottenTopic().setTopic(partition.topic()).setPartitions(List.of(partition.partition())));
    }

    /** Sends the session's next request. */
    CompletableFuture<FetchResponseData> send(boolean waits) {
        FetchRequestData request = request(changed)
                .setMaxWaitMs(waits ? LONG_WAIT_MS : 0)
                .setSessionId(sessionId)
                .setSessionEpoch(epoch++)
                .setForgottenTopicsData(List.copyOf(forgotten));
        changed.clear();
        forgotten.clear();
        return handle(request);
    }

    /** Sends a request without a session, which does not wait. */
    CompletableFuture<FetchResponseData> sendWithoutSession(Map<TopicPartition, FetchPartition> partitions) {
        return handle(request(partitions).setSessionEpoch(-1));
    }

    /** Fetches without waiting. */
    Map<TopicPartition, PartitionData> fetch() {
        return receive(send(false));
    }

    /** Returns the partitions of a response that has to be complete, and releases its records. */
    Map<TopicPartition, PartitionData> receive(CompletableFuture<FetchResponseData> answer) {
        runTasks();
        assertThat(answer).isCompleted();
        FetchResponseData response = answer.join();
        assertThat(response.errorCode()).isZero();
        sessionId = sessionId == 0 ? response.sessionId() : sessionId;
        SliceRecords.releaseAll(response);
        Map<TopicPartition, PartitionData> partitions = new LinkedHashMap<>();
        response.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(data ->
                                partitions.put(new TopicPartition(topic.topic(), data.partitionIndex()), data)));
        return partitions;
    }

    void runTasks() {
        channel.runPendingTasks();
    }

    /** Ends the wait of a fetch, as its deadline does. */
    void hurry() {
        departure.leaving();
    }

    /** Ends the connection, and goes on with the session on another one. */
    void reconnect() {
        departure.end().complete(null);
        departure = new Departure();
    }

    private FetchRequestData request(Map<TopicPartition, FetchPartition> partitions) {
        FetchRequestData request = new FetchRequestData()
                .setMinBytes(minBytes)
                .setMaxBytes(maxBytes)
                .setIsolationLevel(isolation.id())
                .setRackId(rack);
        partitions.forEach((name, partition) ->
                request.topics().add(new FetchTopic().setTopic(name.topic()).setPartitions(List.of(partition))));
        return request;
    }

    private CompletableFuture<FetchResponseData> handle(FetchRequestData request) {
        RequestContext context = new RequestContext(
                VERSION,
                1,
                "test",
                ClientInformation.EMPTY,
                false,
                FakeBroker.LISTENER,
                new InetSocketAddress("127.0.0.1", 1),
                Login.known(() -> ListenerTls.ANONYMOUS),
                access,
                new MutationQuota(ClientQuotas.NONE),
                channel.eventLoop(),
                departure,
                new HeldMemory(memory, 0),
                ClientActivity.NONE);
        return handler.handle(context, request).toCompletableFuture();
    }
}
