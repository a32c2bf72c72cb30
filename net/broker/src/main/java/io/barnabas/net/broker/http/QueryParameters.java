package io.barnabas.net.broker.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.common.text.Spelling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The query parameters that the routes of the API accept, according to its OpenAPI document. A misspelled filter that was ignored would
 * select every record.
 */
final class QueryParameters {

    private static final String API = "/api/";

    /** The routes that select or write records. Others ignore unknown parameters, which released clients may send. */
    private static final Set<String> STRICT = Set.of("/api/v1/records", "/api/v1/find", "/api/v1/dead-letters");

    /** Libraries add it to bypass caches. */
    private static final String CACHE_BUSTER = "_";

    /** @param prefix the path up to its first variable */
    private record Route(String method, String prefix) {}

    /** For each route, whether a parameter may be repeated. */
    private final Map<Route, Map<String, Boolean>> routes = new HashMap<>();

    QueryParameters(URL openApi) {
        for (Map.Entry<String, JsonNode> path : read(openApi).path("paths").properties()) {
            if (path.getKey().startsWith(API)) {
                String prefix = path.getKey().replaceFirst("\\{.*", "");
                for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                    routes.put(
                            new Route(operation.getKey().toUpperCase(Locale.ROOT), prefix),
                            parameters(operation.getValue()));
                }
            }
        }
    }

    private static JsonNode read(URL openApi) {
        try (InputStream document = openApi.openStream()) {
            return new ObjectMapper().readTree(document);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Boolean> parameters(JsonNode operation) {
        Map<String, Boolean> repeatable = new TreeMap<>(Map.of(OtherNodes.NODE, false));
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asText().equals("query")) {
                repeatable.put(
                        parameter.path("name").asText(),
                        parameter.at("/schema/type").asText().equals("array")
                                || parameter.path("x-repeatable").asBoolean());
            }
        }
        return repeatable;
    }

    /** Refuses a request with an unknown parameter, or with several values for a parameter that takes one. */
    void check(PageRequest request) throws RefusedException {
        for (Map.Entry<Route, Map<String, Boolean>> route : routes.entrySet()) {
            if (route.getKey().method().equals(request.method().name())
                    && request.path().startsWith(route.getKey().prefix())) {
                check(request, route.getValue());
            }
        }
    }

    private static void check(PageRequest request, Map<String, Boolean> repeatable) throws RefusedException {
        for (String name : request.query().keySet()) {
            if (STRICT.contains(request.path()) && !repeatable.containsKey(name) && !name.equals(CACHE_BUSTER)) {
                throw new RefusedException(
                        400,
                        "'" + name + "' is not a parameter of " + request.method() + " " + request.path()
                                + Spelling.suggestion(
                                        name,
                                        repeatable.keySet(),
                                        "; expected " + String.join(", ", repeatable.keySet())
                                                + " (within a value, write & as %26 and ; as %3B)"));
            }
            if (!repeatable.getOrDefault(name, true)) {
                // This refuses different values, of which only the first would be forwarded to another node.
                request.query(name);
            }
        }
    }
}
