package io.barnabas.cli.apply.rules;

import io.barnabas.cli.access.Limits;
import io.barnabas.cli.access.Payer;
import io.barnabas.cli.apply.rules.Configuration.Layout;
import io.barnabas.cli.apply.rules.ConfigurationFile.Place;
import io.barnabas.net.common.text.AmountText;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.common.text.Spelling;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.net.schema.rules.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the text of a file, and notes the line of each thing and of each mistake. Several documents count as one. */
public final class ConfigurationParser {

    static final String SETTINGS = "settings";
    static final String VERSIONS = "versions";

    private static final String END = "\\.\\.\\.(\\s+(#.*)?)?";
    private static final List<String> TOPIC_KEYS =
            List.of(TopicPlanner.PARTITIONS, TopicPlanner.REPLICATION_FACTOR, SETTINGS);
    private static final List<String> SUBJECT_KEYS = Stream.concat(
                    Stream.of(VERSIONS, RegistryState.MODE), SettingValues.REGISTRY_KEYS.stream())
            .toList();
    private static final List<String> VERSION_KEYS =
            List.of("type", "schema", "references", "metadata", "ruleSet", "force");
    private static final List<String> REFERENCE_KEYS = List.of("name", "subject", "version");
    private static final List<String> QUOTA_KEYS =
            List.of("produce", "consume", "request", "mutations", "connections", "max-connections");

    private final Configuration configuration = Configuration.empty();
    private final Map<Place, Integer> lines = new HashMap<>();
    private final Set<Mistake> mistakes = new TreeSet<>();

    private ConfigurationParser() {}

    /** @param chosen the sections to read; others are skipped */
    public static ConfigurationFile parse(String text, Set<Section> chosen) {
        return new ConfigurationParser().read(text, chosen);
    }

    private ConfigurationFile read(String text, Set<Section> chosen) {
        List<YamlValue> documents = YamlValue.documents(text, mistakes);
        for (YamlValue document : documents) {
            document.fields(Section.keys(), List.of())
                    .forEach((key, value) -> Section.named(key)
                            .filter(chosen::contains)
                            .ifPresent(section -> readSection(section, value)));
        }
        if (configuration.sections().isEmpty() && mistakes.isEmpty()) {
            mistakes.add(new Mistake(
                    1,
                    "the file has none of the sections "
                            + chosen.stream().sorted().map(Section::toString).collect(Collectors.joining(", "))));
        }
        List<String> all = text.lines().toList();
        boolean isComplete = all.reversed().stream()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .findFirst()
                        .filter(line -> line.matches(END))
                        .isPresent()
                || (!documents.isEmpty() && documents.getLast().isInBraces());
        int lastLine = Math.max(1, all.size());
        requireWholeExports(all, isComplete);
        boolean isFinished = isComplete || text.endsWith("\n") || text.endsWith("\r");
        return new ConfigurationFile(configuration, lines, mistakes, isComplete, lastLine, isFinished ? 0 : lastLine);
    }

