package io.barnabas.net.feature.find;

import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.feature.find.rules.FindRequest;
import io.barnabas.net.feature.find.rules.Findings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The place of searches in the Kafka protocol: as JSON in the tagged field 10002 (KIP-482) of a DescribeProducers request
 * without topics, and of its response. A node of an earlier release answers without the field.
 */
public final class FindMessages {

    public static final short VERSION = 0;

    private static final int TAG = 10_002;

    /** The most encodings of a key that leaders of all releases accept. */
    static final int MAX_KEYS = 1_000;

    private FindMessages() {}

    /**
     * A search on its way to a node.
     *
     * @param leaderPart null when the node is to ask the leaders
     */
    record Question(FindRequest request, @Nullable LeaderPart leaderPart) {}

    /**
     * The addition to a request with which a node searches only the partitions that it leads.
     *
     * @param keys the encodings of the key
     * @param clientId the client whose quota applies
     * @param topicId the id of the topic, whose name may have been reused; null from an earlier release
     */
    record LeaderPart(
            List<byte[]> keys,
            @Nullable String clientId,
            @Nullable UUID topicId) {
        LeaderPart {
            keys = List.copyOf(keys);
            if (keys.size() > MAX_KEYS) {
                throw new IllegalArgumentException("the key has more than " + MAX_KEYS + " encodings");
            }
        }
    }

    /**
     * The findings of a search, or the reason why it was refused.
     *
     * @param status the HTTP status that fits
     */
    public record Answer(@Nullable Findings findings, int status, String error) {
        static Answer of(Findings findings) {
            return new Answer(findings, 200, "");
        }

        static Answer refused(int status, String error) {
            return new Answer(null, status, error);
        }
    }

    public static ApiMessage request(FindRequest request) {
        return request(new Question(request, null));
    }

    static ApiMessage request(Question question) {
        return with(new DescribeProducersRequestData(), question);
    }

    static DescribeProducersResponseData response(Answer answer) {
        return with(new DescribeProducersResponseData(), answer);
    }

    private static <T extends ApiMessage> T with(T message, Object content) {
        new TaggedFields(message.unknownTaggedFields()).add(TAG, ReportJson.write(content));
        return message;
    }

    static Optional<String> textIn(ApiMessage message) {
        return new TaggedFields(message.unknownTaggedFields()).text(TAG);
    }

    /** @throws IllegalArgumentException with the reason when the text is not a valid search */
    static Question parse(String json) {
        try {
            Question question = ReportJson.read(json, Question.class);
            if (question == null || question.request() == null) {
                throw new IllegalArgumentException("the search is empty");
            }
            return question;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    e instanceof ValueInstantiationException && e.getCause() instanceof IllegalArgumentException invalid
                            ? invalid.getMessage()
                            : "cannot parse the search; check that the CLI and the nodes run the same release",
                    e);
        }
    }

    /** Reads the answer in a response; empty when the node is of an earlier release. */
    public static Optional<Answer> answerIn(ApiMessage response) throws IOException {
        Optional<String> text = textIn(response);
        return text.isEmpty() ? Optional.empty() : Optional.of(ReportJson.read(text.get(), Answer.class));
    }
}
