package io.barnabas.cli.apply.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.schema.rules.RegistryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the changes of a schema registry, and tries each on a {@link RegistryCopy}.
 *
 * <p>The numbers of versions in a file only order them, and name them in references. Versions are matched by their content, so
 * the same file fits registries that have given them other numbers.
 */
final class SchemaPlanner {

    /** More subjects than any valid chain of references passes through. */
    private static final int MAX_DEPTH = 300;

    private final Configuration wanted;
    private final Configuration present;
    private final RegistryState state;
    private final RegistryCopy registry;
    private final PlanDraft draft;

    /** The registry's number of each version of the file; empty for one with a mistake. */
    private final Map<Version, OptionalInt> numbers = new HashMap<>();

    /** The versions of the file that wait for their references. */
    private final Set<Version> waiting = new HashSet<>();

    /** The versions of the registry that the file has, or that pruning must leave. */
    private final Set<Version> kept = new HashSet<>();

    private record Version(String subject, int number) {}

    SchemaPlanner(Configuration wanted, ClusterState cluster, PlanDraft draft) {
        this.wanted = wanted;
        this.present = cluster.configuration();
        this.state = cluster.registry();
        this.registry = new RegistryCopy(state);
        this.draft = draft;
    }

    /** Returns the property of a subject that stands for a version. */
    static String property(int version) {
        return "version " + version;
    }

    void plan() {
        List<Change> settings = Stream.of(Section.REGISTRY, Section.SCHEMAS)
                .filter(wanted.sections()::contains)
                .flatMap(section -> PlanDraft.configured(section, wanted, present).stream())
                .filter(resource -> !isUnmanaged(resource.name()))
                .flatMap(resource -> PlanDraft.settingChanges(Stage.SCHEMAS, resource, wanted, present).stream())
                .toList();
        Predicate<Change> isMode = change -> change.property().equals(RegistryState.MODE);
        Predicate<Change> locks = isMode.and(change -> change.after().orElse("").startsWith("READONLY"));
        settings.stream().filter(isMode.and(locks.negate())).forEach(change -> setMode(Stage.SCHEMAS, change));
        settings.stream()
                .filter(isMode.negate())
                .collect(Collectors.groupingBy(Change::resource, TreeMap::new, Collectors.toList()))
                .forEach(this::configure);
        if (wanted.sections().contains(Section.SCHEMAS)) {
            wanted.schemas().forEach((subject, versions) -> numberOf(subject, versions.lastKey()));
            if (numbers.values().stream().allMatch(OptionalInt::isPresent)) {
                deleteOthers();
            }
        }
        settings.stream().filter(locks).forEach(change -> setMode(Stage.SCHEMA_CLEANUP, change));
    }

    private void setMode(Stage stage, Change change) {
        List<String> path = List.of(RegistryState.MODE, change.resource().name());
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        Action.Request request = change.after()
                .map(mode -> new Action.Request("PUT", path, body.put(RegistryState.MODE, mode)))
                .orElseGet(() -> new Action.Request("DELETE", path));
        addSetting(stage, change, request);
    }

    private void configure(Resource resource, List<Change> changes) {
        List<String> path = resource.name().isEmpty() ? List.of("config") : List.of("config", resource.name());
        Set<String> remaining = new HashSet<>(present.settingsOf(resource).keySet());
        remaining.addAll(wanted.settingsOf(resource).keySet());
        remaining.remove(RegistryState.MODE);
        for (Change change : changes) {
            String key = change.property();
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            String value = wanted.settingsOf(resource).get(key);
            if (value == null) {
                remaining.remove(key);
                body.putNull(key);
            } else {
                body.set(key, SettingValues.registryField(key, value));
            }
            // A config without fields would still show the inherited level as its own.
            addSetting(Stage.SCHEMAS, change, new Action.Request(remaining.isEmpty() ? "DELETE" : "PUT", path, body));
        }
    }

    private void addSetting(Stage stage, Change change, Action.Request request) {
        Change requested = new Change(
                stage, change.resource(), change.property(), change.before(), change.after(), List.of(), request);
        if (!draft.makes(requested)) {
            draft.add(requested);
            return;
        }
        try {
            Optional<JsonNode> before = registry.find(request.path());
            registry.send(request);
            // The API does not tell a level that is set from an equal inherited one, so this difference would never
            // end.
            if (!registry.find(request.path()).equals(before)) {
                draft.add(requested);
            }
        } catch (RegistryException e) {
            draft.refuse(change.resource(), change.property(), Causes.message(e));
        }
    }

    /** Returns the registry's number of a version of the file, after the versions before it and its references have theirs. */
    private OptionalInt numberOf(String subject, int number) {
        OptionalInt known = numbers.get(new Version(subject, number));
        if (known != null) {
            return known;
        }
        OptionalInt found = OptionalInt.empty();
        Optional<Version> previous = Optional.empty();
        for (Map.Entry<Integer, SchemaVersion> entry :
                wanted.versionsOf(subject).headMap(number + 1).entrySet()) {
            Version version = new Version(subject, entry.getKey());
            if (!numbers.containsKey(version)) {
                if (waiting.size() > MAX_DEPTH || !waiting.add(version)) {
                    return refuse(version, "its references form a cycle, or are nested too deeply");
                }
                numbers.put(version, resolve(version, entry.getValue()));
                waiting.remove(version);
                previous.ifPresent(earlier -> requireOrder(earlier, version));
            }
            found = requireNonNull(numbers.get(version));
            previous = Optional.of(version);
        }
        return found;
    }

