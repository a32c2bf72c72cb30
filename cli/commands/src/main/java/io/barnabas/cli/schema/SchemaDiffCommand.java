package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RemoteSchemas;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.schema.format.SchemaChanges;
import io.barnabas.net.schema.format.SchemaException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command that shows what changed between two versions of a subject. */
@Command(
        name = "diff",
        description = "Show what changed between two versions, and whether each can read the records of the other.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas schema diff orders-value", "  barnabas schema diff orders-value 1 3"})
final class SchemaDiffCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Parameters(
            index = "1",
            paramLabel = "FROM",
            arity = "0..1",
            description = "The first version to compare (default: the version before the latest).")
    private Optional<String> from = Optional.empty();

    @Parameters(
            index = "2",
            paramLabel = "TO",
            arity = "0..1",
            description = "The second version to compare (default: the latest).")
    private String to = VersionRef.LATEST;

    @Override
    public void run() {
        try (RegistryClient client = registry.open(cluster)) {
            JsonNode before =
                    client.get(new VersionRef(subject, from.orElseGet(() -> previous(client))).pathWithDeleted());
            JsonNode after = client.get(new VersionRef(subject, to).pathWithDeleted());
            RemoteSchemas schemas = new RemoteSchemas(client);
            print(before, after, SchemaChanges.between(schemas.parse(before), schemas.parse(after)));
        } catch (SchemaException e) {
            throw new CommandFailedException("one of the versions is not a valid schema: " + e.getMessage(), e);
        }
    }

    private String previous(RegistryClient client) {
        JsonNode versions = client.get(RegistryClient.subject(subject) + "/versions");
        if (versions.size() < 2) {
            throw new CommandFailedException(
                    "subject '" + subject + "' has only one version; 'barnabas schema get' prints it");
        }
        return versions.get(versions.size() - 2).asText();
    }

    private void print(JsonNode before, JsonNode after, SchemaChanges changes) {
        PrintWriter out = spec.commandLine().getOut();
        int first = before.path("version").asInt();
        int second = after.path("version").asInt();
        if (output.format() == Output.Format.JSON) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("from", first);
            fields.put("to", second);
            fields.put("diff", changes.diff());
            fields.put("backward", changes.backward());
            fields.put("forward", changes.forward());
            fields.put("backwardWarnings", changes.backwardWarnings());
            fields.put("forwardWarnings", changes.forwardWarnings());
            output.one(out, fields);
            return;
        }
        out.println("--- " + new VersionRef(subject, String.valueOf(first)));
        out.println("+++ " + new VersionRef(subject, String.valueOf(second)));
        (changes.diff().isEmpty() ? List.of("The texts are the same.") : changes.diff()).forEach(out::println);
        for (String field : List.of("references", "metadata", "ruleSet")) {
            if (!before.path(field).equals(after.path(field))) {
                out.println("@@ " + field + " @@");
                out.println("-" + before.path(field));
                out.println("+" + after.path(field));
            }
        }
        out.println();
        print(out, second, first, changes.backward(), changes.backwardWarnings());
        print(out, first, second, changes.forward(), changes.forwardWarnings());
    }

    private static void print(PrintWriter out, int reader, int writer, List<String> reasons, List<String> warnings) {
        String ending = !reasons.isEmpty() ? ":" : warnings.isEmpty() ? "." : ", but some values change:";
        out.println("Version " + reader + (reasons.isEmpty() ? " can" : " cannot") + " read records of version "
                + writer + ending);
        reasons.forEach(reason -> out.println("  " + reason));
        warnings.forEach(warning -> out.println("  warning: " + warning));
    }
}
