package io.barnabas.cli.apply.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.barnabas.net.schema.cache.ParserCache;
import io.barnabas.net.schema.rules.RegistryApi;
import io.barnabas.net.schema.rules.RegistryException;
import io.barnabas.net.schema.rules.RegistryImage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of a registry in memory, which answers by the rules of the real one. A registry checks one request at a time; on the
 * copy, a whole series is tried in which each request depends on those before.
 */
final class RegistryCopy {

    private final RegistryApi api = new RegistryApi(new ParserCache(), () -> "");
    private RegistryImage image = RegistryImage.EMPTY;

    /** @param hasChanged whether the request has changed the registry */
    record Answer(JsonNode body, boolean hasChanged) {}

    RegistryCopy(RegistryState state) {
        for (JsonNode version : state.versions()) {
            load(key("SCHEMA", version.path("subject").asText()).set("version", version.path("version")), version);
        }
        for (String scope : state.configs().keySet()) {
            load(key("CONFIG", scope), state.ownConfig(scope).put("subject", scope));
        }
        state.modes()
                .forEach((scope, mode) -> load(
                        key("MODE", scope),
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("subject", scope)
                                .put("mode", mode)));
    }

    private static ObjectNode key(String type, String subject) {
        return JsonNodeFactory.instance.objectNode().put("keytype", type).put("subject", subject);
    }

    /** Adds a record in the form that it has in the topic {@code _schemas}. */
    private void load(JsonNode key, JsonNode value) {
        try {
            image = image.apply(key.toString().getBytes(UTF_8), value.toString().getBytes(UTF_8), 0);
        } catch (IOException e) {
            throw new IllegalStateException("the registry's answers contradict each other: " + e.getMessage(), e);
        }
    }

    /** @throws RegistryException when the request is refused */
    Answer send(Action.Request request) {
        RegistryApi.Response response = api.answer(
                image,
                new RegistryApi.Request(
                        request.method(),
                        request.path(),
                        request.force() ? Map.of("force", List.of("true")) : Map.of(),
                        ByteString.copyFromUtf8(request.body().toString()),
                        (action, topic, audited) -> true),
                0);
        image = response.after();
        return new Answer(
                SettingValues.parseJson(response.body()), !response.changes().isEmpty());
    }

    /** Returns what is at a path; empty when there is nothing. */
    Optional<JsonNode> find(List<String> path) {
        try {
            return Optional.of(send(new Action.Request("GET", path)).body());
        } catch (RegistryException e) {
            return Optional.empty();
        }
    }
}
