package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.field.LinkTags;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * The question to a link's source which of its topics were never recovered. A recovery leaves gaps that look like those of
 * compaction or retention, so a mirror cannot tell from offsets whether it has all records.
 */
public final class IntactTopics {

    private static final short VERSION = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private IntactTopics() {}

    public static boolean isAskedFor(MetadataRequestData request) {
        return !request.unknownTaggedFields().isEmpty()
                && new TaggedFields(request.unknownTaggedFields())
                        .text(LinkTags.METADATA_INTACT)
                        .isPresent();
    }

    /** Adds the answer for the topics that a response describes. */
    public static MetadataResponseData addTo(MetadataResponseData response, MetadataImage image) {
        String intact = response.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                .flatMap(topic -> image.topic(topic.name()).stream())
                .filter(topic -> topic.partitions().stream()
                        .allMatch(partition -> partition.recovery().isEmpty()))
                .map(topic -> topic.name())
                .collect(Collectors.joining("\n"));
        new TaggedFields(response.unknownTaggedFields()).add(LinkTags.METADATA_INTACT, intact);
        return response;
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
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false);
        topics.forEach(name -> request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name)));
        new TaggedFields(request.unknownTaggedFields()).add(LinkTags.METADATA_INTACT, "");
        Node node = new Node(-1, Utils.getHost(address), Utils.getPort(address));
        try (KafkaConnection connection = SourceClients.connect(link, node, TIMEOUT)) {
            MetadataResponseData response =
                    connection.call(ApiKeys.METADATA, VERSION, request, MetadataResponseData.class);
            return new TaggedFields(response.unknownTaggedFields())
                    .text(LinkTags.METADATA_INTACT)
                    .filter(_ -> link.source().clusterId().equals(response.clusterId()))
                    .orElseThrow(() -> new IOException(address + " does not say which topics were recovered"))
                    .lines()
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
