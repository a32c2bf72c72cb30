package io.barnabas.cli.apply.rules;

import com.fasterxml.jackson.annotation.JsonValue;
import io.barnabas.cli.apply.rules.Configuration.Layout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** Writes a configuration as a file. Equal configurations give equal texts. */
public final class ConfigurationWriter {

    /** The first line, by which a file is known to need its last line. */
    static final String HEADER = "# Written by 'barnabas export'.";

    /** Texts that other programs would read as a number, a date, a boolean or null, by YAML 1.1 or 1.2. */
    private static final Pattern NOT_TEXT = Pattern.compile(
            "(?i)y|n|yes|no|on|off|true|false|null|~|<<|=|[-+]?\\.(inf|nan)|[-+]?0[xob][0-9a-f_]+|[-+.]?[0-9][-+0-9_.:e]*|");

    /** Values of settings that are the same text when they are read as a number or a boolean. */
    private static final Pattern PLAIN = Pattern.compile("true|false|-?(0|[1-9][0-9]*)(\\.[0-9]+)?");

    private static final DumpSettings LAYOUT = DumpSettings.builder()
            .setSchema(new FailsafeSchema())
            .setSplitLines(false)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .build();

    /** The value of a setting, which needs no quotes when it looks like a number. */
    private record Value(@JsonValue String text) {}

    private ConfigurationWriter() {}

    public static String yaml(Configuration configuration) {
        StringBuilder text = new StringBuilder(HEADER).append(" 'barnabas apply FILE' makes a cluster match it.\n");
        StreamDataWriter writer = new StreamDataWriter() {
            @Override
            public void write(String part) {
                text.append(part);
            }

            @Override
            public void write(String part, int offset, int length) {
                text.append(part, offset, offset + length);
            }
        };
        tree(configuration).forEach((key, section) -> {
            text.append('\n');
            new Dump(LAYOUT).dumpNode(node(Map.of(key, section)), writer);
        });
        return text.append("\n# The last line shows that the file is complete.\n...\n")
                .toString();
    }

    /** Returns the content of the file as maps and lists, which can also be written as JSON. */
    public static Map<String, Object> tree(Configuration configuration) {
        Map<String, Object> sections = new LinkedHashMap<>();
        configuration.sections().stream()
                .sorted()
                .forEach(section -> sections.put(section.toString(), section(configuration, section)));
        return sections;
    }

    private static Map<String, Object> section(Configuration configuration, Section section) {
        Map<String, Object> entries = new TreeMap<>();
        switch (section) {
            case NODES, REGISTRY -> entries.putAll(settings(configuration, Resource.whole(section)));
            case ACLS -> entries.putAll(AclEntries.write(configuration.acls()));
            case SPACES ->
                configuration.spaces().forEach((prefix, space) -> entries.put(prefix, SpaceEntries.write(space)));
            case TOPICS ->
                configuration.topics().forEach((name, layout) -> entries.put(name, topic(configuration, name, layout)));
            default ->
                configuration
                        .configured(section)
                        .forEach(resource -> entries.put(resource.name(), settings(configuration, resource)));
        }
        if (section == Section.SCHEMAS) {
            configuration.schemas().keySet().forEach(name -> entries.put(name, subject(configuration, name)));
        }
        return entries;
    }

    private static Map<String, Object> settings(Configuration configuration, Resource resource) {
        Map<String, Object> settings = new LinkedHashMap<>();
        configuration
                .settingsOf(resource)
                .forEach((key, value) ->
                        settings.put(key, new Value(SettingValues.shown(resource.section(), key, value))));
        return settings;
    }

    private static Map<String, Object> topic(Configuration configuration, String name, Layout layout) {
        Map<String, Object> fields = new LinkedHashMap<>();
        layout.partitions().ifPresent(count -> fields.put(TopicPlanner.PARTITIONS, count));
        layout.replicationFactor().ifPresent(factor -> fields.put(TopicPlanner.REPLICATION_FACTOR, factor));
        Map<String, Object> settings = settings(configuration, Resource.topic(name));
        if (!settings.isEmpty()) {
            fields.put(ConfigurationParser.SETTINGS, settings);
        }
        return fields;
    }

    private static Map<String, Object> subject(Configuration configuration, String name) {
        Map<Integer, Object> versions = new TreeMap<>();
        configuration.versionsOf(name).forEach((number, version) -> versions.put(number, version(version)));
        Map<String, Object> fields = settings(configuration, Resource.subject(name));
        fields.put(ConfigurationParser.VERSIONS, versions);
        return fields;
    }

    private static Map<String, Object> version(SchemaVersion version) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("type", version.type());
        if (version.force()) {
            fields.put("force", true);
        }
        if (!version.references().isEmpty()) {
            // The keys are in alphabetical order.
            fields.put(
                    "references",
                    version.references().stream()
                            .map(one -> new TreeMap<>(
                                    Map.of("name", one.name(), "subject", one.subject(), "version", one.version())))
                            .toList());
        }
        fields.putAll(version.annotations());
        fields.put("schema", version.text());
        return fields;
    }

    private static Node node(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                new MappingNode(
                        Tag.MAP,
                        map.entrySet().stream()
                                .map(entry -> new NodeTuple(node(entry.getKey()), node(entry.getValue())))
                                .toList(),
                        FlowStyle.BLOCK);
            case List<?> list ->
                new SequenceNode(
                        Tag.SEQ,
                        list.stream().map(ConfigurationWriter::node).toList(),
                        list.getFirst() instanceof String ? FlowStyle.FLOW : FlowStyle.BLOCK);
            case Value(String text) ->
                PLAIN.matcher(text).matches() ? new ScalarNode(Tag.STR, text, ScalarStyle.PLAIN) : node(text);
            case String text -> new ScalarNode(Tag.STR, text, style(text));
            default -> new ScalarNode(Tag.STR, value.toString(), ScalarStyle.PLAIN);
        };
    }

    /** Chooses the style of a text; the library adds quotes where the syntax needs them. */
    private static ScalarStyle style(String text) {
        if (text.indexOf('\n') >= 0) {
            return text.equals(text.strip() + "\n") ? ScalarStyle.LITERAL : ScalarStyle.DOUBLE_QUOTED;
        }
        return NOT_TEXT.matcher(text).matches() ? ScalarStyle.SINGLE_QUOTED : ScalarStyle.PLAIN;
    }
}
