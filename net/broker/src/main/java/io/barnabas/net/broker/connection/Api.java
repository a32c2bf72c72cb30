package io.barnabas.net.broker.connection;

import io.barnabas.net.broker.security.access.Access;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * One Kafka API that this node serves.
 *
 * @param key the API
 * @param minVersion the oldest version served
 * @param maxVersion the newest version served
 * @param gate the permissions that a client needs for any request of the API
 * @param handler answers the requests
 * @param longWork whether a request takes work that grows with the cluster, even if the request is short; such work is not
 *     done on the client's event loop
 */
public record Api<Q extends ApiMessage, A extends ApiMessage>(
        ApiKeys key,
        short minVersion,
        short maxVersion,
        Gate<Q> gate,
        ApiHandler<Q, A> handler,
        Predicate<Q> longWork) {

    public Api {
        if (minVersion > maxVersion || minVersion < key.oldestVersion() || maxVersion > key.latestVersion(true)) {
            throw new IllegalArgumentException(
                    key + " versions " + minVersion + " to " + maxVersion + " are not those of the protocol library");
        }
    }

    /** Returns an API whose requests are handled on the client's event loop. */
    public static <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> api(
            ApiKeys key, int minVersion, int maxVersion, Gate<Q> gate, ApiHandler<Q, A> handler) {
        return new Api<>(key, (short) minVersion, (short) maxVersion, gate, handler, _ -> false);
    }

    /** Returns an API for administrators, whose requests are few and may concern the whole cluster. */
    public static <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> longApi(
            ApiKeys key, int minVersion, int maxVersion, Gate<Q> gate, ApiHandler<Q, A> handler) {
        return new Api<>(key, (short) minVersion, (short) maxVersion, gate, handler, _ -> true);
    }

    @SuppressWarnings("unchecked") // the decoder makes the message that the key has
    boolean takesLong(ApiMessage request) {
        return longWork.test((Q) request);
    }

    @SuppressWarnings("unchecked") // the decoder makes the message that the key has
    Errors refusal(Access access, ApiMessage request) {
        return gate.refusal(access, (Q) request);
    }

    /** Whether a request of that version is served. */
    boolean serves(short version) {
        return version >= minVersion && version <= maxVersion;
    }
}
