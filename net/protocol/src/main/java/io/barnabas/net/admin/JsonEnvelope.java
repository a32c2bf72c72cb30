package io.barnabas.net.admin;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.admin.field.ReportJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request as JSON, and its answer as {@code {"result": ..., "error": null, "retriable": false}}. */
class JsonEnvelope<Q, A> implements Envelope<Q, A> {

    private static final ObjectMapper JSON = ReportJson.mapper();

    static {
        JSON.configOverride(List.class).setSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
        JSON.configOverride(Map.class).setSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
    }

    private final Class<Q> requestType;
    private final Class<A> answerType;

    JsonEnvelope(Class<Q> requestType, Class<A> answerType) {
        this.requestType = requestType;
        this.answerType = answerType;
    }

    /** The name of the field that has the answer. */
    String resultName() {
        return "result";
    }

    @Override
    public void writeRequest(Q request, Field to) {
        to.putJson(request);
    }

    @Override
    public Q readRequest(Field from) {
        return from.json(requestType).orElseThrow(Field::unreadable);
    }

    @Override
    public void writeAnswer(A answer, Field to) {
        to.putJson(JSON.createObjectNode()
                .putPOJO(resultName(), answer)
                .putNull("error")
                .put("retriable", false));
    }

    @Override
    public void writeRefusal(AdminException refusal, Field request, Field to) {
        to.putJson(JSON.createObjectNode()
                .putNull(resultName())
                .put("error", refusal.reason())
                .put("retriable", refusal.isRetriable()));
    }

    @Override
    public Optional<A> readAnswer(Field from) {
        return from.json(JsonNode.class).map(answer -> {
            if (answer.hasNonNull("error")) {
                String reason = answer.path("error").asText();
                throw answer.path("retriable").asBoolean()
                        ? AdminException.unavailable(reason)
                        : AdminException.refused(reason);
            }
            return value(answer.path(resultName()), answerType);
        });
    }

    /** Converts a part of a message. It must not be null, and neither may the elements of its lists and maps. */
    static <T> T value(JsonNode tree, Class<T> type) {
        if (tree.isNull() || tree.isMissingNode()) {
            throw Field.unreadable();
        }
        try {
            return JSON.treeToValue(tree, type);
        } catch (JsonProcessingException | IllegalArgumentException _) {
            throw Field.unreadable();
        }
    }
}
