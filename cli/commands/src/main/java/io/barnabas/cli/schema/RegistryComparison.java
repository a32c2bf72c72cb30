package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.registry.VersionRef;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Describes the content of a registry, and what the target of its import has of it, for the shared comparison. */
final class RegistryComparison {
    private static final String HIGHEST_ID = "highest schema id";

    private final RegistryContent content;
    private final RegistryClient target;
    private final Description source = new Description();
    private final Description result = new Description();

    RegistryComparison(RegistryContent content, RegistryClient target) {
        this.content = content;
        this.target = target;
    }

    Comparison compare() {
        Set<VersionRef> active = new HashSet<>();
        List<JsonNode> associations = new ArrayList<>();
        for (String subject : content.subjects()) {
            active.addAll(RegistryContent.versions(target, subject, false));
            associations.addAll(RegistryContent.associations(target, subject));
        }
        content.versions().forEach((version, schema) -> {
            describeVersion(source, version, schema, content.deleted().contains(version));
            target.find(version.pathWithDeleted())
                    .map(found -> inSpellingOf(schema, version, found))
                    .ifPresent(found -> describeVersion(result, version, found, !active.contains(version)));
        });
        describeAssociations(source, content.associations());
        associations.removeIf(one -> !source.items().contains(item(one)));
        associations.sort(RegistryContent.OLDEST_FIRST);
        describeAssociations(result, associations);
        content.configs().forEach((scope, config) -> {
            describeFields(source, config(scope), "", config);
            target.find(SubjectSetting.COMPATIBILITY.path(scope))
                    .ifPresent(found -> describeFields(result, config(scope), "", found));
        });
        content.highestIds().forEach((context, id) -> {
            source.put(config(context), HIGHEST_ID, id);
            // A higher one does no harm.
            content.highestId(target, context)
                    .ifPresent(found -> result.put(config(context), HIGHEST_ID, Math.min(id, found)));
        });
        Set<CopiedItem> ofTheMove = new HashSet<>();
        content.modes().forEach((scope, mode) -> {
            CopiedItem item = new CopiedItem(CopiedItem.Kind.MODE, "of " + RegistryContent.name(scope));
            source.put(item, "in force", mode);
            result.put(item, "in force", SubjectSetting.MODE.inForce(target, scope));
            if (!RegistryImport.isCopied(scope, mode)) {
                ofTheMove.add(item);
            }
        });
        return Comparison.of(source, result)
                .expecting(
                        difference -> ofTheMove.contains(difference.item()),
                        "import modes and the mode of the whole registry are not copied; 'barnabas schema config"
                                + " --mode' sets them");
    }

    /** Gives a version the source's text if the target takes both texts for one schema: an id has only one spelling. */
    private JsonNode inSpellingOf(JsonNode original, VersionRef version, JsonNode found) {
        if (found.path("schema").equals(original.path("schema"))) {
            return found;
        }
        try {
            ObjectNode request = original.deepCopy();
            JsonNode same = target.post(
                    RegistryClient.subject(version.subject()) + "?deleted=true",
                    request.retain("schemaType", "schema", "references", "metadata", "ruleSet"));
            ObjectNode respelled = found.deepCopy();
            return same.path("id").equals(found.path("id")) ? respelled.set("schema", original.path("schema")) : found;
        } catch (RegistryRefusal e) {
            if (e.status() >= 500) {
                throw e;
            }
            return found;
        }
    }

    private static void describeVersion(Description into, VersionRef version, JsonNode schema, boolean isDeleted) {
        CopiedItem item = new CopiedItem(CopiedItem.Kind.SCHEMA, version.toString());
        String references = schema.path("references")
                .valueStream()
                .map(one -> one.path("name").asText() + "=" + VersionRef.ofReference(one, version.subject()))
                .sorted()
                .collect(Collectors.joining(", ", "[", "]"));
        into.put(item, "id", schema.path("id").asInt())
                .put(item, "type", schema.path("schemaType").asText("AVRO"))
                .put(item, "soft-deleted", isDeleted)
                .put(item, "references", references)
                .put(
                        item,
                        "checksum of the text",
                        UUID.nameUUIDFromBytes(schema.path("schema").asText().getBytes(StandardCharsets.UTF_8)));
        describeFields(into, item, "metadata", schema.path("metadata"));
        describeFields(into, item, "ruleSet", schema.path("ruleSet"));
    }

    /** Adds each plain value of a JSON tree under its path, so that neither the order of fields nor nulls count. */
    private static void describeFields(Description into, CopiedItem item, String path, JsonNode json) {
        if (json.isObject()) {
            json.forEachEntry(
                    (field, value) -> describeFields(into, item, path.isEmpty() ? field : path + "." + field, value));
        } else if (json.isArray()) {
            for (int i = 0; i < json.size(); i++) {
                describeFields(into, item, path + "[" + i + "]", json.get(i));
            }
        } else if (!json.isNull() && !json.isMissingNode()) {
            into.put(item, path, json.asText());
        }
    }

    /** Describes associations. Of several for the keys or the values of one topic, the last in the list is in force. */
    private static void describeAssociations(Description into, List<JsonNode> associations) {
        Set<JsonNode> decided = new HashSet<>();
        for (JsonNode association : associations.reversed()) {
            boolean isInForce = decided.add(fields(association, "resourceName", "resourceType", "associationType"));
            if (!into.items().contains(item(association))) {
                describeFields(into, item(association), "", fields(association, "subject", "lifecycle"));
                into.put(item(association), "in force", isInForce);
            }
        }
    }

    private static JsonNode fields(JsonNode object, String... names) {
        ObjectNode copy = object.deepCopy();
        return copy.retain(names);
    }

    static CopiedItem item(JsonNode association) {
        return new CopiedItem(
                CopiedItem.Kind.ASSOCIATION,
                "of the " + association.path("associationType").asText() + "s of "
                        + association.path("resourceName").asText() + " in namespace "
                        + association.path("resourceNamespace").asText());
    }

    private static CopiedItem config(String scope) {
        return new CopiedItem(CopiedItem.Kind.CONFIG, "of " + RegistryContent.name(scope));
    }
}
