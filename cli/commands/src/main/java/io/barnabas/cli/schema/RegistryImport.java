package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.Counts;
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

    private static final String PLACEHOLDER = "barnabas-import-placeholder";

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
    private int modes;
    private int associated;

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
        content.highestIds()
                .forEach((context, id) ->
                        attempt("the highest id of " + RegistryContent.name(context), () -> reserve(context, id)));
        content.configs()
                .forEach((scope, config) ->
                        attempt("the config of " + RegistryContent.name(scope), () -> configure(scope, config)));
        content.associations().forEach(one -> attempt("the " + RegistryComparison.item(one), () -> associate(one)));
    }

    /** Copies the modes. This follows the end of the IMPORT mode, and all changes that a read-only mode would refuse. */
    void copyModes() {
        content.modes().forEach((scope, mode) -> {
            if (isCopied(scope, mode)
                    && !SubjectSetting.MODE.inForce(target, scope).equals(mode)
                    && attempt(
                            "the mode of " + RegistryContent.name(scope),
                            () -> SubjectSetting.MODE.set(target, scope, mode, false))) {
                modes++;
            }
        });
    }

    /**
     * Whether a mode belongs to the content of a registry. The others belong to a move: the old registry is made read-only for
     * it, or is importing itself. They would keep clients from registering here.
     */
    static boolean isCopied(String scope, String mode) {
        return !scope.isEmpty() && !scope.equals(RegistryContent.GLOBAL) && mode.startsWith("READ");
    }

    /**
     * Makes sure that the target never gives an id up to this one again: records may still name a schema that the source has
     * deleted for good. A registry remembers its highest id, so a placeholder is imported with it, and deleted.
     */
    private void reserve(String context, int id) {
        String subject = context + PLACEHOLDER;
        if (content.highestId(target, context).filter(highest -> highest < id).isPresent()) {
            target.post(
                    RegistryClient.subject(subject) + "/versions",
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("id", id)
                            .put("schema", "{\"type\":\"fixed\",\"name\":\"Placeholder" + id + "\",\"size\":1}"));
        }
        if (!RegistryContent.versions(target, subject, false).isEmpty()) {
            target.delete(RegistryClient.subject(subject));
        }
        if (!RegistryContent.versions(target, subject, true).isEmpty()) {
            target.delete(RegistryClient.subject(subject) + "?permanent=true");
        }
    }

    private void associate(JsonNode association) {
        if (RegistryContent.associations(target, association.path("subject").asText()).stream()
                .map(RegistryComparison::item)
                .noneMatch(RegistryComparison.item(association)::equals)) {
            ObjectNode request = association.deepCopy();
            ObjectNode details = request.deepCopy().retain("subject", "associationType", "lifecycle");
            request.retain("resourceName", "resourceNamespace", "resourceId", "resourceType")
                    .putArray("associations")
                    .add(details);
            target.post("/associations", request);
            associated++;
        }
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
        missing.ifPresent(reference -> failures.add(
                version + " is not imported: it refers to " + reference + ", which is not imported either"));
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
        JsonNode present = target.find(path).orElse(MissingNode.getInstance());
        if (!config.propertyStream()
                .allMatch(field -> field.getValue().isNull() || field.getValue().equals(present.get(field.getKey())))) {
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

    String summary() {
        return "Imported " + Counts.of(copied, "version") + " and " + Counts.of(configured, "config") + ", with "
                + Counts.of(modes, "mode") + " and " + Counts.of(associated, "association") + "; " + present + " of "
                + Counts.of(content.versions().size(), "version") + " in "
                + Counts.of(content.subjects().size(), "subject") + " were already present";
    }

    List<String> failures() {
        return failures;
    }
}
