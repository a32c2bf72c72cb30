package io.barnabas.chaos.run.load.facts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.cluster.ChaosCluster;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client of the schema registry for schemas that differ only in their names. Each request goes to the next node. */
public final class Registry implements AutoCloseable {

    public static final int PORT = 8081;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final NodeHttp http;

    public Registry(ChaosCluster cluster, String user) {
        this.http = new NodeHttp(cluster, PORT, user);
    }

    /** Returns the schema's id. */
    int register(String name) throws IOException, InterruptedException {
        String schema = JSON.writeValueAsString(Map.of("type", "record", "name", name, "fields", List.of()));
        HttpRequest.Builder request = http.request("subjects/" + name + "/versions")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(Map.of("schema", schema))));
        return send(request)
                .orElseThrow(() -> new IOException("the registry is not found"))
                .required("id")
                .asInt();
    }

    /** Returns the name of the schema with this id. */
    public Optional<String> find(int id) throws IOException, InterruptedException {
        Optional<JsonNode> answer = send(http.request("schemas/ids/" + id));
        return answer.isEmpty()
                ? Optional.empty()
                : Optional.of(JSON.readTree(answer.get().required("schema").asText())
                        .required("name")
                        .asText());
    }

    private Optional<JsonNode> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request);
        return switch (response.statusCode()) {
            case OK -> Optional.of(JSON.readTree(response.body()));
            case NOT_FOUND -> Optional.empty();
            default ->
                throw new IOException(response.uri() + " answers " + response.statusCode() + ": " + response.body());
        };
    }

    @Override
    public void close() {
        http.close();
    }
}
