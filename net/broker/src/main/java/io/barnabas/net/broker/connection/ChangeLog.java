package io.barnabas.net.broker.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.events.AuditQueue;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.tasks.Callbacks;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs which client changed what in the cluster, one line for each request, and adds it to the audit trail. Neither has secrets. */
public final class ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.barnabas.audit.changes");

    /** Replaces secrets. Clients can send any setting name, also one that the node refuses. */
    static final String SECRET = "(secret)";

    private static final List<String> PROOFS = List.of("salt", "saltedPassword", "hmac");

    /** A change that the quorum has not confirmed in time may still be committed. */
    private static final String UNKNOWN_OUTCOME = " was not confirmed, and may have taken effect: ";

    private ChangeLog() {}

    /**
     * Has a request handled. If it changes the cluster, logs it once it is answered, and adds its changes to the history.
     *
     * @param handling begins to handle the request, after the old values have been taken
     * @return the answer; cancelling it, as when the client leaves, does not keep a change from being logged
     */
    static CompletionStage<ApiMessage> follow(
            ApiHandler<ApiMessage, ApiMessage> handler,
            RequestContext context,
            ApiMessage request,
            Supplier<CompletionStage<ApiMessage>> handling,
            EventLog history,
            OffsetResets resets) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        boolean mayBeReset = resets.mayBeReset(request);
        boolean mayBeChange = switch (Audited.of(key)) {
            case ALWAYS -> true;
            case RESETS -> mayBeReset;
            case NEW_TOPICS, ABORTS, NEVER -> false;
        };
        if (!mayBeChange || PeerRequests.isFromPeer(context) || handler.logsChangeItself(request)) {
            return handling.get();
        }
        MetadataImage before = history.audit().image();
        // A store that cannot be read fails the request too.
        CompletionStage<OffsetChanges> offsets = handler.offsetsBefore(request)
                .exceptionally(_ -> List.of())
                .thenApply(stored -> new OffsetChanges(stored, before));
        CompletionStage<ApiMessage> answer = handling.get();
        Callbacks.watch(answer.thenAcceptBoth(offsets, (done, changes) -> {
            if (!(request instanceof OffsetCommitRequestData commit)
                    || resets.isReset(commit, (OffsetCommitResponseData) done)) {
                tell(
                        context,
                        key,
                        request,
                        done,
                        () -> changes.of(request, done).or(() -> ChangeEvents.withOldValues(request, done, before)),
                        history.audit());
            }
        }));
        Callbacks.watch(answer.thenAccept(done -> ChangeEvents.of(request, done, context.cause())
                .forEach(event -> history.record(event.by(context.login().principal())))));
        return answer.toCompletableFuture().copy();
    }

    /** @param lines gives the changes in words, if the request is of a kind that has such a description */
    private static void tell(
            RequestContext context,
            ApiKeys key,
            ApiMessage request,
            ApiMessage answer,
            Supplier<Optional<List<String>>> lines,
            AuditQueue trail) {
        Set<String> refusals = new TreeSet<>();
        JsonNode results = MessageJson.write(answer, context.apiVersion());
        results.findValues("errorCode")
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
        String rejected = refusals.isEmpty() ? "" : ", rejected: " + String.join(", ", refusals);
        log(context, key + " " + shown + rejected);
        if (shown.path("validateOnly").asBoolean() || !trail.isOpen()) {
            return;
        }
        // A long request is cut, and has to be found by its topics all the same.
        String subjects = names(Stream.of(shown));
        boolean hasEffect = refusals.isEmpty()
                || results.valueStream()
                        .flatMap(part -> part.findValues("errorCode").stream())
                        .anyMatch(code -> code.asInt() == 0);
        lines.get()
                .orElse(hasEffect ? List.of((key + " " + subjects).strip() + ": " + shown + rejected) : List.of())
                .forEach(change -> trail.changed(context.login().principal(), address(context), change));
        if (refusals.contains(Errors.REQUEST_TIMED_OUT.name())) {
            trail.changed(
                    context.login().principal(),
                    address(context),
                    (key + " " + subjects).strip() + UNKNOWN_OUTCOME + shown);
        } else if (!refusals.isEmpty()) {
            // An answer with a result for each name tells which of them were rejected.
            String named = names(results.valueStream()
                    .flatMap(part -> part.findParents("errorCode").stream())
                    .filter(result -> result.path("errorCode").asInt() != 0));
            String rejectedSubjects = named.isEmpty() ? subjects : named;
            trail.rejected(
                    context.login().principal(),
                    address(context),
                    key + rejected,
                    rejectedSubjects.isEmpty() ? "" : "for " + rejectedSubjects);
        }
    }

    private static String names(Stream<JsonNode> parts) {
        return parts.flatMap(part -> Stream.of("name", "topicName", "topicNames", "resourceName")
                        .flatMap(field -> part.findValues(field).stream()))
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .map(JsonNode::asText)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Adds a request to the trail that its API's permission has refused. The log has that as a denial. */
    static void denied(RequestContext context, ApiKeys key, Errors error, EventLog history) {
        if (Audited.of(key) == Audited.ALWAYS) {
            history.audit()
                    .rejected(context.login().principal(), address(context), key + ", rejected: " + error.name(), "");
        }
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
    public static void createdOnDemand(RequestContext context, ApiKeys api, String topic, EventLog history) {
        if (!PeerRequests.isFromPeer(context)) {
            changed(context.login().principal(), context.remote(), api + " created topic " + topic, history);
        }
    }

    /** Logs a change, which must be described in one line and without secrets. */
    public static void changed(String user, InetSocketAddress remote, String change, EventLog history) {
        log(user, remote, change);
        history.audit().changed(user, remote.getAddress().getHostAddress(), change);
    }

    /** Logs an order that has failed. */
    public static void rejected(
            RequestContext context, String order, String description, AdminException failure, EventLog history) {
        log(context, description + ", rejected");
        if (failure.isRetriable()) {
            history.audit()
                    .changed(context.login().principal(), address(context), order + UNKNOWN_OUTCOME + description);
            return;
        }
        history.audit()
                .rejected(
                        context.login().principal(),
                        address(context),
                        order + ", rejected",
                        description.equals(order) ? "" : "for " + description);
    }

    /** Logs a request without adding it to the trail. */
    public static void log(RequestContext context, String line) {
        log(context.login().principal(), context.remote(), line);
    }

    private static void log(String user, InetSocketAddress remote, String line) {
        LOG.info("{} from {}: {}", user, remote.getAddress().getHostAddress(), line);
    }

    private static String address(RequestContext context) {
        return context.remote().getAddress().getHostAddress();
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
