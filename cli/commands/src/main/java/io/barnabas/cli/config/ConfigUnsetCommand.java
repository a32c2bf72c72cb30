package io.barnabas.cli.config;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Confirmation;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Returns settings to their defaults. */
@Command(
        name = "unset",
        description = "Reset settings to their defaults, changing either all the given settings or none.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas config unset topic:orders retention.ms"})
final class ConfigUnsetCommand implements Runnable {

    @Mixin
    private ClusterClient cluster;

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

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY", description = "The names of the settings to reset.")
    private List<String> keys;

    @Override
    public void run() {
        report.run(confirmation, this::unset);
    }

    private void unset() {
        try (Admin admin = cluster.admin()) {
            ConfigChange change = new ConfigChange(Map.of(), keys);
            if (!change.confirm(confirmation, cluster, admin, target)) {
                return;
            }
            change.apply(cluster, admin, target);
            keys.forEach(key ->
                    report.messages().println(target + ": " + ConfigChange.afterUnset(cluster, admin, target, key)));
        }
    }
}
