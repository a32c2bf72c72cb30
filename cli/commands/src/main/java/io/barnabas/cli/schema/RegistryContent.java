package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.schema.rules.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schemas, settings and associations of a registry, as its API shows them.
 *
 * @param deleted the versions that are soft-deleted
 * @param configs by subject or context, contexts first; the registry's own has no name
 * @param modes in the same way
 * @param associations in the order in which they are imported, since the newest one of a topic is in force afterwards
 * @param highestIds the highest id that each context has given, which may be that of a schema that was deleted for good
 * @param hasAllSettings whether the registry has listed the subjects that have settings but no versions
 */
public record RegistryContent(
        SequencedMap<VersionRef, JsonNode> versions,
        Set<VersionRef> deleted,
        SequencedMap<String, JsonNode> configs,
        SequencedMap<String, String> modes,
        List<JsonNode> associations,
        Map<String, Integer> highestIds,
        boolean hasAllSettings) {

    /** The scope of the settings on which all contexts fall back. */
    static final String GLOBAL = ":.__GLOBAL:";

    /** Orders associations by the time of their creation. */
    static final Comparator<JsonNode> OLDEST_FIRST =
            Comparator.comparingLong(one -> one.path("createTs").asLong());

    private static final String ANY_CONTEXT = "&subjectPrefix=" + RegistryClient.encoded(":*:");

    /** The number of schemas in one answer; registries cut longer lists without a sign. */
    private static final int PAGE = 100;

    public static RegistryContent read(RegistryClient registry) {
        // Registries without contexts take the wildcard for a prefix, and some with contexts need it.
        Set<String> subjects = new TreeSet<>();
        registry.get("/subjects?deleted=true").forEach(name -> subjects.add(name.asText()));
        registry.get("/subjects?deleted=true" + ANY_CONTEXT).forEach(name -> subjects.add(name.asText()));
        Optional<JsonNode> configured = registry.findIfServed("/v1/metadata/configured");
        RegistryContent content = new RegistryContent(
                new LinkedHashMap<>(),
                new HashSet<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new ArrayList<>(),
                new TreeMap<>(),
                configured.isPresent());
        subjects.forEach(subject -> content.readSubject(registry, subject));
        if (content.associations.size() > 1) {
            content.associations.sort(precedence(registry));
        }
        for (String context : content.contexts()) {
            content.highestId(registry, context).ifPresent(id -> content.highestIds.put(context, id));
        }
        Set<String> scopes = new TreeSet<>(subjects);
        if (configured.isPresent()) {
            configured.get().forEach(scope -> scopes.add(scope.asText()));
        } else {
            scopes.addAll(aliases(registry, ""));
            scopes.addAll(aliases(registry, ANY_CONTEXT));
            elements(registry, "/contexts")
                    .forEach(name -> scopes.add(new Subject(Subject.parseContext(name.asText()), "").toString()));
            registry.findIfServed(SubjectSetting.COMPATIBILITY.path(GLOBAL))
                    .ifPresent(config -> content.configs.put(GLOBAL, config));
        }
        Stream.concat(contextsOf(scopes.stream()).stream(), scopes.stream())
                .distinct()
                .forEach(scope -> content.readSettings(registry, scope));
        return content;
    }

    /** Orders associations so that, of those for one topic, the last is in force: the registry's own cluster's, or the newest. */
    private static Comparator<JsonNode> precedence(RegistryClient registry) {
        String clusterId = registry.findIfServed("/v1/metadata/id")
                .map(answer -> answer.at("/scope/clusters/kafka-cluster").asText())
                .orElse("");
        return Comparator.comparing(
                        (JsonNode one) -> one.path("resourceNamespace").asText().equals(clusterId))
                .thenComparing(OLDEST_FIRST);
    }

    private void readSubject(RegistryClient registry, String subject) {
        Set<VersionRef> all = versions(registry, subject, true);
        if (all.isEmpty()) {
            throw new CommandFailedException("the source registry lists subject '" + subject
                    + "' but none of its versions; if it was deleted a moment ago, run the import again");
        }
        Set<VersionRef> active = versions(registry, subject, false);
        for (VersionRef version : all) {
            versions.put(version, registry.get(version.pathWithDeleted()));
            if (!active.contains(version)) {
                deleted.add(version);
            }
        }
        associations.addAll(associations(registry, subject));
    }

    private void readSettings(RegistryClient registry, String scope) {
        registry.find(SubjectSetting.COMPATIBILITY.path(scope)).ifPresent(config -> configs.put(scope, config));
        registry.findIfServed(SubjectSetting.MODE.path(scope))
                .map(answer -> answer.path("mode").asText())
                .filter(mode -> !mode.isEmpty())
                .ifPresent(mode -> modes.put(scope, mode));
    }

    /** Returns the subjects that are aliases. They have no versions, so Confluent's registry names them only beside schemas. */
    private static Set<String> aliases(RegistryClient registry, String prefix) {
        Set<String> aliases = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        for (int offset = 0, before = -1; seen.size() > before; ) {
            before = seen.size();
            for (JsonNode schema : elements(
                    registry,
                    "/schemas?aliases=true&deleted=true&latestOnly=true" + prefix + "&offset=" + offset + "&limit="
                            + PAGE)) {
                seen.add(schema.path("subject").asText() + ":" + schema.path("version"));
                schema.path("aliases").forEach(alias -> aliases.add(alias.asText()));
                offset++;
            }
        }
        return aliases;
    }

    static List<JsonNode> associations(RegistryClient registry, String subject) {
        return elements(registry, "/associations" + RegistryClient.subject(subject));
    }

    private static List<JsonNode> elements(RegistryClient registry, String path) {
        return registry.findIfServed(path).stream()
                .flatMap(JsonNode::valueStream)
                .toList();
    }

    /** Asks this or another registry for the highest id of a context; empty when it does not say. */
    Optional<Integer> highestId(RegistryClient registry, String context) {
        return versions.entrySet().stream()
                .filter(version -> contextOf(version.getKey().subject()).equals(context))
                .findFirst()
                .flatMap(version -> registry.findIfServed(
                        "/schemas/ids/" + version.getValue().path("id").asInt() + "?fetchMaxId=true&subject="
                                + RegistryClient.encoded(version.getKey().subject())))
                .filter(answer -> answer.hasNonNull("maxId"))
                .map(answer -> answer.path("maxId").asInt());
    }

    /** Returns the versions of a subject, oldest first; none when there is no such subject. */
    static Set<VersionRef> versions(RegistryClient registry, String subject, boolean withDeleted) {
        return registry.find(RegistryClient.subject(subject) + "/versions?deleted=" + withDeleted).stream()
                .flatMap(JsonNode::valueStream)
                .map(number -> new VersionRef(subject, number.asText()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    List<String> subjects() {
        return versions.keySet().stream().map(VersionRef::subject).distinct().toList();
    }

    /** Returns the subjects that have versions or a config. */
    List<String> subjectsWithConfigs() {
        return Stream.concat(subjects().stream(), configs.keySet().stream())
                .filter(scope -> !scope.equals(contextOf(scope)))
                .distinct()
                .toList();
    }

    /** Returns the contexts that have versions or configs as scopes of settings, the default one first. */
    List<String> contexts() {
        return contextsOf(Stream.concat(subjects().stream(), configs.keySet().stream()));
    }

    private static List<String> contextsOf(Stream<String> scopes) {
        return Stream.concat(Stream.of(""), scopes.map(RegistryContent::contextOf))
                .filter(context -> !context.equals(GLOBAL))
                .distinct()
                .toList();
    }

    private static String contextOf(String scope) {
        return new Subject(Subject.parse(scope).context(), "").toString();
    }

    /** Names a subject or a context for messages. */
    static String name(String scope) {
        return scope.isEmpty() ? "the registry" : scope;
    }
}
