package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command that registers a schema under a subject. */
@Command(
        name = "register",
        description = {
            "Register a schema under a subject, if it is compatible.",
            "If the subject already has the schema, the schema keeps its version number."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas schema register orders-value order.avsc",
            "  barnabas schema register orders-value order.proto --reference customer.proto=customer:2"
        })
final class SchemaRegisterCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Mixin
    private SchemaInput input;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (RegistryClient client = registry.open(cluster)) {
            ObjectNode request = input.request(client);
            String path = RegistryClient.subject(input.subject());
            JsonNode registered = client.post(path + "/versions" + input.query(), request);
            // Older registries answer with the id alone.
            int version = (registered.has("version") ? registered : client.post(path + input.query(), request))
                    .path("version")
                    .asInt();
            int id = registered.path("id").asInt();
            List<String> warnings = new MeaningWarnings(client, input.subject(), request).beforeVersion(version);
            if (output.format() == Output.Format.JSON) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("subject", input.subject());
                fields.put("version", version);
                fields.put("id", id);
                fields.put("type", RemoteSchemas.type(request));
                fields.put("warnings", warnings);
                output.one(out, fields);
            } else {
                out.println("Registered as version " + version + " of " + input.subject() + ": id " + id + ", "
                        + RemoteSchemas.type(request));
            }
            MeaningWarnings.print(warnings, spec.commandLine().getErr());
        }
    }
}
