package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.schema.rules.Subject;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command that shows a subject: its settings, its versions, and who may do what with it. */
@Command(
        name = "describe",
        description = "Show a subject's compatibility, mode, versions and references, and who may read and change it.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas schema describe orders-value"})
final class SchemaDescribeCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (RegistryClient client = registry.open(cluster)) {
            List<Map<String, Object>> versions = versions(client);
            String topic = Subject.parse(subject).topic();
            SubjectAccess access = SubjectAccess.of(cluster, client.clusterId(), topic);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("subject", subject);
            fields.put("compatibility", SubjectSetting.COMPATIBILITY.inForce(client, subject));
            fields.put("mode", SubjectSetting.MODE.inForce(client, subject));
            fields.put("topic", topic);
            fields.put("access", access.summary());
            if (output.format() == Output.Format.JSON) {
                fields.put("versions", versions);
                fields.put("users", access.users());
                output.one(out, fields);
                return;
            }
            output.one(out, fields);
            out.println();
            output.rows(out, versions);
            if (!access.users().isEmpty()) {
                out.println();
                output.rows(out, access.users());
            }
        }
    }

    private List<Map<String, Object>> versions(RegistryClient client) {
        String path = RegistryClient.subject(subject) + "/versions";
        Set<JsonNode> active = new HashSet<>();
        client.find(path).ifPresent(numbers -> numbers.forEach(active::add));
        List<Map<String, Object>> rows = new ArrayList<>();
        for (JsonNode number : client.get(path + "?deleted=true")) {
            VersionRef version = new VersionRef(subject, number.asText());
            JsonNode schema = client.get(version.pathWithDeleted());
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("version", number.asInt());
            row.put("id", schema.path("id").asInt());
            row.put("type", RemoteSchemas.type(schema));
            row.put(
                    "changed",
                    schema.has("ts")
                            ? Instant.ofEpochMilli(schema.get("ts").asLong()).toString()
                            : null);
            row.put("deleted", !active.contains(number));
            row.put(
                    "references",
                    schema.path("references")
                            .valueStream()
                            .map(one -> one.path("name").asText() + "=" + VersionRef.ofReference(one, subject))
                            .toList());
            row.put(
                    "referencedByIds",
                    client.find(version.path() + "/referencedby").stream()
                            .flatMap(JsonNode::valueStream)
                            .map(JsonNode::asInt)
                            .toList());
            rows.add(row);
        }
        return rows;
    }
}
