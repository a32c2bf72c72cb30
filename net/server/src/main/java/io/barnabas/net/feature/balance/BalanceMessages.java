package io.barnabas.net.feature.balance;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.feature.balance.rules.BalanceRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The place of the balancer's requests and answers in the Kafka protocol: as JSON in the tagged field 10000 (KIP-482). A
 * question travels in a ListPartitionReassignments request and an order in an AlterPartitionReassignments request, both
 * without topics, and so they need the permissions of those. A node of an earlier release answers without the field.
 */
public final class BalanceMessages {

    public static final short VERSION = 0;

    /** The first feature level with the balancer. */
    public static final int FIRST_LEVEL = FeatureLevels.Feature.BALANCING.level();

    private static final int TAG = 10_000;
    private static final ObjectMapper REQUESTS = ReportJson.mapper();

    static {
        REQUESTS.configOverride(List.class).setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL));
    }

    private BalanceMessages() {}

    public static ApiMessage request(BalanceRequest request) {
        return with(
                request.action().isOrder()
                        ? new AlterPartitionReassignmentsRequestData()
                        : new ListPartitionReassignmentsRequestData().setTopics(List.of()),
                request);
    }

    static <T extends ApiMessage> T with(T message, Object content) {
        new TaggedFields(message.unknownTaggedFields()).add(TAG, ReportJson.write(content));
        return message;
    }

    static Optional<String> textIn(ApiMessage message) {
        return new TaggedFields(message.unknownTaggedFields()).text(TAG);
    }

    /** @throws IllegalArgumentException with the reason when the text is no request */
    public static BalanceRequest parse(String json) {
        try {
            BalanceRequest request = REQUESTS.readValue(json, BalanceRequest.class);
            if (request == null || request.action() == null) {
                throw new IllegalArgumentException("the balancer request specifies no action");
            }
            return request;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot parse the balancer request: " + e.getOriginalMessage(), e);
        }
    }

    /** Reads the answer in a response; empty when the node is of an earlier release, or has refused the request itself. */
    public static Optional<BalanceAnswer> answerIn(ApiMessage response) throws IOException {
        Optional<String> text = textIn(response);
        return text.isEmpty() ? Optional.empty() : Optional.of(ReportJson.read(text.get(), BalanceAnswer.class));
    }
}
