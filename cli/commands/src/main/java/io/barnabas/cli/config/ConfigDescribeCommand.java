package io.barnabas.cli.config;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows settings and where each comes from. */
@Command(
        name = "describe",
        description = "Show settings and the source of each value.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas config describe topic:orders", "  barnabas config describe node:1 --all"
        })
final class ConfigDescribeCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TARGET", converter = ConfigTarget.Converter.class, description = ConfigTarget.FORMS)
    private ConfigTarget target;

    @Option(names = "--all", description = "Also show settings that have their default value.")
    private boolean all;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            target.requireRunningNode(cluster, admin);
            Config config = cluster.config(admin, target.resource());
            List<Map<String, Object>> rows = new ArrayList<>();
            config.entries().stream()
                    .filter(entry -> all || entry.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                    .sorted(Comparator.comparing(ConfigEntry::name))
                    .forEach(entry -> rows.add(row(entry)));
            if (rows.isEmpty() && output.format() == Output.Format.TABLE) {
                spec.commandLine().getOut().println("all settings have their default values; use --all to show them");
            } else {
                output.rows(spec.commandLine().getOut(), rows);
            }
        }
    }

    private static Map<String, Object> row(ConfigEntry entry) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("key", entry.name());
        row.put("value", entry.value());
        row.put("source", source(entry.source()));
        return row;
    }

    private static String source(ConfigEntry.ConfigSource source) {
        return switch (source) {
            case DYNAMIC_TOPIC_CONFIG -> "topic";
            case DYNAMIC_BROKER_CONFIG -> "node";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "nodes";
            case DYNAMIC_BROKER_LOGGER_CONFIG -> "loggers";
            case DYNAMIC_CLIENT_METRICS_CONFIG -> "client-metrics";
            case STATIC_BROKER_CONFIG -> "node.properties";
            case DEFAULT_CONFIG -> "default";
            default -> source.name().toLowerCase(Locale.ROOT);
        };
    }
}
