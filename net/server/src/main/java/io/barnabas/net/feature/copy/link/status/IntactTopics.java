package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.MetadataBarrier;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.utils.Utils;

/**
 * The question to a link's source which of its topics were never recovered. A recovery leaves gaps that look like those of
 * compaction or retention, so a mirror cannot tell from offsets whether it has all records.
 */
public final class IntactTopics {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private IntactTopics() {}

    /** Returns those of this cluster's topics that were never recovered, after this node has caught up with the metadata. */
    public static CompletableFuture<Set<String>> answer(Broker broker, MetadataBarrier barrier, List<String> topics) {
        return barrier.pass()
                .handleAsync(
                        (_, failure) -> {
                            if (failure != null) {
                                throw AdminException.unavailable("the metadata quorum does not respond");
                            }
                            MetadataImage image = broker.quorum().image();
                            return topics.stream()
                                    .flatMap(name -> image.topic(name).stream())
                                    .filter(topic -> topic.partitions().stream()
                                            .allMatch(partition ->
                                                    partition.recovery().isEmpty()))
                                    .map(TopicInfo::name)
                                    .collect(Collectors.toSet());
                        },
                        Thread::startVirtualThread);
    }

    /** Returns those of the topics that the source calls intact; none if it does not answer. Never fails. */
    public static CompletableFuture<Set<String>> among(Collection<String> topics, Link link) {
        CompletableFuture<Set<String>> first = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(link.source().addresses().stream()
                        .map(address -> CompletableFuture.runAsync(
                                () -> first.complete(ask(address, topics, link)), Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> first.complete(Set.of()));
        return first.completeOnTimeout(Set.of(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Set<String> ask(String address, Collection<String> topics, Link link) {
        AdminApi<List<String>, Set<String>> api = AdminApis.INTACT_TOPICS;
        Node node = new Node(-1, Utils.getHost(address), Utils.getPort(address));
        try (KafkaConnection connection = SourceClients.connect(link, node, TIMEOUT)) {
            MetadataResponseData response = connection.call(
                    api.carrier().key(),
                    api.carrier().version(),
                    api.request(List.copyOf(topics)),
                    MetadataResponseData.class);
            if (!link.source().clusterId().equals(response.clusterId())) {
                throw new IOException(address + " belongs to another cluster");
            }
            return api.answerIn(response);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