    /** Checks that each export in a file, which may be several joined ones, has its last line. */
    private void requireWholeExports(List<String> all, boolean isComplete) {
        String truncated = "the file is truncated: an export ends with the line '...'";
        boolean isInExport = false;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).contains(ConfigurationWriter.HEADER)) {
                if (isInExport) {
                    mistakes.add(new Mistake(i + 1, truncated));
                }
                isInExport = true;
            } else if (all.get(i).matches(END)) {
                isInExport = false;
            }
        }
        if (isInExport && !isComplete) {
            mistakes.add(new Mistake(all.size(), truncated));
        }
    }

    private void readSection(Section section, YamlValue value) {
        if (value.isEmpty()) {
            value.refuse("the section is empty; remove it, or write '" + section + ": {}' to declare it empty");
            return;
        }
        configuration.sections().add(section);
        Resource whole = Resource.whole(section);
        lines.putIfAbsent(new Place(whole, ""), value.line());
        if (section.isSingle()) {
            readSettings(
                    whole,
                    section == Section.NODES ? value.entries() : value.fields(SettingValues.REGISTRY_KEYS, List.of()));
            return;
        }
        value.entries()
                .forEach((key, entry) -> entry.convert(key, text -> new Resource(section, name(section, text)))
                        .filter(resource -> isFirst(resource, "", entry))
                        .ifPresent(resource -> readResource(resource, entry)));
    }

    /** Returns the name of a resource in the one spelling in which the cluster's resources are described. */
    private static String name(Section section, String key) {
        String name = switch (section) {
            case QUOTAS -> {
                Payer payer = Payer.parse(key);
                payer.validationErrorAsNew().ifPresent(reason -> {
                    throw new IllegalArgumentException(reason);
                });
                yield payer.toString();
            }
            case ACLS -> PrincipalText.principal(key);
            case SCHEMAS -> Subject.parse(key).toString();
            default -> key;
        };
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name is empty");
        }
        if (section == Section.TOPICS && Unmanaged.isInternalTopic(name)) {
            throw new IllegalArgumentException(name + " is an internal topic, which the cluster manages itself");
        }
        return name;
    }

    /** Notes the line of a thing; refuses one that an earlier document, or another spelling, has given. */
    private boolean isFirst(Resource resource, String property, YamlValue value) {
        Integer first = lines.putIfAbsent(new Place(resource, property), value.line());
        if (first != null) {
            value.refuse(resource + (property.isEmpty() ? "" : ": " + property)
                    + " is given twice; the first occurrence is on line " + first);
        }
        return first == null;
    }

    private void readResource(Resource resource, YamlValue value) {
        switch (resource.section()) {
            case TOPICS -> readTopic(resource, value);
            case SPACES -> configuration.spaces().put(resource.name(), SpaceEntries.read(resource.name(), value));
            case SCHEMAS -> readSubject(resource, value);
            case ACLS ->
                value.items()
                        .forEach(entry -> AclEntries.read(resource.name(), entry, (acl, line) -> {
                            configuration.acls().add(acl);
                            lines.putIfAbsent(new Place(resource, AclEntries.shown(acl)), line);
                        }));
            default -> readSettings(resource, value.entries());
        }
    }

    private void readSettings(Resource resource, Map<String, YamlValue> settings) {
        settings.forEach((written, value) -> {
            List<YamlValue> items = value.oneOrMore();
            List<String> texts = items.stream()
                    .flatMap(item -> item.parse(Function.identity()).stream())
                    .toList();
            value.convert(written, text -> key(resource.section(), text))
                    .filter(key -> texts.size() == items.size() && isFirst(resource, key, value))
                    .ifPresent(key -> value.convert(
                                    String.join(",", texts),
                                    text -> SettingValues.stored(resource.section(), key, text))
                            .ifPresent(stored -> configuration.set(resource, key, stored)));
        });
    }

    private static String key(Section section, String written) {
        if (section != Section.QUOTAS) {
            Optional<String> refusal = written.isEmpty() ? Optional.of("the key is empty") : Unmanaged.reason(written);
            if (refusal.isPresent()) {
                throw new IllegalArgumentException(refusal.get());
            }
            return written;
        }
        String key = Limits.shown(written);
        if (!QUOTA_KEYS.contains(key)) {
            throw new IllegalArgumentException("unknown quota '" + written + "'"
                    + Spelling.suggestion(key, QUOTA_KEYS, "; expected " + String.join(", ", QUOTA_KEYS)));
        }
        return key;
    }

    private void readTopic(Resource topic, YamlValue value) {
        Map<String, YamlValue> fields = value.fields(TOPIC_KEYS, List.of());
        Optional.ofNullable(fields.remove(SETTINGS)).ifPresent(settings -> readSettings(topic, settings.entries()));
        fields.forEach((key, field) -> lines.put(new Place(topic, key), field.line()));
        configuration
                .topics()
                .put(
                        topic.name(),
                        new Layout(
                                number(fields, TopicPlanner.PARTITIONS, Integer.MAX_VALUE),
                                number(fields, TopicPlanner.REPLICATION_FACTOR, Short.MAX_VALUE)));
    }

    private static OptionalInt number(Map<String, YamlValue> fields, String key, int max) {
        return YamlValue.parse(fields, key, text -> number(key, text, max)).stream()
                .mapToInt(Integer::intValue)
                .findFirst();
    }

    private static int number(String what, String text, int max) {
        long number = AmountText.whole(text).orElse(0);
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(what + " must be a whole number of 1 or more"
                    + (max == Integer.MAX_VALUE ? "" : ", at most " + max) + ", not '" + text + "'");
        }
        return (int) number;
    }

    private void readSubject(Resource subject, YamlValue value) {
        Map<String, YamlValue> fields = value.fields(SUBJECT_KEYS, List.of());
        Optional.ofNullable(fields.remove(VERSIONS))
                .ifPresent(versions -> versions.entries()
                        .forEach((key, version) -> version.convert(
                                        key, text -> number("a version", text, Integer.MAX_VALUE))
                                .filter(number -> isFirst(subject, SchemaPlanner.property(number), version))
                                .ifPresent(number -> readVersion(subject.name(), number, version))));
        readSettings(subject, fields);
    }

    private void readVersion(String subject, int number, YamlValue value) {
        Map<String, YamlValue> fields = value.fields(VERSION_KEYS, List.of("type", "schema"));
        List<SchemaVersion.Reference> references = Stream.ofNullable(fields.get("references"))
                .flatMap(list -> list.items().stream())
                .flatMap(item -> reference(item.fields(REFERENCE_KEYS, REFERENCE_KEYS)).stream())
                .toList();
        SortedMap<String, String> annotations = new TreeMap<>();
        for (String key : SchemaVersion.ANNOTATIONS) {
            YamlValue.parse(fields, key, text -> SettingValues.stored(Section.SCHEMAS, key, text))
                    .ifPresent(json -> annotations.put(key, json));
        }
        boolean force = YamlValue.parse(fields, "force", SettingValues::flag).orElse(false);
        Optional<String> type = YamlValue.parse(fields, "type", ConfigurationParser::schemaType);
        Optional<String> text = YamlValue.parse(fields, "schema", Function.identity());
        if (type.isPresent() && text.isPresent()) {
            configuration.addVersion(
                    subject, number, new SchemaVersion(type.get(), text.get(), references, annotations, force));
        }
    }

    private static String schemaType(String text) {
        return SchemaType.named(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a valid schema type; expected AVRO, JSON or PROTOBUF"))
                .name();
    }

    private static Optional<SchemaVersion.Reference> reference(Map<String, YamlValue> fields) {
        Optional<String> name = YamlValue.parse(fields, "name", Function.identity());
        Optional<String> subject = YamlValue.parse(fields, "subject", Function.identity());
        OptionalInt version = number(fields, "version", Integer.MAX_VALUE);
        return name.isPresent() && subject.isPresent() && version.isPresent()
                ? Optional.of(new SchemaVersion.Reference(name.get(), subject.get(), version.getAsInt()))
                : Optional.empty();
    }
}
