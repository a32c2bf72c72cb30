package io.barnabas.net.admin;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * One admin request, as a row of {@link AdminApis}. Nodes and commands convert between its values and Kafka messages only here.
 *
 * @param <Q> the request
 * @param <A> the answer
 */
public final class AdminApi<Q, A> {

    /** The permission that a request needs. */
    public enum Permission {
        DESCRIBE_CLUSTER,
        /** Such a request is written to the audit log. */
        ALTER_CLUSTER,
        /** The handler checks the permissions for the topics that the request concerns. */
        PER_TOPIC,
        /** Only nodes may send the request, and no user. */
        OTHER_NODE
    }

    /** The node that carries a request out. */
    public enum Routing {
        /** Every node gives the answer for the whole cluster. */
        ANY_NODE,
        /** A node answers for itself and for the partitions that it leads, so the sender chooses it. */
        CHOSEN_NODE,
        /** Other nodes forward the request to the leader of the metadata quorum. */
        QUORUM_LEADER
    }

    private final String name;
    private final Carrier carrier;
    private final Permission permission;
    private final Routing routing;
    private final Envelope<Q, A> envelope;

    AdminApi(String name, Carrier carrier, Permission permission, Routing routing, Envelope<Q, A> envelope) {
        this.name = name;
        this.carrier = carrier;
        this.permission = permission;
        this.routing = routing;
        this.envelope = envelope;
    }

    public Carrier carrier() {
        return carrier;
    }

    public Permission permission() {
        return permission;
    }

    public Routing routing() {
        return routing;
    }

    /** The name that distinguishes this request from others with the same carrier. */
    public String action() {
        return envelope.action();
    }

    private Field in(ApiMessage message) {
        return new Field(carrier.tag(), message);
    }

    // The sender's side

    /** Returns the Kafka request that carries a request. */
    public ApiMessage request(Q request) {
        ApiMessage message = carrier.newRequest();
        envelope.writeRequest(request, in(message));
        return message;
    }

    /** Returns the answer in a response, or throws an {@link AdminException} when it has none. */
    public A answerIn(ApiMessage response) {
        Errors error = Carrier.errorIn(response);
        if (error != Errors.NONE) {
            throw error == Errors.CLUSTER_AUTHORIZATION_FAILED
                    ? AdminException.denied("this user is not authorized to " + operation() + " the cluster")
                    : AdminException.refused(error.message());
        }
        return envelope.readAnswer(in(response))
                .orElseThrow(() -> new AdminException(
                        AdminException.UNSUPPORTED, "its release does not support " + carrier.feature()));
    }

    /**
     * Sends a request, and waits for the answer.
     *
     * @throws AdminException when the node does not carry it out
     */
    public A call(KafkaConnection connection, Q request) throws IOException {
        return answerIn(connection.call(carrier.key(), carrier.version(), request(request), ApiMessage.class));
    }

    /** Returns the operation on the cluster that the request needs, as a verb. */
    public String operation() {
        return permission == Permission.ALTER_CLUSTER ? "alter" : "describe";
    }

    /** Whether a request changes the cluster if it is carried out. */
    public boolean changes(Q request) {
        return permission == Permission.ALTER_CLUSTER && !envelope.isDryRun(request);
    }

    /** Whether a request that was carried out has changed the cluster. */
    public boolean changed(Q request, A answer) {
        return changes(request) && !envelope.wasDryRun(answer);
    }

    // The node's side

    /**
     * Returns the {@link #action} in a Kafka request that has this row's tag.
     *
     * @throws AdminException when the request cannot be parsed
     */
    public String actionIn(ApiMessage request) {
        return envelope.actionIn(in(request));
    }

    /** Returns the request in a carrier, or throws an {@link AdminException} when it is invalid. */
    public Q requestIn(ApiMessage request) {
        return envelope.readRequest(in(request));
    }

    /** Returns a new carrier with the same bytes in its field, so that forwarding keeps the values of later releases. */
    public ApiMessage forwarded(ApiMessage request) {
        ApiMessage message = carrier.newRequest();
        in(message).put(in(request).bytes().orElseThrow());
        return message;
    }

    /** Whether the answer is added to the carrier's ordinary response, and not to an empty one. */
    public boolean extendsResponse() {
        return envelope.extendsResponse();
    }

    public ApiMessage emptyResponse() {
        return carrier.key().messageType.newResponse();
    }

    /** Adds an answer to a response, and returns that. */
    public ApiMessage withAnswer(ApiMessage response, A answer) {
        envelope.writeAnswer(answer, in(response));
        return response;
    }

    /** Adds a refusal to a response, and returns that. Throws the refusal if the format has no place for it. */
    public ApiMessage withRefusal(ApiMessage response, AdminException refusal, ApiMessage request) {
        envelope.writeRefusal(refusal, in(request), in(response));
        return response;
    }

    /** Describes a request for the audit log, without secrets. */
    public String describe(Q request) {
        return (name + " " + envelope.arguments(request)).strip();
    }

    @Override
    public String toString() {
        return name;
    }
}
