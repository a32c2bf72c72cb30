package io.barnabas.net.broker.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.tasks.Callbacks;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs which client changed what in the cluster, one line for each request, without secrets. */
final class ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.barnabas.audit.changes");

    private static final Set<ApiKeys> CHANGES = EnumSet.of(
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.ALTER_REPLICA_LOG_DIRS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.DELETE_GROUPS,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
            ApiKeys.DELETE_SHARE_GROUP_OFFSETS);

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
            EventLog history) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        if (!CHANGES.contains(key) || PeerRequests.isFromPeer(context) || handler.logsChangeItself(request)) {
            return answer;
        }
        Callbacks.watch(answer.thenAccept(done -> tell(context, key, request, done)));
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
        LOG.info(
                "{} from {}: {} {}{}",
                context.login().principal(),
                context.remote().getAddress().getHostAddress(),
                key,
                withoutSecrets(MessageJson.write(request, context.apiVersion())),
                refusals.isEmpty() ? "" : ", rejected: " + String.join(", ", refusals));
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
