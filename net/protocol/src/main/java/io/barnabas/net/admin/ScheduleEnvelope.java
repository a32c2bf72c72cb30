package io.barnabas.net.admin;

import io.barnabas.net.admin.message.ScheduleMessages;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The format of queries for waiting records. The topic and a refusal are in the carrier's own fields. */
final class ScheduleEnvelope implements Envelope<ScheduleMessages.Request, ScheduleMessages.Page> {

    @Override
    public void writeRequest(ScheduleMessages.Request request, Field to) {
        ((DescribeProducersRequestData) to.message())
                .topics()
                .add(new DescribeProducersRequestData.TopicRequest()
                        .setName(request.scheduleTopic())
                        .setPartitionIndexes(List.of(0)));
        to.putJson(request.query());
    }

    @Override
    public ScheduleMessages.Request readRequest(Field from) {
        return new ScheduleMessages.Request(
                topicIn(from), from.json(ScheduleMessages.Query.class).orElseThrow());
    }

    private static String topicIn(Field request) {
        return ((DescribeProducersRequestData) request.message())
                .topics().stream()
                        .map(DescribeProducersRequestData.TopicRequest::name)
                        .findFirst()
                        .orElse("");
    }

    @Override
    public void writeAnswer(ScheduleMessages.Page answer, Field to) {
        to.putJson(answer);
    }

    @Override
    public void writeRefusal(AdminException refusal, Field request, Field to) {
        Errors error = switch (refusal.status()) {
            case AdminException.DENIED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case AdminException.NOT_FOUND -> Errors.INVALID_TOPIC_EXCEPTION;
            case AdminException.UNAVAILABLE -> Errors.NOT_LEADER_OR_FOLLOWER;
            default -> Errors.INVALID_REQUEST;
        };
        ((DescribeProducersResponseData) to.message())
                .topics()
                .add(new DescribeProducersResponseData.TopicResponse()
                        .setName(topicIn(request))
                        .setPartitions(List.of(new DescribeProducersResponseData.PartitionResponse()
                                .setErrorCode(error.code())
                                .setErrorMessage(refusal.reason()))));
    }

    @Override
    public Optional<ScheduleMessages.Page> readAnswer(Field from) {
        for (var topic : ((DescribeProducersResponseData) from.message()).topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() != Errors.NONE.code()) {
                    throw refusal(Errors.forCode(partition.errorCode()).exception(partition.errorMessage()));
                }
            }
        }
        return from.json(ScheduleMessages.Page.class);
    }

    private static AdminException refusal(ApiException error) {
        int status = switch (error) {
            case AuthorizationException _ -> AdminException.DENIED;
            case InvalidTopicException _ -> AdminException.NOT_FOUND;
            case RetriableException _ -> AdminException.UNAVAILABLE;
            default -> AdminException.INVALID;
        };
        return new AdminException(status, String.valueOf(error.getMessage()));
    }
}
