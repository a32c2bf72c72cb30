package io.barnabas.net.schema.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes versions and subjects: softly first, so that records can still be read, then for good. */
final class Deletions {
    private Deletions() {}

    static JsonNode version(Call call) {
        return version(call, call.flag("permanent"));
    }

    private static JsonNode version(Call call, boolean permanent) {
        Subject subject = call.subject();
        requireAllowed(call, subject);
        int number = call.version();
        List<RegisteredSchema> all = call.schemas().versions(subject);
        RegisteredSchema target = call.schemas()
                .get(new SubjectVersion(subject, number))
                .or(() -> permanent && number == SubjectVersion.LATEST
                        ? all.reversed().stream().findFirst()
                        : Optional.empty())
                .orElseThrow(() -> call.notFound(subject, number, true));
        if (target.deleted() != permanent) {
            throw permanent
                    ? RegistryError.VERSION_NOT_SOFT_DELETED.because(
                            "Delete " + target.key() + " without permanent=true first.")
                    : RegistryError.VERSION_SOFT_DELETED.because(
                            "The " + target.key() + " is soft-deleted; permanent=true deletes it permanently.");
        }
        requireUnreferenced(call, List.of(target), permanent);
        if (permanent) {
            purge(call.draft(), List.of(target));
            removeSettings(call.draft(), subject);
        } else if (call.schemas().active(subject).size() == 1
                && !Associations.ofSubject(call.image(), subject).isEmpty()) {
            throw RegistryError.NO_ACTIVE_VERSION.because(
                    "Subject '" + subject + "' has an association, and needs a version.");
        } else {
            call.draft().put(target.key(), target.id(), target.schema(), true);
        }
        return Json.of(target.version());
    }

    static JsonNode subject(Call call) {
        return Json.of(subject(call, call.subject(), call.flag("permanent")));
    }

    /** Deletes a subject, and returns the numbers of its versions. */
    static List<Integer> subject(Call call, Subject subject, boolean permanent) {
        requireAllowed(call, subject);
        List<RegisteredSchema> all = call.schemas().versions(subject);
        List<RegisteredSchema> active = call.schemas().active(subject);
        if (all.isEmpty()) {
            throw Call.notFound(subject);
        }
        if (active.isEmpty() != permanent) {
            throw permanent
                    ? RegistryError.SUBJECT_NOT_SOFT_DELETED.because(
                            "Delete subject '" + subject + "' without permanent=true first.")
                    : RegistryError.SUBJECT_SOFT_DELETED.because(
                            "Subject '" + subject + "' is soft-deleted; permanent=true deletes it permanently.");
        }
        if (!Associations.ofSubject(call.image(), subject).isEmpty()) {
            throw RegistryError.SUBJECT_ASSOCIATED.because(
                    "Subject '" + subject + "' has an association; delete that first.");
        }
        List<RegisteredSchema> targets = permanent ? all : active;
        requireUnreferenced(call, targets, permanent);
        if (permanent) {
            purge(call.draft(), targets);
            removeSettings(call.draft(), subject);
        } else {
            call.draft()
                    .put(
                            RecordKeys.of(RecordKeys.DELETE_SUBJECT, subject),
                            Json.object()
                                    .put("subject", subject.toString())
                                    .put("version", all.getLast().version()));
        }
        return targets.stream().map(RegisteredSchema::version).toList();
    }

    /** Answers as the deletion of a version would, after the soft one that a permanent deletion needs. The caller drops the draft. */
    static JsonNode checkVersion(Call call) {
        boolean isActive = call.schemas()
                .get(new SubjectVersion(call.subject(), call.version()))
                .filter(version -> !version.deleted())
                .isPresent();
        if (isActive && call.flag("permanent")) {
            version(call, false);
        }
        return version(call);
    }

    /** The same for a subject. */
    static JsonNode checkSubject(Call call) {
        if (!call.schemas().active(call.subject()).isEmpty() && call.flag("permanent")) {
            subject(call, call.subject(), false);
        }
        return subject(call);
    }

    static JsonNode context(Call call) {
        Subject context = new Subject(Subject.parseContext(call.part("context")), "");
        call.permissions().require(Rights.Action.ALTER_CONFIGS, context);
        if (!call.image().versionsUnder(context).isEmpty()) {
            throw RegistryError.CONTEXT_NOT_EMPTY.because(
                    "Context '" + context.context() + "' has subjects, perhaps soft-deleted ones.");
        }
        call.draft().remove(RecordKeys.context(context.context()));
        return RegistryApi.NO_CONTENT;
    }

    private static void requireAllowed(Call call, Subject subject) {
        call.permissions().require(Rights.Action.DELETE, subject);
        Mode.requireWritable(call.image(), subject);
    }

    /** Refuses the request when a version that stays refers to one of these. */
    static void requireUnreferenced(Call call, List<RegisteredSchema> targets, boolean permanent) {
        Set<SubjectVersion> leaving =
                targets.stream().map(RegisteredSchema::key).collect(Collectors.toSet());
        for (RegisteredSchema target : targets) {
            for (RegisteredSchema other : call.schemas().referringTo(target.key())) {
                if (!leaving.contains(other.key()) && (permanent || !other.deleted())) {
                    throw RegistryError.REFERENCED.because(
                            "The schema with id " + other.id() + " refers to " + target.key() + ".");
                }
            }
        }
    }

    /** Deletes versions for good. Their ids are not given again, also when compaction has removed their records. */
    static void purge(Draft draft, List<RegisteredSchema> versions) {
        versions.stream()
                .map(one -> one.subject().context())
                .distinct()
                .forEach(context -> draft.put(
                        RecordKeys.maxId(context),
                        Json.object()
                                .put("context", context)
                                .put("maxId", draft.image().maxId(context))));
        versions.reversed().forEach(one -> draft.remove(RecordKeys.schema(one.key())));
    }

    private static void removeSettings(Draft draft, Subject subject) {
        if (draft.schemas().versions(subject).isEmpty()) {
            draft.remove(RecordKeys.of(RecordKeys.MODE, subject));
            draft.remove(RecordKeys.of(RecordKeys.CONFIG, subject));
        }
    }
}
