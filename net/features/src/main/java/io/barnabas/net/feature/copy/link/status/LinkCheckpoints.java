package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.feature.copy.link.source.SourceQuestions;
import io.barnabas.net.feature.copy.link.status.rules.CheckpointRule;
import io.barnabas.net.feature.copy.link.status.rules.LinkLayout;
import io.barnabas.net.feature.copy.link.status.rules.MirroredBackRule;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The task of the quorum's leader to store the progress of each link in the metadata, so that its lag is still known when the
 * source is down and nodes have restarted.
 */
public final class LinkCheckpoints {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final LinkSurvey survey;

    public LinkCheckpoints(ReplicaAccess broker, MetadataQuorum quorum) {
        this.broker = broker;
        this.quorum = quorum;
        this.survey = new LinkSurvey(broker);
    }

    public Task task() {
        return new Task("storing the progress of links", INTERVAL, this::storeAll)
                .delayed()
                .onlyWhile(broker::leadsQuorum);
    }

    private void storeAll() throws InterruptedException, ExecutionException, TimeoutException {
        MetadataImage image = broker.image();
        CompletableFuture.allOf(image.links().all().stream()
                        .filter(link -> link.state() == Link.State.ACTIVE)
                        .map(link -> store(survey.layout(image, link)))
                        .toArray(CompletableFuture[]::new))
                .get(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The quorum refuses a checkpoint if the link has changed meanwhile; the next round makes up for that. */
    private CompletableFuture<?> store(LinkLayout layout) {
        long nowMs = broker.nowMs();
        return survey.status(layout, nowMs)
                .thenCompose(
                        status -> confirmMirroredBack(layout.link(), status).thenApply(_ -> status))
                .thenCompose(status -> CheckpointRule.next(layout, status, nowMs)
                        .map(next -> quorum.propose(
                                new LinkCommand.CheckpointLink(layout.link().ref(), next)))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    /**
     * Stores which topics have the records again that a reversal has removed. The future never fails: the records stay set aside
     * then, and the next round tries again.
     *
     * @param link the link as it was before the status was taken
     */
    public CompletableFuture<?> confirmMirroredBack(Link link, LinkStatus status) {
        MetadataImage image = broker.image();
        Map<String, UUID> complete = MirroredBackRule.topics(image, link, status).stream()
                .collect(Collectors.toMap(id -> image.topic(id).orElseThrow().name(), id -> id));
        if (complete.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<TopicPartition> saved = complete.keySet().stream()
                .flatMap(topic -> MirroredBackRule.savedPartitions(image, topic).stream())
                .toList();
        return SourceQuestions.intactAmong(complete.keySet(), link)
                .thenCombine(
                        new PartitionEnds(broker).atLeaders(saved),
                        (intact, savedEnds) -> complete.entrySet().stream()
                                .filter(topic -> intact.contains(topic.getKey()))
                                .filter(topic -> savedEnds
                                        .keySet()
                                        .containsAll(MirroredBackRule.savedPartitions(image, topic.getKey())))
                                .map(Map.Entry::getValue)
                                .toList())
                .thenCompose(ids -> ids.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : quorum.propose(new LinkCommand.ConfirmMirroredBack(link.ref(), ids)))
                .exceptionally(_ -> null);
    }
}
