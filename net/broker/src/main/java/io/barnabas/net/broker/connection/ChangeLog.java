package io.barnabas.net.broker.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.tasks.Callbacks;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs which client changed what in the cluster, one line for each request, without secrets. */
public final class ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.barnabas.audit.changes");

    /** Replaces secrets. Clients can send any setting name, also one that the node refuses. */
    static final String SECRET = "(secret)";

    private static final List<String> PROOFS = List.of("salt", "saltedPassword", "hmac");

    private ChangeLog() {}

    /**
     * Logs a request once it is answered, if it changes the cluster, and adds its changes to the history.
     *
     * @return the answer; cancelling it, as when the client leaves, does not keep a change from being logged
     */
    static CompletionStage<ApiMessage> follow(
            ApiHandler<ApiMessage, ApiMessage> handler,
            RequestContext context,
            ApiMessage request,
            CompletionStage<ApiMessage> answer,
            EventLog history,
            OffsetResets resets) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        boolean mayBeReset = resets.mayBeReset(request);
        boolean mayBeChange = switch (Audited.of(key)) {
            case ALWAYS -> true;
            case RESETS -> mayBeReset;
            case NEW_TOPICS, NEVER -> false;
        };
        if (!mayBeChange || PeerRequests.isFromPeer(context) || handler.logsChangeItself(request)) {
            return answer;
        }
        Callbacks.watch(answer.thenAccept(done -> {
            if (!(request instanceof OffsetCommitRequestData commit)
                    || resets.isReset(commit, (OffsetCommitResponseData) done)) {
                tell(context, key, request, done);
            }
        }));
        Callbacks.watch(answer.thenAccept(done -> ChangeEvents.of(request, done, context.cause())
                .forEach(event -> history.record(event.by(context.login().principal())))));
        return answer.toCompletableFuture().copy();
    }

    private static void tell(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {
        if (!LOG.isInfoEnabled()) {
            return;
        }
        Set<String> refusals = new TreeSet<>();
        MessageJson.write(answer, context.apiVersion())
                .findValues("errorCode")
                .forEach(code ->
                        refusals.add(Errors.forCode((short) code.asInt()).name()));
        refusals.remove(Errors.NONE.name());
        JsonNode shown = withoutSecrets(MessageJson.write(request, context.apiVersion()));
        Map<String, String> names = topicNames(answer);
        for (JsonNode topic : shown.findParents("topicId")) {
            if (names.get(topic.path("topicId").asText()) instanceof String name) {
                ((ObjectNode) topic).put("name", name);
            }
        }
        write(context, key + " " + shown + (refusals.isEmpty() ? "" : ", rejected: " + String.join(", ", refusals)));
    }

    /** Returns the names of topics by their ids, which mean nothing to a reader once the topics are deleted. */
    private static Map<String, String> topicNames(ApiMessage answer) {
        Map<String, String> names = new HashMap<>();
        switch (answer) {
            case DeleteTopicsResponseData done ->
                done.responses().forEach(topic -> names.put(topic.topicId().toString(), topic.name()));
            case OffsetCommitResponseData done ->
                done.topics().forEach(topic -> names.put(topic.topicId().toString(), topic.name()));
            default -> {}
        }
        names.remove(Uuid.ZERO_UUID.toString());
        return names;
    }

    /** Logs a topic that was created because a client's request needed it. */
    public static void createdOnDemand(RequestContext context, ApiKeys api, String topic) {
        if (!PeerRequests.isFromPeer(context)) {
            write(context, api + " created topic " + topic);
        }
    }

    /** Logs a change, which must be described in one line and without secrets. */
    public static void write(RequestContext context, String change) {
        LOG.info(
                "{} from {}: {}",
                context.login().principal(),
                context.remote().getAddress().getHostAddress(),
                change);
    }

    /** Replaces salted passwords, the HMACs of tokens, and the values of settings whose names say that they are secret. */
    static JsonNode withoutSecrets(JsonNode message) {
        if (message instanceof ObjectNode object) {
            PROOFS.stream().filter(object::has).forEach(name -> object.put(name, SECRET));
            String name = object.path("name").asText().toLowerCase(Locale.ROOT);
            if (object.has("value") && PropertiesText.isSecret(name)) {
                object.put("value", SECRET);
            }
        }
        message.forEach(ChangeLog::withoutSecrets);
        return message;
    }
}
