package io.barnabas.net.schema.rules;

import io.barnabas.net.schema.format.SchemaId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies a user's rights on topics to subjects and schemas. */
record Permissions(Rights rights, SchemaIndex schemas) {
    /** Refuses the request unless the user may do this with the subject; for a context, with the cluster. */
    void require(Rights.Action action, Subject subject) {
        Optional<String> topic = topicOf(subject);
        if (!rights.allows(action, topic, true)) {
            throw RegistryError.FORBIDDEN.because("This request requires " + action + " on "
                    + topic.map(name -> "topic '" + name + "', whose ACLs apply to subject '" + subject + "'.")
                            .orElse("the cluster."));
        }
    }

    /** Whether {@link #require} would let the request pass. */
    boolean allows(Rights.Action action, Subject subject) {
        return rights.allows(action, topicOf(subject), false);
    }

    private static Optional<String> topicOf(Subject subject) {
        return subject.isContext() ? Optional.empty() : Optional.of(subject.topic());
    }

    boolean mayRead(Subject subject) {
        return rights.allows(Rights.Action.DESCRIBE, Optional.of(subject.topic()), false);
    }

    /** Whether the user may read the subject, or a schema that refers to this version: it is of no use without it. */
    boolean mayRead(SubjectVersion version) {
        Set<SubjectVersion> seen = new HashSet<>(Set.of(version));
        Deque<SubjectVersion> next = new ArrayDeque<>(seen);
        while (!next.isEmpty()) {
            SubjectVersion one = next.remove();
            if (mayRead(one.subject())) {
                return true;
            }
            schemas.referringTo(one).stream()
                    .map(RegisteredSchema::key)
                    .filter(seen::add)
                    .forEach(next::add);
        }
        return false;
    }

    /** Returns those of a subject's versions that the user may read. */
    List<RegisteredSchema> visible(List<RegisteredSchema> versions) {
        return versions.isEmpty() || mayRead(versions.getFirst().subject())
                ? versions
                : versions.stream().filter(one -> mayRead(one.key())).toList();
    }

    void requireRead(SubjectVersion version) {
        if (!mayRead(version)) {
            require(Rights.Action.DESCRIBE, version.subject());
        }
    }

    /** Returns those of an id's versions that the user may read; refuses the request when there is none. */
    List<RegisteredSchema> readable(List<RegisteredSchema> versions, SchemaId id) {
        if (versions.isEmpty()) {
            throw RegistryError.SCHEMA_NOT_FOUND.because("Schema with " + id + " not found.");
        }
        List<RegisteredSchema> readable =
                versions.stream().filter(one -> mayRead(one.key())).toList();
        if (readable.isEmpty()
                && !rights.allows(
                        Rights.Action.DESCRIBE,
                        Optional.of(versions.getFirst().subject().topic()),
                        true)) {
            throw RegistryError.FORBIDDEN.because(
                    "Reading the schema with " + id + " requires DESCRIBE on the topic of one of its subjects.");
        }
        return readable.isEmpty() ? versions.subList(0, 1) : readable;
    }
}
