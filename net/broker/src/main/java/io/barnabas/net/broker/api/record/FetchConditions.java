package io.barnabas.net.broker.api.record;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.security.access.Access;
import org.apache.kafka.common.IsolationLevel;

/**
 * Everything that the result of reading a partition depends on, except the replica and the client's position. A replica reports
 * its changes to a session; changes of these values are found by comparing them with those of the previous read.
 *
 * @param isCutOff whether the node has lost the metadata quorum; false for a consumer without a rack, which it does not affect
 */
@SuppressWarnings("ReferenceEquality") // an image shares all parts that a change did not touch
record FetchConditions(
        Access access, IsolationLevel isolation, ReplicaSelector selector, boolean isCutOff, MetadataImage image) {

    /** Whether every partition may read differently than before. */
    boolean changesAll(FetchConditions before) {
        return !access.isSameAs(before.access)
                || isolation != before.isolation
                || !selector.selectsLike(before.selector)
                || isCutOff != before.isCutOff
                || image.nodes() != before.image.nodes();
    }

    /** Whether any topic of the cluster was created, changed or deleted. */
    boolean changesTopics(FetchConditions before) {
        return image.topics() != before.image.topics();
    }

    /** Whether a topic is still exactly as it was. */
    boolean isCurrent(TopicInfo topic) {
        return image.topics().get(topic.name()) == topic;
    }
}
