package io.barnabas.net.broker.connection;

import io.barnabas.log.metrics.LatencyHistogram;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;

/** The latencies of the requests of all listeners, by API. Only the first request of an API takes a lock. */
public final class RequestLatencies {

    /** The APIs that dashboards and alerts query. Their series exist before the first request. */
    private static final List<ApiKeys> MONITORED =
            List.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN);

    private final Map<ApiKeys, Times> apis = new ConcurrentHashMap<>();

    /**
     * The latencies of one API.
     *
     * @param total from reading a request to writing its response
     * @param local the time for which the handler ran before it responded or began to wait
     */
    public record Times(LatencyHistogram total, LatencyHistogram local) {}

    public RequestLatencies() {
        MONITORED.forEach(this::of);
    }

    /** Returns the latencies of an API. */
    public Times of(ApiKeys api) {
        Times known = apis.get(api);
        return known != null
                ? known
                : apis.computeIfAbsent(api, _ -> new Times(new LatencyHistogram(), new LatencyHistogram()));
    }

    /** Returns the latencies of the monitored APIs, and of all others that clients have used. */
    public Map<ApiKeys, Times> all() {
        return Map.copyOf(apis);
    }
}
