package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.image.Space;
import io.barnabas.net.broker.BrokerView;
import java.util.Optional;

/** The size of a topic whose creator leaves it open: the default of its space, or else the cluster's as far as the space allows it. */
final class NewTopics {

    private NewTopics() {}

    static int partitions(BrokerView broker, String topic) {
        return inSpace(broker, topic, Space.PARTITIONS, broker.settings().numPartitions());
    }

    static int replicationFactor(BrokerView broker, String topic) {
        return inSpace(
                broker, topic, Space.REPLICATION_FACTOR, broker.nodeSettings().defaultReplicationFactor());
    }

    private static int inSpace(BrokerView broker, String topic, String key, int ofCluster) {
        return broker.image()
                .spaces()
                .ofTopic(topic)
                .flatMap(space -> Optional.ofNullable(space.defaults().get(key))
                        .map(Integer::valueOf)
                        .or(() -> Optional.ofNullable(space.ranges().get(key))
                                .map(range -> (int) range.nearest(ofCluster))))
                .orElse(ofCluster);
    }
}
