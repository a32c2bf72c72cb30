package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.connection.MessageJson;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.Questions;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.security.AclBindings;
import io.barnabas.net.common.security.QuotaKey;
import io.barnabas.net.schema.format.value.Surrogates;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateAclsRequest;

/**
 * Serves the Kafka protocol as JSON: the requests of Kafka's clients, with the same messages and the same rights. The path
 * names the API, the body holds the request, and the query may name the node that answers.
 */
public final class KafkaPage implements Page {

    public static final String PATH = "/api/v1/kafka/";

    /** APIs that are not served here: records have a page of their own, and the request has been authenticated already. */
    private static final Set<ApiKeys> ELSEWHERE = EnumSet.of(
            ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private static final long LIST_TURN_TIMEOUT_S = 10;

    /** One list of groups is built at a time for each node. It can take tens of megabytes, and much processor time. */
    private final Map<Integer, Semaphore> listTurns = new ConcurrentHashMap<>();

    private final PeerAccess broker;
    private final AccessControl control;

    public KafkaPage(PeerAccess broker, AccessControl control) {
        this.broker = broker;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest httpRequest) throws RefusedException, IOException, InterruptedException {
        if (!httpRequest.method().equals(HttpMethod.POST)) {
            throw new RefusedException(
                    405, "POST a JSON object with the fields of the request, or {} for all defaults");
        }
        ApiKeys key = key(httpRequest.path().substring(PATH.length()));
        NodeInfo node = node(httpRequest);
        short version = (short)
                (httpRequest.query("version").isPresent()
                        ? httpRequest.number("version", 0, 0, Short.MAX_VALUE)
                        : newest(httpRequest, node, key));
        ApiMessage request;
        try {
            request = read(key, version, httpRequest);
        } catch (RefusedException | RuntimeException e) {
            throw new RefusedException(
                    400, "not a valid " + key + " request of version " + version + ": " + e.getMessage());
        }
        if (key != ApiKeys.LIST_GROUPS) {
            return ask(httpRequest, node, version, request);
        }
        Semaphore turn = listTurns.computeIfAbsent(node.id(), _ -> new Semaphore(1, true));
        if (!turn.tryAcquire(LIST_TURN_TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new RefusedException(503, "too many requests list the groups of node " + node.id() + "; try again");
        }
        try {
            return ask(httpRequest, node, version, request);
        } finally {
            turn.release();
        }
    }

    private Reply ask(PageRequest httpRequest, NodeInfo node, short version, ApiMessage request)
            throws RefusedException, InterruptedException {
        return Reply.json(MessageJson.write(new Questions(broker).ask(httpRequest, node, version, request), version)
                .toString());
    }

    /** Returns the newest version of an API that the node serves. */
    private short newest(PageRequest httpRequest, NodeInfo node, ApiKeys key)
            throws RefusedException, InterruptedException {
        var served = (ApiVersionsResponseData) new Questions(broker)
                .ask(httpRequest, node, ApiKeys.API_VERSIONS.oldestVersion(), new ApiVersionsRequestData());
        ApiVersionsResponseData.ApiVersion api = served.apiKeys().find(key.id);
        if (api == null) {
            throw new RefusedException(404, key + " is not served here");
        }
        return api.maxVersion();
    }

    private static ApiKeys key(String name) throws RefusedException {
        for (ApiKeys key : ApiKeys.brokerApis()) {
            if (key.name().equals(name) && !ELSEWHERE.contains(key)) {
                return key;
            }
        }
        throw new RefusedException(
                404, "there is no API '" + name + "' here; names are as in ApiKeys, such as METADATA");
    }

    private NodeInfo node(PageRequest httpRequest) throws RefusedException {
        int id = (int) httpRequest.number("node", broker.nodeId(), Integer.MIN_VALUE, Integer.MAX_VALUE);
        return broker.image().node(id).orElseThrow(() -> new RefusedException(404, "there is no node " + id));
    }

    /** Reads a request; fields that the body leaves out have their defaults. */
    private ApiMessage read(ApiKeys key, short version, PageRequest httpRequest) throws RefusedException {
        Class<? extends ApiMessage> type = key.messageType.newRequest().getClass();
        ObjectNode object = httpRequest.body().length == 0 ? JsonNodeFactory.instance.objectNode() : httpRequest.json();
        Surrogates.validationError(object.toString()).ifPresent(reason -> {
            throw new IllegalArgumentException(reason);
        });
        ApiMessage request = MessageJson.read(type, MessageJson.complete(type, object, version), version);
        // A user who may not add ACLs must not learn which topics exist.
        Predicate<String> isSchedule = topic -> control.isSchedule(topic)
                && httpRequest.access(control).quietly().allowsCluster(Operation.ALTER);
        ruleErrors(request, isSchedule, broker.settings().explicit().containsKey(AclBindings.GROUPS_CLAIM))
                .findFirst()
                .ifPresent(reason -> {
                    throw new IllegalArgumentException(reason);
                });
        return request;
    }

    /** Returns why ACLs or quotas that the request's handler would add can never match. */
    private static Stream<String> ruleErrors(ApiMessage request, Predicate<String> isSchedule, boolean hasGroups) {
        return switch (request) {
            case CreateAclsRequestData acls ->
                acls.creations().stream()
                        .map(CreateAclsRequest::aclBinding)
                        .filter(acl -> AclBindings.validationError(acl).isEmpty())
                        .flatMap(acl -> AclBindings.validationErrorAsNew(acl, isSchedule)
                                .or(() -> AclBindings.groupError(acl, () -> hasGroups))
                                .stream());
            case AlterClientQuotasRequestData quotas ->
                quotas.entries().stream()
                        .filter(entry -> entry.ops().stream().anyMatch(change -> !change.remove()))
                        .flatMap(entry -> entry.entity().stream())
                        .flatMap(part -> QuotaKey.validationErrorAsNew(part.entityType(), part.entityName()).stream());
            default -> Stream.empty();
        };
    }

    @Override
    public boolean choosesNode() {
        return true;
    }
}
