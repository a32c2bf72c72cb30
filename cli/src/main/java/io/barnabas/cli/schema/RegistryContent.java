package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.net.schema.rules.Subject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schemas and configs of a registry, as its API shows them.
 *
 * @param deleted the versions that are soft-deleted
 * @param configs by subject or context; the registry's own has no name
 */
record RegistryContent(
        SequencedMap<VersionRef, JsonNode> versions, Set<VersionRef> deleted, SequencedMap<String, JsonNode> configs) {

    static RegistryContent read(RegistryClient registry) {
        // Registries without contexts take the wildcard for a prefix, and some with contexts need it.
        Set<String> subjects = new TreeSet<>();
        registry.get("/subjects?deleted=true").forEach(name -> subjects.add(name.asText()));
        registry.get("/subjects?deleted=true&subjectPrefix=" + RegistryClient.encoded(":*:"))
                .forEach(name -> subjects.add(name.asText()));
        RegistryContent content = new RegistryContent(new LinkedHashMap<>(), new HashSet<>(), new LinkedHashMap<>());
        for (String subject : subjects) {
            Set<VersionRef> active = versions(registry, subject, false);
            for (VersionRef version : versions(registry, subject, true)) {
                content.versions.put(version, registry.get(version.pathWithDeleted()));
                if (!active.contains(version)) {
                    content.deleted.add(version);
                }
            }
        }
        Stream.concat(content.contexts().stream(), subjects.stream())
                .forEach(scope -> registry.find(SubjectSetting.COMPATIBILITY.path(scope))
                        .ifPresent(config -> content.configs.put(scope, config)));
        return content;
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

    /** Returns the contexts as scopes of settings, the default one first. */
    List<String> contexts() {
        return Stream.concat(
                        Stream.of(""),
                        subjects().stream()
                                .map(name -> new Subject(Subject.parse(name).context(), "").toString()))
                .distinct()
                .toList();
    }
}
