package io.barnabas.net.feature.copy.link.message;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The place of requests about links in the Kafka protocol: as JSON in the tagged field 10001, beside those for the balancer. A
 * question travels in a ListPartitionReassignments request and an order in an AlterPartitionReassignments request, and so they
 * need the permission to describe or to alter the cluster. A node of an earlier release answers without the field.
 */
public final class LinkMessages {

    public static final short VERSION = 0;

    private static final int TAG = 10_001;
    private static final ObjectMapper JSON = ReportJson.mapper();

    static {
        JSON.configOverride(List.class).setSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
        JSON.configOverride(Map.class).setSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
    }

    private LinkMessages() {}

    public static ApiMessage request(LinkRequest request) {
        return with(
                request.action().isOrder()
                        ? new AlterPartitionReassignmentsRequestData()
                        : new ListPartitionReassignmentsRequestData().setTopics(List.of()),
                request);
    }

    /** Adds an answer to an empty response. */
    public static <T extends ApiMessage> T response(T response, LinkAnswer answer) {
        return with(response, answer);
    }

    private static <T extends ApiMessage> T with(T message, Object content) {
        new TaggedFields(message.unknownTaggedFields()).add(TAG, ReportJson.write(content));
        return message;
    }

    public static boolean isIn(ApiMessage message) {
        return message.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }

    /** @throws LinkException when the message has no valid request, or is of a kind that lacks the permission for it */
    public static LinkRequest requestIn(ApiMessage message) {
        LinkRequest request = read(message, LinkRequest.class).orElseThrow(LinkMessages::unreadable);
        if (request.action() == null || request.name() == null) {
            throw unreadable();
        }
        if (request.action().isOrder() && !(message instanceof AlterPartitionReassignmentsRequestData)) {
            throw LinkException.refused("a link command must be sent in an AlterPartitionReassignments request");
        }
        return request;
    }

    /** Reads the answer in a response; empty when the node is of an earlier release, or has refused the request itself. */
    public static Optional<LinkAnswer> answerIn(ApiMessage response) {
        return read(response, LinkAnswer.class);
    }

    private static <T> Optional<T> read(ApiMessage message, Class<T> type) {
        return new TaggedFields(message.unknownTaggedFields()).text(TAG).map(text -> {
            try {
                return JSON.readValue(text, type);
            } catch (JsonProcessingException _) {
                throw unreadable();
            }
        });
    }

    static JsonNode tree(Object value) {
        return JSON.valueToTree(value);
    }

    static <T> T value(@Nullable JsonNode tree, Class<T> type) {
        if (tree == null || tree.isNull()) {
            throw unreadable();
        }
        try {
            return JSON.treeToValue(tree, type);
        } catch (JsonProcessingException | IllegalArgumentException _) {
            throw unreadable();
        }
    }

    /** Gives no details, since those of the parser quote the message, which may have a password. */
    private static LinkException unreadable() {
        return LinkException.refused(
                "cannot parse a link message; check that the CLI and all nodes run the same release");
    }
}
