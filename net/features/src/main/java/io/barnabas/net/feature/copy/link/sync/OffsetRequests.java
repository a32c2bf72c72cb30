package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Has this cluster's coordinators store offsets.
 *
 * @param mirrors the link's mirror topics by name
 */
record OffsetRequests(Standby standby, Map<String, TopicInfo> mirrors) {

    private static final short COMMIT_VERSION = 10;

    /** A node that is down must not hold up the groups of the others for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Carries out a group's plan. The future never fails. */
    CompletableFuture<Errors> write(CopiedItem group, OffsetPlan plan) {
        Map<TopicPartition, GroupPosition> positions = new HashMap<>(plan.written());
        plan.removed().forEach(id -> positions.put(id, new GroupPosition(-1)));
        Map<String, OffsetCommitRequestData.OffsetCommitRequestTopic> topics = new HashMap<>();
        positions.forEach((id, position) -> topics.computeIfAbsent(id.topic(), this::commitTopic)
                .partitions()
                .add(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                        .setPartitionIndex(id.partition())
                        .setCommittedOffset(position.offset())
                        .setCommittedMetadata(position.metadata())));
        OffsetCommitRequestData request =
                new OffsetCommitRequestData().setGroupId(group.name()).setTopics(List.copyOf(topics.values()));
        Tags.COMMIT_LINK_ID.put(request, standby.ref().id().toString());
        if (group.kind() == CopiedItem.Kind.SHARE_GROUP) {
            Tags.COMMIT_IS_SHARE.put(request, "true");
        }
        return ask(standby.image().coordinator(group.name()).nodeId(), COMMIT_VERSION, request)
                .thenApply(answer -> answer.map(OffsetRequests::firstError).orElse(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private OffsetCommitRequestData.OffsetCommitRequestTopic commitTopic(String name) {
        TopicInfo topic = topic(name);
        return new OffsetCommitRequestData.OffsetCommitRequestTopic().setTopicId(TopicIds.toKafka(topic.id()));
    }

    private static Errors firstError(ApiMessage answer) {
        return ((OffsetCommitResponseData) answer)
                .topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> Errors.forCode(partition.errorCode()))
                        .filter(error -> error != Errors.NONE)
                        .findFirst()
                        .orElse(Errors.NONE);
    }

    private TopicInfo topic(String name) {
        return Objects.requireNonNull(mirrors.get(name));
    }

    /** Completes with nothing when the node does not answer. */
    private CompletableFuture<Optional<ApiMessage>> ask(int nodeId, short version, ApiMessage request) {
        Optional<NodeInfo> node = standby.image().node(nodeId).filter(known -> !known.fenced());
        if (node.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return standby.broker()
                .peers()
                .ask(node.get(), version, request, TIMEOUT)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((answer, _) -> Optional.ofNullable(answer));
    }
}
