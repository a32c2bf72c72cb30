package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command that lists subjects with their latest versions. */
@Command(
        name = "list",
        description = "List the subjects of all contexts, each with its latest version.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas schema list",
            "  barnabas schema list --prefix orders --deleted --output json"
        })
final class SchemaListCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "List only subjects that start with this prefix.")
    private String prefix = "";

    @Option(names = "--deleted", description = "Include soft-deleted subjects.")
    private boolean deleted;

    @Override
    public void run() {
        String path = "/schemas?latestOnly=true&subjectPrefix="
                + RegistryClient.encoded(prefix.startsWith(":.") ? prefix : ":*:" + prefix);
        Map<String, Map<String, Object>> rows = new TreeMap<>();
        try (RegistryClient client = registry.open(cluster)) {
            if (deleted) {
                client.get(path + "&deleted=true")
                        .forEach(schema -> rows.put(schema.path("subject").asText(), row(schema, true)));
            }
            client.get(path).forEach(schema -> rows.put(schema.path("subject").asText(), row(schema, false)));
        }
        output.rows(spec.commandLine().getOut(), List.copyOf(rows.values()));
    }

    private Map<String, Object> row(JsonNode schema, boolean isDeleted) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("subject", schema.path("subject").asText());
        row.put("version", schema.path("version").asInt());
        row.put("id", schema.path("id").asInt());
        row.put("type", RemoteSchemas.type(schema));
        if (deleted) {
            row.put("deleted", isDeleted);
        }
        return row;
    }
}
