package io.barnabas.net.admin.message;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The request for the waiting records of a schedule topic, and its response. Both are JSON in a tagged field of
 * DescribeProducers, which also goes to a partition's leader and needs the permission to read the topic.
 */
public final class ScheduleMessages {

    public static final short VERSION = 0;

    private static final int TAG = 10_003;

    /**
     * Asks for waiting records in the order of their delivery.
     *
     * @param key null for the records of all keys
     * @param after the last record of the page before; null for the first page
     */
    public record Query(@Nullable String key, @Nullable Position after, int limit) {}

    /** The place of a record in the order of delivery. */
    public record Position(long attemptMs, long offset) {}

    /**
     * A part of the waiting records; it may have fewer than were asked for, and is empty only after the last one.
     *
     * @param waiting the number of all waiting records
     * @param refused the number of those that are due, and that the topic has refused
     * @param matching the number of those that the query selects
     * @param isIncomplete whether an open transaction hides the newest records
     */
    public record Page(long waiting, long refused, long matching, List<Entry> records, boolean isIncomplete) {}

    /**
     * A waiting record. Key and value are {@link BytesText texts}.
     *
     * @param isCut whether only the beginning of the value is given
     * @param refusal the reason for which the topic has refused the record; empty if it has not
     */
    public record Entry(
            Position position,
            long dueMs,
            @Nullable String key,
            @Nullable String value,
            boolean isCut,
            String refusal) {}

    private ScheduleMessages() {}

    public static DescribeProducersRequestData request(String scheduleTopic, Query query) {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics()
                .add(new DescribeProducersRequestData.TopicRequest()
                        .setName(scheduleTopic)
                        .setPartitionIndexes(List.of(0)));
        new TaggedFields(request.unknownTaggedFields()).add(TAG, ReportJson.write(query));
        return request;
    }

    /** Returns the query of a request; empty for an ordinary DescribeProducers. */
    public static Optional<Query> query(DescribeProducersRequestData request) throws IOException {
        Optional<String> json = new TaggedFields(request.unknownTaggedFields()).text(TAG);
        return json.isEmpty() ? Optional.empty() : Optional.ofNullable(ReportJson.read(json.get(), Query.class));
    }

    public static DescribeProducersResponseData response(Page page) {
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        new TaggedFields(response.unknownTaggedFields()).add(TAG, ReportJson.write(page));
        return response;
    }

    public static DescribeProducersResponseData refusal(String scheduleTopic, Errors error, String message) {
        return new DescribeProducersResponseData()
                .setTopics(List.of(new DescribeProducersResponseData.TopicResponse()
                        .setName(scheduleTopic)
                        .setPartitions(List.of(new DescribeProducersResponseData.PartitionResponse()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)))));
    }

    /**
     * Returns the page of a response.
     *
     * @throws org.apache.kafka.common.errors.ApiException when the request was refused
     */
    public static Page page(DescribeProducersResponseData response) throws IOException {
        Optional<String> json = new TaggedFields(response.unknownTaggedFields()).text(TAG);
        if (json.isPresent()) {
            return ReportJson.read(json.get(), Page.class);
        }
        throw response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() != Errors.NONE.code())
                .map(partition -> Errors.forCode(partition.errorCode()).exception(partition.errorMessage()))
                .findFirst()
                .orElseGet(() -> Errors.UNSUPPORTED_VERSION.exception("the cluster does not support delayed delivery"));
    }
}
