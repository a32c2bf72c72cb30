package io.barnabas.chaos.run.load;

import java.util.Map;

/** The settings that the Kafka clients of a kind of run share. A client adds only those that its task needs. */
public record ClientProfile(
        Map<String, Object> ofAll, Map<String, Object> ofProducers, Map<String, Object> ofConsumers) {
    /** Kafka's defaults, which the checks of availability are about. */
    public static final ClientProfile DEFAULT = new ClientProfile(Map.of(), Map.of(), Map.of());

    /**
     * Each record is sent at once, and a consumer neither commits nor resets its position by itself. With Kafka's request
     * timeout of 30 s, a request to a frozen node would wait that long, and the cluster would appear to be down.
     */
    public static final ClientProfile SCENARIO = new ClientProfile(
            Map.of(),
            Map.of("request.timeout.ms", 5_000, "max.block.ms", 5_000, "linger.ms", 0),
            Map.of("request.timeout.ms", 5_000, "enable.auto.commit", false, "auto.offset.reset", "none"));

    /** The timeouts are shorter than a fault. */
    public static final ClientProfile PLAN = new ClientProfile(
            Map.of(
                    "request.timeout.ms", 4_000,
                    "socket.connection.setup.timeout.ms", 1_000,
                    "socket.connection.setup.timeout.max.ms", 2_000,
                    "metadata.max.age.ms", 3_000,
                    "retry.backoff.ms", 250,
                    "reconnect.backoff.ms", 250,
                    "enable.metrics.push", false),
            Map.of("max.block.ms", 10_000, "delivery.timeout.ms", 20_000, "transaction.timeout.ms", 10_000),
            Map.of("default.api.timeout.ms", 15_000));

    /** The clients start and find a restarted node quickly, since each round replaces them. */
    public static final ClientProfile STANDBY = new ClientProfile(
            Map.of(
                    "reconnect.backoff.max.ms",
                    200,
                    "retry.backoff.max.ms",
                    200,
                    "enable.metrics.push",
                    false,
                    "metric.reporters",
                    ""),
            Map.of(),
            Map.of("fetch.max.wait.ms", 100));
}
