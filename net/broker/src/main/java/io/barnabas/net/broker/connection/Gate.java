package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.net.broker.security.access.Access;
import java.util.function.Function;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Checks the permissions that a client needs before a request is handled at all. Permissions for single topics or groups in
 * the request are checked by its handler.
 *
 * @param <Q> the request message
 */
@FunctionalInterface
public interface Gate<Q> {

    /** Returns the error with which the whole request is refused, or {@link Errors#NONE}. */
    Errors refusal(Access access, Q request);

    /**
     * For requests that every client may send. Their handlers check the permissions for each resource that the request
     * names.
     */
    static <Q> Gate<Q> open() {
        return (access, request) -> Errors.NONE;
    }

    /** For requests about the cluster. */
    static <Q> Gate<Q> cluster(Operation operation) {
        return (access, request) -> access.allowsCluster(operation) ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
    }

    /**
     * For transaction markers: coordinators write them, and administrators who end a transaction that a coordinator left
     * open.
     */
    static <Q> Gate<Q> markers() {
        return (access, request) ->
                access.quietly().allowsCluster(Operation.ALTER) || access.allowsCluster(Operation.CLUSTER_ACTION)
                        ? Errors.NONE
                        : Errors.CLUSTER_AUTHORIZATION_FAILED;
    }

    /** For requests about one group. */
    static <Q> Gate<Q> group(Operation operation, Function<Q, String> name) {
        return (access, request) ->
                access.allowsGroup(operation, name.apply(request)) ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    /**
     * For reading a share group's state: by leaders that take partitions over, and by clients that may describe the group.
     */
    static Gate<ReadShareGroupStateRequestData> progress() {
        Gate<ReadShareGroupStateRequestData> looking =
                group(Operation.DESCRIBE, ReadShareGroupStateRequestData::groupId);
        Gate<ReadShareGroupStateRequestData> leading = cluster(Operation.CLUSTER_ACTION);
        return (access, request) -> {
            boolean onlyLooks = request.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition -> partition.leaderEpoch() == GroupRequest.NO_LEADER);
            return (onlyLooks ? looking : leading).refusal(access, request);
        };
    }

    /** For requests about one transactional id, or none. */
    static <Q> Gate<Q> transaction(Operation operation, Function<Q, String> id) {
        return (access, request) -> {
            String named = id.apply(request);
            return named == null || access.allowsTransaction(operation, named)
                    ? Errors.NONE
                    : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        };
    }

    /**
     * For InitProducerId: a producer without a transactional id needs permission to write to at least one topic, or for
     * idempotent writes on the cluster.
     */
    static Gate<InitProducerIdRequestData> producer() {
        Gate<InitProducerIdRequestData> transaction =
                transaction(Operation.WRITE, InitProducerIdRequestData::transactionalId);
        return (access, request) -> request.transactionalId() != null
                        || access.allowsAny(Operation.WRITE, ResourceKind.TOPIC)
                        || access.allowsCluster(Operation.IDEMPOTENT_WRITE)
                ? transaction.refusal(access, request)
                : Errors.CLUSTER_AUTHORIZATION_FAILED;
    }

    /** Combines two gates; this one is checked first. */
    default Gate<Q> and(Gate<Q> next) {
        return (access, request) -> {
            Errors refusal = refusal(access, request);
            return refusal == Errors.NONE ? next.refusal(access, request) : refusal;
        };
    }
}
