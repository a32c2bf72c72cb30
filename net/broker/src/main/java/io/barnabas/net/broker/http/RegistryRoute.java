package io.barnabas.net.broker.http;

import io.barnabas.net.schema.rules.RegistryException;
import java.nio.charset.StandardCharsets;

/** The route of the schema registry. Its clients expect its own form of errors, also while the node has no pages yet. */
public final class RegistryRoute {

    public static final String PATH = "/schema-registry";
    public static final String TYPE = "application/vnd.schemaregistry.v1+json";

    private RegistryRoute() {}

    static Reply.Whole refusal(int status, String message) {
        return new Reply.Whole(
                status, TYPE, RegistryException.json(status, message).toString().getBytes(StandardCharsets.UTF_8));
    }
}
