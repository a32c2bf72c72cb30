package io.barnabas.net.feature.copy.link.source;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The questions of a link or of {@code follow} to its source. Barnabas's own travel in Metadata requests, which Apache Kafka answers too. */
public final class SourceQuestions {

    private static final short FIRST_VERSION_WITH_TAGS = 9;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A failover waits for this answer, also when the source is lost. */
    private static final Duration INTACT_TIMEOUT = Duration.ofSeconds(3);

    private SourceQuestions() {}

    /**
     * Returns those of the topics that never lost records; none if the source does not answer. A loss leaves gaps that look like
     * those of compaction or retention. Never fails.
     */
    public static CompletableFuture<Set<String>> intactAmong(Collection<String> topics, Link link) {
        return requireIntactAmong(topics, link).exceptionally(_ -> Set.of());
    }

    /** As {@link #intactAmong}, but fails if no node answers. */
    public static CompletableFuture<Set<String>> requireIntactAmong(Collection<String> topics, Link link) {
        return askAny(link, AdminApis.INTACT_TOPICS, List.copyOf(topics), INTACT_TIMEOUT);
    }

    /** Returns those of the topics whose tiering was disabled, which needs a setting that untiered topics rarely have. */
    public static KafkaFuture<Set<String>> untieredAmong(Collection<String> topics, Admin admin) {
        return admin.describeConfigs(topics.stream()
                        .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                        .toList())
                .all()
                .thenApply(all -> all.entrySet().stream()
                        .filter(topic -> !isTrue(topic.getValue().get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG)))
                        .filter(topic -> isTrue(topic.getValue().get(TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE_CONFIG)))
                        .map(topic -> topic.getKey().name())
                        .collect(Collectors.toSet()));
    }

    private static boolean isTrue(@Nullable ConfigEntry setting) {
        return setting != null && Boolean.parseBoolean(setting.value());
    }

    /** Returns the source's state for some topics; fails if no node answers. */
    public static CompletableFuture<Optional<SourceState>> stateOf(Collection<String> topics, Link link) {
        return askAny(link, AdminApis.SOURCE_STATE, new SourceState.Question(List.copyOf(topics), null), TIMEOUT);
    }

    private static <Q, A> CompletableFuture<A> askAny(Link link, AdminApi<Q, A> api, Q question, Duration timeout) {
        CompletableFuture<A> first = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(link.source().addresses().stream()
                        .map(address -> CompletableFuture.runAsync(
                                () -> first.complete(ask(
                                        link,
                                        new Node(-1, Utils.getHost(address), Utils.getPort(address)),
                                        api,
                                        question)),
                                Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .whenComplete((_, failure) -> Optional.ofNullable(failure).ifPresent(first::completeExceptionally));
        return first.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Asks one node, and throws an {@link AdminException} if it gives no answer. */
    public static <Q, A> A ask(Link link, Node node, AdminApi<Q, A> api, Q question) {
        try (KafkaConnection connection = SourceClients.connect(link, node, TIMEOUT)) {
            return ask(connection, link.source().clusterId(), api, question);
        } catch (IOException e) {
            throw AdminException.unavailable(
                    "cannot ask the source at " + node.host() + ":" + node.port() + ": " + Causes.message(e));
        }
    }

    /** Asks on a connection to a node of the cluster with that id. */
    public static <Q, A> A ask(KafkaConnection connection, String clusterId, AdminApi<Q, A> api, Q question)
            throws IOException {
        connection.send(new AbstractRequest.Builder<MetadataRequest>(ApiKeys.METADATA) {
            @Override
            public MetadataRequest build(short version) {
                MetadataRequestData request = version >= FIRST_VERSION_WITH_TAGS
                        ? (MetadataRequestData) api.request(question)
                        : new MetadataRequestData();
                return new MetadataRequest(request, version);
            }
        });
        MetadataResponseData response =
                (MetadataResponseData) connection.receive().responseBody().data();
        if (!clusterId.equals(response.clusterId())) {
            throw new IOException("it belongs to another cluster");
        }
        return api.answerIn(response);
    }
}
