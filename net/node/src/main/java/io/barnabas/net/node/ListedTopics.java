package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.common.config.ListedTopic;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the topics of {@code create.topics} that do not exist, once after each start. That happens before the node serves, so that
 * no client's first record creates one of them with the default settings. A topic that needs more nodes than are registered is
 * created when they are.
 */
final class ListedTopics {

    private static final Logger LOG = LoggerFactory.getLogger(ListedTopics.class);
    private static final String KEY = NodeKeys.CREATE_TOPICS.name();
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final MetadataQuorum quorum;
    private final List<ListedTopic> pending;
    /** The task's latest attempt; used on the control thread only. */
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    ListedTopics(MetadataQuorum quorum, List<ListedTopic> topics) {
        this.quorum = quorum;
        this.pending = new CopyOnWriteArrayList<>(topics);
    }

    /** Creates the topics that can be created now. Fails when the quorum refuses one for a reason that waiting does not cure. */
    CompletableFuture<Void> createAtStart() {
        return createPending().thenRun(() -> {
            int nodes = NodeOverrides.stayingNodes(quorum.image()).size();
            pending.stream()
                    .filter(topic -> topic.replicationFactor() > nodes)
                    .forEach(topic -> LOG.warn(
                            "{}: topic '{}' is not created yet: it needs {} nodes, and the cluster has {};"
                                    + " start the other nodes, or lower its replication factor",
                            KEY,
                            topic.name(),
                            topic.replicationFactor(),
                            nodes));
        });
    }

    /** Returns the task that creates the remaining topics. */
    Task task() {
        return new Task("creating the topics of " + KEY, PAUSE, () -> {
            if (!pending.isEmpty() && attempt.isDone()) {
                attempt = createPending().exceptionally(error -> {
                    LOG.error("{}", Causes.message(error));
                    return null;
                });
            }
        });
    }

    private CompletableFuture<Void> createPending() {
        return CompletableFuture.allOf(pending.stream().map(this::create).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<?> create(ListedTopic topic) {
        MetadataImage image = quorum.image();
        Optional<TopicInfo> existing = image.topic(topic.name());
        if (existing.isPresent()) {
            pending.remove(topic);
            if (!matches(topic, existing.get())) {
                LOG.warn("{}: topic '{}' exists and differs from {}; it is not changed", KEY, topic.name(), topic);
            }
        }
        if (existing.isPresent()
                || topic.replicationFactor() > NodeOverrides.stayingNodes(image).size()) {
            return CompletableFuture.completedFuture(null);
        }
        MetadataCommand command = new MetadataCommand.CreateTopic(
                UUID.randomUUID(),
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                List.of(),
                topic.configs());
        return quorum.propose(FencedPlacement.complete(image, command)).handle((result, error) -> {
            if (error != null) {
                LOG.warn("{}: topic '{}' is not created yet; retrying: {}", KEY, topic.name(), Causes.message(error));
            } else {
                decided(topic, result);
            }
            return null;
        });
    }

    private void decided(ListedTopic topic, CommandResult result) {
        if (!(result instanceof CommandResult.Refused refused)) {
            pending.remove(topic);
            LOG.info("{}: created topic {}", KEY, topic);
        } else if (refused.reason() != Refusal.TOPIC_ALREADY_EXISTS
                && refused.reason() != Refusal.INVALID_REPLICATION_FACTOR) {
            // Those two mean that this node's image was behind; the next attempt has a newer one.
            pending.remove(topic);
            throw new IllegalArgumentException(
                    KEY + ": topic '" + topic.name() + "' cannot be created: " + refused.message());
        }
    }

    private static boolean matches(ListedTopic listed, TopicInfo topic) {
        return topic.partitions().size() == listed.partitions()
                && topic.partitions().getFirst().wanted().size() == listed.replicationFactor()
                && topic.configs().entrySet().containsAll(listed.configs().entrySet());
    }
}
