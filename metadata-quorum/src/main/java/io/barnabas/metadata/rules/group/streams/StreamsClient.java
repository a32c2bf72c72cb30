package io.barnabas.metadata.rules.group.streams;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member's description of itself. In a heartbeat, fields that have not changed are absent.
 *
 * @param processId the application's instance; its stream threads are members that share one state directory
 * @param endpoint the instance's {@code application.server}, for interactive queries
 * @param tags its {@code client.tag.*}
 */
public record StreamsClient(
        @Tag(1) String clientId,
        @Tag(2) String host,
        @Tag(3) Optional<String> instanceId,
        @Tag(4) Optional<String> rack,
        @Tag(5) Optional<Integer> rebalanceTimeoutMs,
        @Tag(6) Optional<String> processId,
        @Tag(7) Optional<Endpoint> endpoint,
        @Tag(8) Optional<Map<String, String>> tags) {

    /** The greatest {@link #size}. */
    public static final int MAX_SIZE = 16_384;

    /** The address at which an instance answers interactive queries. */
    public record Endpoint(@Tag(1) String host, @Tag(2) int port) {}

    /** Returns the description after a later heartbeat. Only a join changes the instance id and the process. */
    public StreamsClient updated(StreamsClient later) {
        return new StreamsClient(
                later.clientId,
                later.host,
                instanceId,
                later.rack.or(this::rack),
                later.rebalanceTimeoutMs.or(this::rebalanceTimeoutMs),
                processId,
                later.endpoint.or(this::endpoint),
                later.tags.or(this::tags));
    }

    /** An estimate of the bytes that the description takes in a record. */
    public long size() {
        return clientId.length()
                + host.length()
                + Topology.size(tags.orElse(Map.of()))
                + Topology.size(Stream.of(instanceId, rack, processId, endpoint.map(Endpoint::host))
                        .flatMap(Optional::stream)
                        .toList());
    }
}