    private void requireOrder(Version earlier, Version later) {
        int first = requireNonNull(numbers.get(earlier)).orElse(0);
        int second = requireNonNull(numbers.get(later)).orElse(Integer.MAX_VALUE);
        if (first == second) {
            refuse(later, "it is the same schema as version " + earlier.number() + "; remove one of them");
        } else if (first > second) {
            refuse(
                    earlier,
                    "the registry would order it after version " + later.number()
                            + " of this file; remove it, or give it a higher number");
        }
    }

    private OptionalInt resolve(Version version, SchemaVersion schema) {
        List<SchemaVersion.Reference> references = new ArrayList<>();
        for (SchemaVersion.Reference reference : schema.references()) {
            String target = reference.target(version.subject());
            if (!wanted.schemas().containsKey(target)) {
                references.add(reference);
                continue;
            }
            if (!wanted.versionsOf(target).containsKey(reference.version())) {
                return refuse(
                        version,
                        "it refers to version " + reference.version() + " of " + target + ", which is not in the file");
            }
            OptionalInt number = numberOf(target, reference.version());
            if (number.isEmpty()) {
                return number;
            }
            references.add(reference.withVersion(number.getAsInt()));
        }
        SchemaVersion resolved = schema.with(references, false);
        OptionalInt number = present.versionsOf(version.subject()).entrySet().stream()
                .filter(old -> old.getValue().equals(resolved))
                .mapToInt(Map.Entry::getKey)
                .filter(old -> !kept.contains(new Version(version.subject(), old)))
                .findFirst();
        if (number.isEmpty()) {
            number = register(version, resolved, schema.force());
        }
        number.ifPresent(found -> kept.add(new Version(version.subject(), found)));
        return number;
    }

    private OptionalInt register(Version version, SchemaVersion schema, boolean mayForce) {
        try {
            return send(version, schema, Optional.empty());
        } catch (RegistryException refusal) {
            try {
                return mayForce
                        ? send(version, schema, Optional.of(Causes.message(refusal)))
                        : refuse(version, Causes.message(refusal));
            } catch (RegistryException e) {
                return refuse(version, Causes.message(e));
            }
        }
    }

    /** @param overridden the refusal that {@code force} overrides; empty to register without it */
    private OptionalInt send(Version version, SchemaVersion schema, Optional<String> overridden) {
        List<String> path = List.of("subjects", version.subject(), "versions");
        boolean force = overridden.isPresent();
        RegistryCopy.Answer answer =
                registry.send(new Action.Request("POST", path, schema.request(), force, OptionalInt.empty()));
        OptionalInt number = OptionalInt.of(answer.body().path("version").asInt());
        if (answer.hasChanged()) {
            draft.add(new Change(
                    Stage.SCHEMAS,
                    Resource.subject(version.subject()),
                    property(version.number()),
                    Optional.empty(),
                    Optional.of(schema.type()
                            + (number.getAsInt() == version.number() ? "" : ", as version " + number.getAsInt())),
                    overridden.stream()
                            .filter(_ -> present.schemas().containsKey(version.subject()))
                            .map(reason -> "This may make records unreadable: " + reason)
                            .toList(),
                    new Action.Request("POST", path, schema.request(), force, number)));
        }
        return number;
    }

    private OptionalInt refuse(Version version, String reason) {
        String property = property(version.number());
        draft.refuse(Resource.subject(version.subject()), property, property + ": " + reason);
        return OptionalInt.empty();
    }

    private boolean isUnmanaged(String subject) {
        return Unmanaged.isKeptSubject(subject)
                && !wanted.schemas().containsKey(subject)
                && wanted.settingsOf(Resource.subject(subject)).isEmpty();
    }

    private void keepWithReferences(String subject, int number) {
        SchemaVersion schema = present.versionsOf(subject).get(number);
        if (schema != null && kept.add(new Version(subject, number))) {
            schema.references()
                    .forEach(reference -> keepWithReferences(reference.target(subject), reference.version()));
        }
    }

    /** Deletes the versions that the file lacks, each after those that refer to it. */
    private void deleteOthers() {
        present.schemas().forEach((subject, versions) -> {
            if (isUnmanaged(subject)) {
                versions.keySet().forEach(number -> keepWithReferences(subject, number));
            }
        });
        List<Change> pending = new ArrayList<>();
        present.schemas()
                .forEach((subject, versions) -> versions.forEach((number, schema) -> {
                    if (!kept.contains(new Version(subject, number))) {
                        pending.add(deletion(subject, number, schema));
                    }
                }));
        Map<Change, String> refusals = new HashMap<>();
        boolean progresses = true;
        while (progresses) {
            refusals.clear();
            progresses = pending.removeIf(change -> {
                Optional<String> refusal = draft.makes(change) ? tryDeletion(change) : Optional.empty();
                refusal.ifPresentOrElse(reason -> refusals.put(change, reason), () -> draft.add(change));
                return refusal.isEmpty();
            });
        }
        refusals.forEach((change, reason) ->
                draft.refuse(change.resource(), "", "--prune cannot delete " + change.property() + ": " + reason));
    }

    private Optional<String> tryDeletion(Change change) {
        String subject = change.resource().name();
        if (state.associated().contains(subject) && !wanted.schemas().containsKey(subject)) {
            return Optional.of("the subject has an association; delete that first");
        }
        try {
            registry.send((Action.Request) change.action());
            return Optional.empty();
        } catch (RegistryException e) {
            return Optional.of(Causes.message(e));
        }
    }

    private static Change deletion(String subject, int number, SchemaVersion schema) {
        return new Change(
                Stage.SCHEMA_CLEANUP,
                Resource.subject(subject),
                property(number) + " of the registry",
                Optional.of(schema.type()),
                Optional.empty(),
                List.of("This deletes version " + number + " of subject " + subject
                        + ": producers no longer find it, but records stay readable."),
                new Action.Request("DELETE", List.of("subjects", subject, "versions", Integer.toString(number))));
    }
}
