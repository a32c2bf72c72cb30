package io.barnabas.net.broker.connection;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** Makes the response to a request that is refused as a whole. */
final class ErrorResponses {

    private ErrorResponses() {}

    /** Returns the response, with the error in the places where Kafka puts it for that API. */
    static ApiMessage of(ApiKeys key, short version, ApiMessage request, Errors error) {
        // Kafka's own error response fails on the null that stands for all users.
        ApiMessage readable = request instanceof DescribeUserScramCredentialsRequestData all && all.users() == null
                ? new DescribeUserScramCredentialsRequestData()
                : request;
        ByteBuffer bytes = MessageUtil.toByteBufferAccessor(readable, version).buffer();
        return AbstractRequest.parseRequest(key, version, new ByteBufferAccessor(bytes))
                .request
                .getErrorResponse(error.exception())
                .data();
    }
}
