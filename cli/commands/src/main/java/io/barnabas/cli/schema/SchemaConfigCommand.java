package io.barnabas.cli.schema;

import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that shows and sets compatibility and mode. */
@Command(
        name = "config",
        description = "Show or set the compatibility level and the mode of a subject, a context or the whole registry.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas schema config",
            "  barnabas schema config orders-value --compatibility full-transitive",
            "  barnabas schema config orders-value --mode readonly"
        })
final class SchemaConfigCommand extends ClientCommand implements Runnable {
    private static final String DEFAULT = "DEFAULT";

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            description = "A subject, or a context as :.NAME: (default: the registry).")
    private String subject = "";

    @Option(
            names = "--compatibility",
            paramLabel = "LEVEL",
            description = "The compatibility level: backward, forward or full (each also with -transitive),"
                    + " none, or default to inherit the level.")
    private Optional<String> compatibility = Optional.empty();

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "The mode: readwrite, readonly, readonly-override, import, or default to inherit the mode.")
    private Optional<String> mode = Optional.empty();

    @Override
    public void run() {
        try (RegistryClient client = registry.open(cluster)) {
            UnknownSubject.note(client, subject, spec.commandLine().getErr());
            // A config cannot be changed while the mode is read-only.
            boolean locks = mode.map(SchemaConfigCommand::constant)
                    .filter(name -> name.startsWith("READONLY"))
                    .isPresent();
            mode.filter(name -> !locks).ifPresent(name -> set(client, SubjectSetting.MODE, name));
            compatibility.ifPresent(name -> set(client, SubjectSetting.COMPATIBILITY, name));
            mode.filter(name -> locks).ifPresent(name -> set(client, SubjectSetting.MODE, name));
            output.rows(
                    spec.commandLine().getOut(),
                    Stream.of(SubjectSetting.values())
                            .map(setting -> row(client, setting))
                            .toList());
        }
    }

    private static String constant(String typed) {
        return typed.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private void set(RegistryClient client, SubjectSetting setting, String typed) {
        String value = constant(typed);
        if (value.equals(DEFAULT)) {
            setting.unset(client, subject);
        } else {
            // Without force, IMPORT would remove soft-deleted versions for good.
            setting.set(client, subject, value, value.equals("IMPORT"));
        }
    }

    private Map<String, Object> row(RegistryClient client, SubjectSetting setting) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("setting", setting.name().toLowerCase(Locale.ROOT));
        row.put("value", setting.inForce(client, subject));
        row.put("inherited", setting.own(client, subject).isEmpty());
        return row;
    }
}
