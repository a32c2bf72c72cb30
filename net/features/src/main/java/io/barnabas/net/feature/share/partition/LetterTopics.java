package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.recordio.InternalTopic;
import io.barnabas.net.common.config.DeadLetterTopic;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.NodeSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates dead letter topics, and raises their durability to that of their safest source. */
public record LetterTopics(PeerAccess broker, MetadataQuorum quorum) {

    private static final Logger LOG = LoggerFactory.getLogger(LetterTopics.class);

    /** Returns the dead letter topics by group. */
    static Map<String, String> byGroup(MetadataImage image) {
        Map<String, String> topics = new HashMap<>();
        image.configs().forEach((resource, settings) -> {
            String topic = settings.getOrDefault(GroupConfigs.DEAD_LETTER_TOPIC.name(), "");
            if (resource instanceof ConfigResource.Group(String group) && !topic.isEmpty()) {
                topics.put(group, topic);
            }
        });
        return topics;
    }

    /** Returns a topic for the dead letters of a source, and creates it if it is missing. */
    CompletableFuture<TopicInfo> require(String name, String sourceName) {
        NodeSettings node = broker.nodeSettings();
        Optional<TopicInfo> source = broker.image().topic(sourceName);
        int replicas = Math.max(
                node.defaultReplicationFactor(),
                source.map(this::wantedReplicas).orElse(1));
        Map<String, String> initial = new HashMap<>(DeadLetterTopic.SETTINGS);
        source.ifPresent(topic ->
                initial.putAll(DeadLetterTopic.inherited(Map.of(), replicas, topic.configs(), node.inForce())));
        return new InternalTopic(name, -1, replicas, Map.of(DeadLetterTopic.ENABLE, "true")).require(broker, initial);
    }

    /** Adapts the topics to sources that were added or changed. For the quorum's leader. */
    public void adapt() {
        byGroup(broker.image())
                .forEach((group, name) -> quorum.groupRecords().progress(group).stream()
                        .map(GroupRecord.ShareProgress::topic)
                        .distinct()
                        .flatMap(source -> broker.image().topic(source).stream())
                        .forEach(source -> broker.image()
                                .topic(name)
                                .filter(topic -> DeadLetterTopic.isManaged(topic.configs()))
                                .ifPresent(topic -> adapt(topic, source))));
    }

    private void adapt(TopicInfo topic, TopicInfo source) {
        Map<String, String> changes = DeadLetterTopic.inherited(
                topic.configs(),
                replicas(topic),
                source.configs(),
                broker.nodeSettings().inForce());
        if (!changes.isEmpty()) {
            propose(
                    topic,
                    new MetadataCommand.AlterConfigs(new ConfigResource.Topic(topic.name()), changes, List.of()));
        }
        int factor = Math.min(
                wantedReplicas(source),
                NodeOverrides.stayingNodes(broker.image()).size());
        if (factor > wantedReplicas(topic)) {
            propose(topic, new MetadataCommand.SetReplicationFactors(Map.of(topic.id(), factor)));
        }
    }

    private void propose(TopicInfo topic, MetadataCommand change) {
        if (quorum.propose(change).join() instanceof CommandResult.Refused refused) {
            LOG.warn(
                    "dead letter topic {} cannot be made as durable as its source: {}",
                    topic.name(),
                    refused.message());
        } else {
            LOG.info("dead letter topic {} follows its source: {}", topic.name(), change);
        }
    }

    private int wantedReplicas(TopicInfo topic) {
        return broker.image().balance().replicationFactors().getOrDefault(topic.id(), replicas(topic));
    }

    private static int replicas(TopicInfo topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.wanted().size())
                .min()
                .orElse(1);
    }
}
