package io.barnabas.net.admin;

import io.barnabas.net.admin.field.Tag;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * The Kafka request that carries an admin request. The request is in a tagged field, and the answer is in the same field of the
 * response. The carrier's own permission is checked first, as for any Kafka request.
 *
 * @param feature the subject of the requests, for the message that a node does not support it
 */
public record Carrier(ApiKeys key, short version, Tag<ApiMessage> tag, String feature) {

    /** Returns a request that asks for nothing by itself, so a node that skips the field does nothing. */
    ApiMessage newRequest() {
        ApiMessage request = key.messageType.newRequest();
        return request instanceof ListPartitionReassignmentsRequestData all ? all.setTopics(List.of()) : request;
    }

    /** Returns the error with which a node has refused the carrier itself. */
    static Errors errorIn(ApiMessage response) {
        return Errors.forCode(
                switch (response) {
                    case AlterPartitionReassignmentsResponseData data -> data.errorCode();
                    case ListPartitionReassignmentsResponseData data -> data.errorCode();
                    case DescribeLogDirsResponseData data -> data.errorCode();
                    default -> Errors.NONE.code();
                });
    }
}
