package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command that says whether a schema is compatible with a subject, and why not. */
@Command(
        name = "check",
        description = {
            "Check whether a schema is valid and compatible with a subject, without registering it.",
            "If the schema is invalid or incompatible, the command shows why, and the exit code is 1."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas schema check orders-value order.avsc",
            "  barnabas schema check orders-value order.avsc --version 1"
        })
final class SchemaCheckCommand extends ClientCommand implements Callable<Integer> {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Mixin
    private SchemaInput input;

    @Mixin
    private VersionOption version;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        String subject = input.subject();
        String versions = RegistryClient.subject(subject) + "/versions";
        Optional<VersionRef> only = version.of(subject);
        try (RegistryClient client = registry.open(cluster)) {
            String path = "/compatibility" + only.map(VersionRef::path).orElse(versions) + input.query();
            JsonNode request = input.request(client);
            JsonNode answer = client.post(path + "&verbose=true", request);
            UnknownSubject.note(client, subject, spec.commandLine().getErr());
            String mode = SubjectSetting.MODE.inForce(client, subject);
            if (!mode.equals("READWRITE")) {
                spec.commandLine()
                        .getErr()
                        .println(Controls.shown(subject + " does not accept new schemas while its mode is " + mode));
            }
            boolean isCompatible = answer.path("is_compatible").asBoolean();
            List<String> reasons =
                    answer.path("messages").valueStream().map(JsonNode::asText).toList();
            String level = SubjectSetting.COMPATIBILITY.inForce(client, subject);
            MeaningWarnings meanings = new MeaningWarnings(client, subject, request);
            List<String> warnings = isCompatible
                    ? only.map(one -> meanings.against(List.of(one), level))
                            .orElseGet(() -> meanings.beforeVersion(Integer.MAX_VALUE))
                    : List.of();
            if (output.format() == Output.Format.JSON) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("compatible", isCompatible);
                fields.put("compatibility", level);
                fields.put("reasons", reasons);
                fields.put("warnings", warnings);
                output.one(out, fields);
            } else if (isCompatible && client.find(versions).isEmpty()) {
                out.println("Valid; " + subject + " has no version to compare it with");
            } else if (isCompatible && level.equals("NONE")) {
                out.println("Valid; not compared, because the compatibility of " + subject + " is NONE");
            } else {
                if (!isCompatible) {
                    // Without verbose the registry refuses an invalid schema, instead of calling it incompatible.
                    client.post(path, request);
                }
                out.println((isCompatible ? "Compatible" : "Not compatible") + " with "
                        + only.map(VersionRef::toString).orElse(subject) + " (" + level + ")");
                reasons.forEach(reason -> out.println("  " + reason));
            }
            MeaningWarnings.print(warnings, spec.commandLine().getErr());
            return isCompatible ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        }
    }
}
