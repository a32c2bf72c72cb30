package io.barnabas.cli.config;

import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The resource whose settings are shown or changed, in one of the {@link #FORMS}.
 *
 * @param resource the same in Kafka's terms
 */
public record ConfigTarget(ConfigResource resource) {

    static final String FORMS =
            "topic:NAME, group:ID, node:ID, nodes for the default of all nodes, loggers:ID for the log levels of a node, or client-metrics:NAME.";

    private static final String ALL_NODES = "nodes";
    private static final Map<ConfigResource.Type, String> PREFIXES = Map.of(
            ConfigResource.Type.TOPIC, "topic:",
            ConfigResource.Type.GROUP, "group:",
            ConfigResource.Type.BROKER, "node:",
            ConfigResource.Type.BROKER_LOGGER, "loggers:",
            ConfigResource.Type.CLIENT_METRICS, "client-metrics:");

    public static ConfigTarget parse(String text) {
        if (text.equals(ALL_NODES)) {
            return of(ConfigResource.Type.BROKER, "");
        }
        return PREFIXES.entrySet().stream()
                .filter(prefix -> text.startsWith(prefix.getValue()))
                .map(prefix ->
                        of(prefix.getKey(), text.substring(prefix.getValue().length())))
                .filter(ConfigTarget::hasName)
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + text
                        + "' is none of topic:NAME, group:ID, node:ID, nodes, loggers:ID and client-metrics:NAME"));
    }

    private boolean hasName() {
        return switch (resource.type()) {
            case BROKER, BROKER_LOGGER -> resource.name().matches("\\d{1,9}");
            default -> !resource.name().isEmpty();
        };
    }

    private static ConfigTarget of(ConfigResource.Type type, String name) {
        return new ConfigTarget(new ConfigResource(type, name));
    }

    @Override
    public String toString() {
        return resource.isDefault() ? ALL_NODES : PREFIXES.get(resource.type()) + resource.name();
    }

    /** Parses a target from a command line. */
    static final class Converter implements ITypeConverter<ConfigTarget> {
        @Override
        public ConfigTarget convert(String text) {
            return parse(text);
        }
    }
}
