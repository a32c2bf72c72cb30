package io.barnabas.chaos.offers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.node.AllFeatures;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.schema.cache.ParserCache;
import io.barnabas.net.schema.rules.RegistryApi;
import io.barnabas.seeds.Checkout;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterBuilder;
import io.barnabas.testkit.ClusterExtension;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The lists of the product's public interfaces, read from the classes that the tests run with. A line is an offered
 * feature, or a requirement if it contains {@link #NEEDS}.
 */
final class Offers {

    /** Separates a feature from its required argument. Alternatives are separated by "or". */
    static final String NEEDS = " needs ";

    private static final Pattern METRIC = Pattern.compile("\\b(?:kafka|barnabas)_[a-z0-9_]+");

    private final SortedSet<String> lines = new TreeSet<>();

    private Offers() {}

    /** Returns all lists by name. */
    static Map<String, SortedSet<String>> all(CommandLine commands) throws IOException, InvalidNodeConfigException {
        return Map.of(
                "commands", commands(commands),
                "settings", settings(),
                "http", http(),
                "kafka", kafka(),
                "java", java(),
                "metrics", metrics());
    }

    private static SortedSet<String> commands(CommandLine root) {
        Offers offers = new Offers();
        offers.command("barnabas", root);
        return offers.lines;
    }

    private void command(String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        lines.add(name);
        spec.options().stream()
                .filter(option -> !option.hidden() && !option.inherited())
                // Every command has these.
                .filter(option -> spec.parent() == null || !option.usageHelp() && !option.versionHelp())
                .forEach(option -> Stream.of(option.names()).forEach(known -> option(name + " " + known, option)));
        for (PositionalParamSpec word : spec.positionalParameters()) {
            argument(name + " " + word.paramLabel() + " as word " + word.index(), word);
        }
        spec.args().stream()
                .filter(argument -> argument.required() && argument.group() == null)
                .forEach(argument -> lines.add(name + NEEDS + nameOf(argument)));
        spec.argGroups().stream()
                .filter(group -> group.multiplicity().min() > 0)
                .forEach(group -> lines.add(name
                        + NEEDS
                        + Stream.concat(
                                        group.allOptionsNested().stream(),
                                        group.allPositionalParametersNested().stream())
                                .map(Offers::nameOf)
                                .sorted()
                                .collect(Collectors.joining(" or "))));
        command.getSubcommands().forEach((word, below) -> command(name + " " + word, below));
    }

    private void option(String name, OptionSpec option) {
        if (option.arity().max() == 0) {
            lines.add(name);
        } else if (option.arity().min() == 0) {
            lines.add(name + " with or without a value");
        } else {
            argument(name + " with a value", option);
        }
    }

    private void argument(String name, ArgSpec argument) {
        lines.add(name);
        if (argument.isMultiValue()) {
            lines.add(name + ", and more of them");
        }
        if (argument.defaultValue() != null) {
            lines.add(name + ", by default " + argument.defaultValue());
        }
        if (argument.type().isEnum()) {
            Stream.of(argument.type().getEnumConstants())
                    .map(value -> ((Enum<?>) value).name().toLowerCase(Locale.ROOT))
                    .forEach(value -> lines.add(name + ", as " + value));
        }
    }

    private static String nameOf(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static SortedSet<String> settings() {
        Offers offers = new Offers();
        offers.lines.add("node");
        offers.settings("node", NodeKeys.all());
        offers.settings("topic", TopicConfigs.all());
        offers.settings("group", GroupConfigs.all());
        return offers.lines;
    }

    private void settings(String owner, Map<String, Setting<?>> settings) {
        settings.forEach((name, setting) -> {
            lines.add(owner + " " + name + " is " + setting.type().kafkaType() + ", by default "
                    + setting.defaultValue().orElse("nothing"));
            if (setting.required()) {
                lines.add(owner + NEEDS + name);
            }
        });
    }

    private static SortedSet<String> http() throws IOException {
        Offers offers = new Offers();
        JsonNode description = new ObjectMapper().readTree(resource("feature/console/assets/openapi.json"));
        for (JsonNode reference : description.findParents("$ref")) {
            // The pointer follows a '#'.
            String pointer = ((ObjectNode) reference).remove("$ref").asText().substring(1);
            ((ObjectNode) reference).setAll((ObjectNode) description.at(pointer));
        }
        description
                .get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(method -> offers.route(method.getKey() + " " + path.getKey(), method.getValue())));
        new RegistryApi(new ParserCache(), () -> "")
                .routes()
                .forEach(route -> offers.lines.add("schema registry: " + route));
        return offers.lines;
    }

    private void route(String name, JsonNode route) {
        lines.add(name);
        for (JsonNode parameter : route.path("parameters")) {
            String known = parameter.get("name").asText();
            fields(name + " " + known + " in the " + parameter.get("in").asText(), parameter.get("schema"));
            if (parameter.get("required").asBoolean()) {
                lines.add(name + NEEDS + known);
            }
        }
        route.get("responses").properties().forEach(response -> {
            String answer = name + " answers " + response.getKey();
            lines.add(answer);
            response.getValue()
                    .path("content")
                    .properties()
                    .forEach(content -> fields(
                            answer + " " + content.getKey(), content.getValue().get("schema")));
        });
    }

    /** Adds a line for a value, and for each of its parts. */
    private void fields(String name, JsonNode schema) {
        for (JsonNode one : schema.path("oneOf")) {
            fields(name, one);
        }
        if (schema.has("type")) {
            lines.add(name + " is " + schema.get("type").asText());
        }
        if (schema.has("default")) {
            lines.add(name + ", by default " + schema.get("default").asText());
        }
        if (schema.has("items")) {
            fields(name + "[]", schema.get("items"));
        }
        schema.path("properties").properties().forEach(field -> fields(name + " " + field.getKey(), field.getValue()));
    }

    private static SortedSet<String> kafka() {
        Offers offers = new Offers();
        // Without a topic, the broker creates no file.
        try (FakeBroker broker = new FakeBroker(Checkout.file("chaos-tests/target"))) {
            for (Api<?, ?> api : AllFeatures.apis(broker).served()) {
                for (int version = api.minVersion(); version <= api.maxVersion(); version++) {
                    offers.lines.add(api.key() + " " + version);
                }
            }
        }
        return offers.lines;
    }

    /** Returns the public methods of the classes that the manual names. */
    private static SortedSet<String> java() {
        return Stream.of(BarnabasCluster.class, ClusterBuilder.class, ClusterExtension.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .map(method -> method.toGenericString().replace(" synchronized", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the metrics that the manual lists. A test of the metrics checks that this list is complete. */
    private static SortedSet<String> metrics() throws IOException {
        return METRIC.matcher(resource("feature/console/manual/docs/reference/metrics.md"))
                .results()
                .map(found -> found.group())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String resource(String name) throws IOException {
        try (InputStream file = NodeConfig.class.getResourceAsStream("/io/barnabas/net/" + name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
