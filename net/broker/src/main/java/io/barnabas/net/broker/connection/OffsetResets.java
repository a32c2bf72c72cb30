package io.barnabas.net.broker.connection;

import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Tells the resets of offsets on one connection from the commits of a consumer.
 *
 * <p>A member's commit is never a reset. But a consumer that assigns itself partitions sends the same request as a tool, so the
 * other requests decide. Only tools describe groups. Any other client counts as a tool until it commits again for its first
 * group. So such a consumer is logged once for each connection.
 */
final class OffsetResets {

    private volatile boolean isTool;
    private volatile boolean isConsumer;
    private @Nullable String firstGroup;

    /** Notes each request of the connection, and returns whether {@link #isReset} has to judge it. */
    boolean mayBeReset(ApiMessage request) {
        if (request instanceof DescribeGroupsRequestData || request instanceof ConsumerGroupDescribeRequestData) {
            isTool = true;
        }
        return request instanceof OffsetCommitRequestData commit
                && commit.generationIdOrMemberEpoch() < 0
                && (isTool || !isConsumer);
    }

    /** A rejected commit is no evidence, since a tool repeats it too. */
    synchronized boolean isReset(OffsetCommitRequestData request, OffsetCommitResponseData response) {
        if (isTool) {
            return true;
        }
        if (response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .noneMatch(partition -> partition.errorCode() == 0)) {
            return false;
        }
        if (firstGroup == null) {
            firstGroup = request.groupId();
        } else if (firstGroup.equals(request.groupId())) {
            isConsumer = true;
        }
        return !isConsumer;
    }
}
