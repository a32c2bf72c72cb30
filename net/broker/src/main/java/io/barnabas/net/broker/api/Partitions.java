package io.barnabas.net.broker.api;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** Finds the local leader replica of a partition that a request names, or Kafka's error code when there is none here. */
public final class Partitions {

    private final ReplicaAccess broker;

    public Partitions(ReplicaAccess broker) {
        this.broker = broker;
    }

    /** The result of a lookup. */
    public sealed interface Lookup {
        /** This node has the leader's replica, and it is ready. */
        record Led(TopicInfo topic, PartitionReplica replica, int epoch) implements Lookup {}

        /** The partition is one of {@code __consumer_offsets}, which can only be read, and this node serves it. */
        record View(OffsetsView view) implements Lookup {}

        /**
         * This node cannot serve the partition.
         *
         * @param leader the partition's leader, for the hint of KIP-951; a leader of -1 means unknown
         */
        record Not(Errors error, Leadership leader) implements Lookup {}
    }

    private static final Leadership NOBODY = new Leadership(-1, -1, false);

    /** Returns the topic that a request names: by id in versions that have ids, by name in older ones. */
    public Optional<TopicInfo> topic(Uuid id, String name) {
        MetadataImage image = broker.image();
        return Uuid.ZERO_UUID.equals(id) ? image.topic(name) : image.topic(TopicIds.toJava(id));
    }

    /**
     * Finds the local leader replica of a partition.
     *
     * @param access the client's permissions; a client without them is not told whether the topic exists
     * @param operation the operation that the client wants to perform on the topic
     * @param clientEpoch the leader epoch that the client knows, or -1 (KIP-320)
     */
    public Lookup leader(Access access, Operation operation, Uuid id, String name, int partition, int clientEpoch) {
        Optional<TopicInfo> topic = topic(id, name);
        boolean byId = !Uuid.ZERO_UUID.equals(id);
        Optional<OffsetsTopic> view = topic.isPresent() ? Optional.empty() : offsetsTopic(id, name);
        if (view.isPresent()) {
            return access.allowsTopic(operation, OffsetsTopic.NAME)
                    ? viewLeader(view.get(), partition, clientEpoch)
                    : new Lookup.Not(Errors.TOPIC_AUTHORIZATION_FAILED, NOBODY);
        }
        if (byId && topic.isEmpty()) {
            return new Lookup.Not(Errors.UNKNOWN_TOPIC_ID, NOBODY);
        }
        if (!access.allowsTopic(operation, byId ? topic.get().name() : name)) {
            return new Lookup.Not(Errors.TOPIC_AUTHORIZATION_FAILED, NOBODY);
        }
        if (topic.isEmpty()) {
            return new Lookup.Not(Errors.UNKNOWN_TOPIC_OR_PARTITION, NOBODY);
        }
        if (partition < 0 || partition >= topic.get().partitions().size()) {
            return new Lookup.Not(Errors.UNKNOWN_TOPIC_OR_PARTITION, NOBODY);
        }
        UUID topicId = topic.get().id();
        Optional<PartitionReplica> replica = broker.replica(topicId, partition);
        if (replica.isEmpty()) {
            return new Lookup.Not(Errors.NOT_LEADER_OR_FOLLOWER, broker.leaderOf(topicId, partition));
        }
        Leadership leadership = replica.get().leadership();
        if (clientEpoch >= 0 && leadership.epoch() >= 0 && clientEpoch < leadership.epoch()) {
            return new Lookup.Not(Errors.FENCED_LEADER_EPOCH, broker.leaderOf(topicId, partition));
        }
        if (clientEpoch > leadership.epoch()) {
            return new Lookup.Not(Errors.UNKNOWN_LEADER_EPOCH, broker.leaderOf(topicId, partition));
        }
        return leadership.local()
                ? new Lookup.Led(topic.get(), replica.get(), leadership.epoch())
                : new Lookup.Not(Errors.NOT_LEADER_OR_FOLLOWER, broker.leaderOf(topicId, partition));
    }

    /** Returns {@code __consumer_offsets}, if it exists and a request names it. */
    private Optional<OffsetsTopic> offsetsTopic(Uuid id, String name) {
        return OffsetsTopic.of(broker.image())
                .filter(topic -> Uuid.ZERO_UUID.equals(id)
                        ? OffsetsTopic.NAME.equals(name)
                        : topic.id().equals(TopicIds.toJava(id)));
    }

    private Lookup viewLeader(OffsetsTopic topic, int partition, int clientEpoch) {
        Optional<OffsetsView> view = broker.offsetsView();
        if (partition < 0 || partition >= topic.partitions() || view.isEmpty()) {
            return new Lookup.Not(Errors.UNKNOWN_TOPIC_OR_PARTITION, NOBODY);
        }
        if (clientEpoch > OffsetsTopic.LEADER_EPOCH) {
            return new Lookup.Not(Errors.UNKNOWN_LEADER_EPOCH, NOBODY);
        }
        // The errors name no leader, since clients follow such a hint only to a higher epoch.
        if (OffsetsTopic.leader(broker.image(), partition) != broker.nodeId() || broker.isCutOff()) {
            return new Lookup.Not(Errors.NOT_LEADER_OR_FOLLOWER, NOBODY);
        }
        if (!view.get().isReady()) {
            view.get().prepare();
            return new Lookup.Not(Errors.NOT_LEADER_OR_FOLLOWER, NOBODY);
        }
        return new Lookup.View(view.get());
    }
}
