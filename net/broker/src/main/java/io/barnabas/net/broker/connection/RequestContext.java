package io.barnabas.net.broker.connection;

import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.frame.HeldMemory;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import org.apache.kafka.common.network.ClientInformation;
import org.jspecify.annotations.Nullable;

/**
 * The connection, the client and the permissions that a request comes with.
 *
 * @param apiVersion the version of the request's message
 * @param correlationId the client's number for the request
 * @param clientId the client's name for itself, or null
 * @param software the client's library, as its ApiVersions request named it
 * @param first whether it is the connection's first request of its API
 * @param listener the listener that the client has connected to; Metadata answers with endpoints of the same listener
 * @param remote the client's address
 * @param login the client's authentication state
 * @param access the client's permissions
 * @param mutations the client's quota of partitions to create and delete
 * @param eventLoop the connection's event loop, for timers
 * @param departure tells requests that wait that the client leaves
 * @param memory the memory that the request holds; code that keeps its record batches after the response needs a reference
 *     of its own
 * @param client counts what the client does
 */
public record RequestContext(
        short apiVersion,
        int correlationId,
        @Nullable String clientId,
        ClientInformation software,
        boolean first,
        String listener,
        InetSocketAddress remote,
        Login login,
        Access access,
        MutationQuota mutations,
        EventLoop eventLoop,
        Departure departure,
        HeldMemory memory,
        ClientActivity client) {

    /** Returns the cause of the events that this request brings about. */
    public String cause() {
        return "a request from " + remote.getAddress().getHostAddress();
    }
}
