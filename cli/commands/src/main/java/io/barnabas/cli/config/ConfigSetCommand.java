package io.barnabas.cli.config;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.common.text.PropertiesText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes settings while everything runs. */
@Command(
        name = "set",
        description = {
            "Change settings of a topic, a group or nodes.",
            "Either all the given settings are changed or none. For nodes, you can change the topic"
                    + " defaults and some limits; other node settings are set in node.properties."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas config set topic:orders retention.ms=7d cleanup.policy=delete"})
final class ConfigSetCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(
            index = "0",
            paramLabel = "TARGET",
            converter = ConfigTarget.Converter.class,
            description = ConfigTarget.FORMS)
    private ConfigTarget target;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "KEY=VALUE",
            description = "The settings to change and their new values.")
    private Map<String, String> settings;

    @Override
    public void run() {
        report.run(confirmation, this::set);
    }

    private void set() {
        try (Admin admin = cluster.admin()) {
            Map<String, String> stored = TypedValue.all(settings);
            ConfigChange change = new ConfigChange(stored, List.of());
            change.warning(cluster, admin, target, Optional.empty())
                    .ifPresent(spec.commandLine().getErr()::println);
            if (!change.confirm(confirmation, cluster, admin, target)) {
                return;
            }
            change.apply(cluster, admin, target);
            stored.forEach((key, value) -> report.messages()
                    .println(target + ": " + key + "=" + (PropertiesText.isSecret(key) ? "(hidden)" : value)));
        }
    }
}
