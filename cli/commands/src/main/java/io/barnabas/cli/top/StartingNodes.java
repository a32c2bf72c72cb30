package io.barnabas.cli.top;

import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.HttpTls;
import io.barnabas.net.common.config.HostPort;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Asks nodes over HTTP what they wait for. A starting node opens its Kafka ports only when the quorum has a leader. */
final class StartingNodes {
    private static final int USUAL_KAFKA_PORT = 9092;
    private static final int USUAL_HTTP_PORT = 9090;
    private static final int TIMEOUT_S = 3;
    private static final int MAX_BYTES = 8_192;

    private StartingNodes() {}

    /** The response of one address, or why there is none. */
    record Answer(HostPort address, boolean isStarting, String text) {}

    /** Returns the default HTTP address of each server with the default Kafka port. Beside another port, it may be another cluster's. */
    static List<HostPort> usualAddresses(String bootstrap) {
        return Stream.of(bootstrap.split(","))
                .flatMap(server -> HostPort.parse(server).stream())
                .filter(server -> server.port() == USUAL_KAFKA_PORT)
                .map(server -> new HostPort(server.host(), USUAL_HTTP_PORT))
                .toList();
    }

    /** Asks all addresses at once, with the TLS settings of a Kafka client and without its password. */
    static List<Answer> ask(List<HostPort> addresses, Map<String, Object> settings) {
        if (addresses.isEmpty()) {
            return List.of();
        }
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        HttpTls.context(settings, "").ifPresent(builder::sslContext);
        String scheme = HttpTls.isUsed(settings) ? "https" : "http";
        HttpClient http = builder.build();
        try {
            List<CompletableFuture<Answer>> answers = addresses.stream()
                    .map(address -> ask(http, scheme, address))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } finally {
            http.shutdownNow();
        }
    }

    private static CompletableFuture<Answer> ask(HttpClient http, String scheme, HostPort address) {
        return CompletableFuture.completedFuture(scheme + "://" + address + "/health/ready")
                .thenCompose(url -> http.sendAsync(
                        HttpRequest.newBuilder(URI.create(url)).build(),
                        BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES)))
                .thenApply(response -> response.body().contains("the node is starting")
                        ? new Answer(
                                address,
                                true,
                                response.body().replaceAll("\\p{Cc}", " ").strip())
                        : new Answer(address, false, "not a starting node (HTTP status " + response.statusCode() + ")"))
                .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .exceptionally(e -> new Answer(address, false, "no response over " + scheme + ": " + Failures.line(e)));
    }
}
