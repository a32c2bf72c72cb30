package io.barnabas.net.admin.message;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The requests about a node's set-aside logs: JSON in the tagged field 10110 (KIP-482) of a DescribeLogDirs request without
 * topics, and of its response. The response has record batches in field 10111, or a refusal in field 10112. A node of an
 * earlier release answers without these fields.
 */
public final class SetAsideMessages {

    private static final int TAG = 10_110;
    private static final int BATCHES_TAG = 10_111;
    private static final int REFUSAL_TAG = 10_112;

    private SetAsideMessages() {}

    /** The kinds of request. */
    public enum Action {
        /** Returns a {@link Listing}. */
        LIST,
        /** Returns the {@link Contents} of one log. */
        DESCRIBE,
        /** Returns a {@link Part} of a file of one log. */
        READ,
        /** Deletes logs, and returns the number of ids. */
        DELETE
    }

    /** A request. Only {@link Action#READ} uses the file and the position. */
    public record Query(Action action, List<String> ids, String file, long position) {

        public Query {
            Objects.requireNonNull(action);
            Objects.requireNonNull(file);
            ids = List.copyOf(ids);
            if (position < 0) {
                throw new IllegalArgumentException("the position is negative");
            }
        }

        public static Query of(Action action, List<String> ids) {
            return new Query(action, ids, "", 0);
        }
    }

    /**
     * One set-aside log.
     *
     * @param id unique on its node
     * @param topicId the start of the topic's id, which distinguishes topics that have had the same name
     */
    public record Log(
            int node,
            String id,
            String topic,
            String topicId,
            int partition,
            long bytes,
            long timeMs,
            String reason,
            String path) {}

    /**
     * The logs of a node. Its offline directories may have further ones.
     *
     * @param undecided the number of further logs, which will soon be erased or listed
     */
    public record Listing(List<Log> logs, List<String> offlineDirectories, long undecided) {}

    /**
     * The files of a log.
     *
     * @param segments their names by base offset
     * @param journaled the file with batches from the journal
     * @param startOffset 0 when it is not known
     * @param reachedOffset an offset that the log is known to have reached
     */
    public record Contents(
            SortedMap<Long, String> segments, @Nullable String journaled, long startOffset, long reachedOffset) {}

    /**
     * The description of the batches in a response.
     *
     * @param fault the damage that follows them
     * @param next the position of the next part; -1 at the end of the file
     */
    public record Part(@Nullable String fault, long next) {}

    /** An answer, with the batches that belong to a {@link Part}. */
    public record Answer<T>(T content, ByteBuffer batches) {}

    public static DescribeLogDirsRequestData request(Query query) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        new TaggedFields(request.unknownTaggedFields()).add(TAG, ReportJson.write(query));
        return request;
    }

    /** Returns the JSON of a request's {@link Query}, if it has one. */
    public static Optional<String> queryIn(DescribeLogDirsRequestData request) {
        return new TaggedFields(request.unknownTaggedFields()).text(TAG);
    }

    public static DescribeLogDirsResponseData response(Object content) {
        return response(TAG, ReportJson.write(content));
    }

    public static DescribeLogDirsResponseData response(Part part, byte[] batches) {
        DescribeLogDirsResponseData response = response(part);
        response.unknownTaggedFields().add(new RawTaggedField(BATCHES_TAG, batches));
        return response;
    }

    private static DescribeLogDirsResponseData response(int tag, String text) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        new TaggedFields(response.unknownTaggedFields()).add(tag, text);
        return response;
    }

    public static DescribeLogDirsResponseData refusal(String reason) {
        return response(REFUSAL_TAG, reason);
    }

    /** @throws IOException with the reason when the response has no answer */
    public static <T> Answer<T> answerIn(DescribeLogDirsResponseData response, Class<T> type) throws IOException {
        if (response.errorCode() != Errors.NONE.code()) {
            throw new IOException(Errors.forCode(response.errorCode()).message());
        }
        TaggedFields fields = new TaggedFields(response.unknownTaggedFields());
        String json = fields.text(TAG)
                .orElseThrow(() -> new IOException(
                        fields.text(REFUSAL_TAG).orElse("its release does not support set-aside logs")));
        return new Answer<>(
                ReportJson.read(json, type),
                ByteBuffer.wrap(fields.find(BATCHES_TAG).orElse(new byte[0])));
    }
}
