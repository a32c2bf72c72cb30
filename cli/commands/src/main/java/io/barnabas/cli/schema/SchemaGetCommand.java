package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.schema.format.SchemaChanges;
import io.barnabas.net.schema.format.SchemaId;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command that prints a schema. */
@Command(
        name = "get",
        description = "Print a schema by subject and version, or by id.",
        footer = {
            "",
            "Examples:",
            "  barnabas schema get orders-value",
            "  barnabas schema get orders-value --version 1 --output json",
            "  barnabas schema get --id 7"
        })
final class SchemaGetCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Mixin
    private VersionOption version;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            description = "The subject. With --id, the subject selects the context.")
    private String subject = "";

    @Option(names = "--id", paramLabel = "ID", description = "The schema id or GUID, as stored in records.")
    private Optional<String> id = Optional.empty();

    @Override
    public void run() {
        if (id.isPresent() ? version.of(subject).isPresent() : subject.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "give either SUBJECT, optionally with --version, or --id");
        }
        String path = id.map(text -> RemoteSchemas.path(parse(text), subject))
                .orElseGet(() -> version.of(subject)
                        .orElse(new VersionRef(subject, VersionRef.LATEST))
                        .pathWithDeleted());
        PrintWriter out = spec.commandLine().getOut();
        try (RegistryClient client = registry.open(cluster)) {
            JsonNode schema = client.get(path);
            if (output.format() == Output.Format.JSON) {
                Map<String, Object> fields = new LinkedHashMap<>();
                schema.forEachEntry(fields::put);
                output.one(out, fields);
            } else {
                out.println(SchemaChanges.indented(schema.path("schema").asText()));
            }
        }
    }

    private SchemaId parse(String text) {
        try {
            return text.matches("\\d+")
                    ? new SchemaId.Numeric(Integer.parseInt(text))
                    : new SchemaId.Guid(UUID.fromString(text));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--id takes an id or a GUID, not '" + text + "'", e);
        }
    }
}
