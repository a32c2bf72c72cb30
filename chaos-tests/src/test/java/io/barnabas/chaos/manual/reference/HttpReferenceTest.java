package io.barnabas.chaos.manual.reference;

import static io.barnabas.chaos.manual.reference.Markdown.code;
import static io.barnabas.chaos.manual.reference.Markdown.prose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.common.config.NodeKeys;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the routes of the HTTP API page from the OpenAPI description that nodes serve. */
class HttpReferenceTest {

    private record Route(String method, String path, JsonNode operation) {

        String title() {
            return method.toUpperCase(Locale.ROOT) + " " + path;
        }

        String summary() {
            return prose(operation.path("summary").asText()) + ".";
        }

        List<String> indexRow() {
            String anchor = title().toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^\\w-]", "");
            return List.of("[" + code(title()) + "](#" + anchor + ")", summary());
        }
    }

    @Test
    void theRoutesAreCurrent() throws IOException {
        List<Route> routes = routes();
        Generated.checkPart(
                "http-api.md",
                "routes",
                Markdown.table(List.of("Route", "Purpose"), routes.stream().map(Route::indexRow))
                        + routes.stream().map(HttpReferenceTest::section).collect(Collectors.joining()));
    }

    private static List<Route> routes() throws IOException {
        try (InputStream file =
                NodeKeys.class.getResourceAsStream("/io/barnabas/net/feature/console/assets/openapi.json")) {
            return new ObjectMapper()
                    .readTree(file)
                    .get("paths")
                    .propertyStream()
                    .flatMap(path -> path.getValue()
                            .propertyStream()
                            .map(method -> new Route(method.getKey(), path.getKey(), method.getValue())))
                    .sorted(Comparator.comparing(Route::path))
                    .toList();
        }
    }

    private static String section(Route route) {
        JsonNode operation = route.operation();
        JsonNode body = operation.path("requestBody");
        boolean isPublic =
                operation.has("security") && operation.get("security").isEmpty();
        return "### " + route.title() + "\n\n"
                + route.summary() + (isPublic ? " No authentication is required." : "") + "\n\n"
                + Markdown.table(
                        List.of("Parameter", "Type", "Description"),
                        operation.path("parameters").valueStream().map(HttpReferenceTest::parameter))
                + (body.has("description") ? "Request body: " + description(body) + "\n\n" : "")
                + Markdown.table(
                        List.of("Body field", "Type", "Description"),
                        fields(body.at("/content/application~1json/schema")))
                + Markdown.table(
                        List.of("Status", "Response"),
                        operation
                                .get("responses")
                                .propertyStream()
                                // The introduction of the page describes errors in general.
                                .filter(response -> !response.getKey().equals("default"))
                                .map(response -> List.of(response.getKey(), description(response.getValue()))));
    }

    private static List<String> parameter(JsonNode parameter) {
        return row(
                parameter.get("name").asText(),
                parameter.path("required").asBoolean(),
                parameter,
                parameter.get("schema"));
    }

    private static Stream<List<String>> fields(JsonNode object) {
        List<String> required =
                object.path("required").valueStream().map(JsonNode::asText).toList();
        return object.path("properties")
                .propertyStream()
                .map(field ->
                        row(field.getKey(), required.contains(field.getKey()), field.getValue(), field.getValue()));
    }

    private static List<String> row(String name, boolean required, JsonNode described, JsonNode schema) {
        JsonNode fields = (schema.has("items") ? schema.get("items") : schema).path("properties");
        String text = description(described)
                + listed("Fields", fields.propertyStream().map(field -> field.getKey()))
                + listed("Values", schema.path("enum").valueStream().map(JsonNode::asText))
                + listed("Default", Stream.ofNullable(schema.get("default")).map(JsonNode::asText));
        return List.of(code(name), schema.path("type").asText() + (required ? ", required" : ""), text.strip());
    }

    private static String listed(String label, Stream<String> items) {
        String list = Markdown.codes(items);
        return list.isEmpty() ? "" : " " + label + ": " + list + ".";
    }

    private static String description(JsonNode described) {
        return prose(described.path("description").asText());
    }
}
