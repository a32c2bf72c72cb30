package io.barnabas.net.broker.connection;

import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.events.EventLog;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The table of the Kafka APIs and versions that a node serves. ApiVersions advertises it, and the request decoder refuses all
 * other requests, except for {@link ListOffsetsV0}.
 */
public final class ApiTable {

    private final Map<ApiKeys, Api<?, ?>> apis = new EnumMap<>(ApiKeys.class);
    private final RequestLatencies latencies;
    private final EventLog events;
    private final ClientRegistry clients;

    /** Creates a table whose listeners record their latencies, clients and changes in given places. */
    public ApiTable(List<Api<?, ?>> served, RequestLatencies latencies, ClientRegistry clients, EventLog events) {
        this.clients = clients;
        this.events = events;
        this.latencies = latencies;
        served.forEach(api -> apis.put(api.key(), api));
    }

    /** Returns the API of that key, if it is served. */
    public Optional<Api<?, ?>> find(short key) {
        return ApiKeys.hasId(key) ? Optional.ofNullable(apis.get(ApiKeys.forId(key))) : Optional.empty();
    }

    /** Returns the latencies of the requests that listeners have served with this table. */
    public RequestLatencies latencies() {
        return latencies;
    }

    ClientRegistry clients() {
        return clients;
    }

    EventLog events() {
        return events;
    }

    /** Returns all APIs served. */
    public Collection<Api<?, ?>> served() {
        return List.copyOf(apis.values());
    }
}
