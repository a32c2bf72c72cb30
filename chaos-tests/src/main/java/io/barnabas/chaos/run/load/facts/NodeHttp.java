package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.Login;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** An HTTP client that sends each request to the next node, and logs in if the cluster is secure. */
final class NodeHttp implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** Includes a TLS handshake and the check of the password. */
    private static final Duration SECURE_TIMEOUT = Duration.ofSeconds(12);

    private final ChaosCluster cluster;
    private final int port;
    private final Optional<Login> login;
    private final Duration timeout;
    private final HttpClient http;
    private int requests;

    NodeHttp(ChaosCluster cluster, int port, String user) {
        this.cluster = cluster;
        this.port = port;
        this.login = cluster.endpoint(user).login();
        this.timeout = login.isPresent() ? SECURE_TIMEOUT : TIMEOUT;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
        login.map(Login::sslContext).ifPresent(builder::sslContext);
        this.http = builder.build();
    }

    HttpRequest.Builder request(String path) {
        List<Integer> nodes = List.copyOf(cluster.members());
        String host = cluster.listener(nodes.get(requests++ % nodes.size()), 0).getHostString();
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create((login.isPresent() ? "https://" : "http://") + host + ":" + port + "/" + path));
        login.ifPresent(present -> request.header("Authorization", present.authorization()));
        return request;
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Passes on the lines of a response as they arrive. The result is done when the response has ended or failed. */
    Future<?> stream(String path, Consumer<String> lines) {
        return http.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(response -> response.body().forEach(lines), Thread::startVirtualThread);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
