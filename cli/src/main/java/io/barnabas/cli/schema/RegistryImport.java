package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.registry.VersionRef;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** The copying of one registry's content into another that is in IMPORT mode. What is refused is noted, and the rest goes on. */
final class RegistryImport {
    private static final List<String> FIELDS =
            List.of("id", "version", "schemaType", "schema", "references", "metadata", "ruleSet");

    /** The longest chain of references. */
    private static final int MAX_DEPTH = 100;

    private final RegistryContent content;
    private final RegistryClient target;

    /** The versions that the target had before, and those of them that were not soft-deleted. */
    private final Set<VersionRef> known = new HashSet<>();

    private final Set<VersionRef> active = new HashSet<>();

    /** The versions that were tried, each after its references, and whether the target has them now. */
    private final SequencedMap<VersionRef, Boolean> tried = new LinkedHashMap<>();

    private final List<String> failures = new ArrayList<>();
    private int copied;
    private int present;
    private int configured;

    RegistryImport(RegistryContent content, RegistryClient target) {
        this.content = content;
        this.target = target;
    }

    void run() {
        for (String subject : content.subjects()) {
            known.addAll(RegistryContent.versions(target, subject, true));
            active.addAll(RegistryContent.versions(target, subject, false));
        }
        content.versions().keySet().forEach(version -> copy(version, 0));
        // A version can be deleted only after those that refer to it.
        tried.reversed().forEach((version, isThere) -> {
            if (isThere && content.deleted().contains(version) && active.contains(version)) {
                attempt("the deletion of " + version, () -> target.delete(version.path()));
            }
        });
        content.configs()
                .forEach((scope, config) -> attempt(
                        "the config of " + (scope.isEmpty() ? "the registry" : scope), () -> configure(scope, config)));
    }

    /** Copies a version after its references; returns whether the target has it. */
    private boolean copy(VersionRef version, int depth) {
        JsonNode schema = content.versions().get(version);
        if (schema == null || tried.containsKey(version) || depth > MAX_DEPTH) {
            return tried.getOrDefault(version, false);
        }
        // Under the name of a reference that failed, the target may have another schema.
        Optional<VersionRef> missing = schema.path("references")
                .valueStream()
                .map(reference -> VersionRef.ofReference(reference, version.subject()))
                .filter(reference -> !copy(reference, depth + 1))
                .findFirst();
        missing.ifPresent(
                reference -> failures.add(version + " is not imported: it refers to " + reference + ", which is not"));
        boolean isThere = missing.isEmpty() && attempt(version.toString(), () -> register(version, schema));
        tried.put(version, isThere);
        return isThere;
    }

    private void register(VersionRef version, JsonNode schema) {
        if (known.contains(version)
                && (active.contains(version) || content.deleted().contains(version))) {
            JsonNode there = target.get(version.pathWithDeleted());
            if (Stream.of("id", "schema").allMatch(field -> there.path(field).equals(schema.path(field)))) {
                present++;
                return;
            }
        }
        ObjectNode request = schema.deepCopy();
        target.post(RegistryClient.subject(version.subject()) + "/versions", request.retain(FIELDS));
        active.add(version);
        copied++;
    }

    private void configure(String scope, JsonNode config) {
        String path = SubjectSetting.COMPATIBILITY.path(scope);
        if (!config.isEmpty() && !target.find(path).equals(Optional.of(config))) {
            ObjectNode request = config.deepCopy();
            // Answers and requests have different names for the level.
            Optional.ofNullable(request.remove("compatibilityLevel"))
                    .ifPresent(level -> request.set("compatibility", level));
            target.put(path, request);
            configured++;
        }
    }

    private boolean attempt(String what, Runnable step) {
        try {
            step.run();
            return true;
        } catch (RegistryRefusal e) {
            if (e.status() >= 500) {
                throw e;
            }
            failures.add(what + " is not imported: " + e.getMessage());
            return false;
        }
    }

    int copied() {
        return copied;
    }

    int present() {
        return present;
    }

    int configured() {
        return configured;
    }

    List<String> failures() {
        return failures;
    }
}
