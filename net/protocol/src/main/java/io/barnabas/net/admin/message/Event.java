package io.barnabas.net.admin.message;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened once, or to several things at about the same time. The components are the fields of its JSON, in the file
 * of a node, between nodes, and for users.
 *
 * @param timeMs the cluster's time when it first happened
 * @param lastMs the same for the last time
 * @param text a sentence without its full stop, and without the names
 * @param names the first few things that it happened to
 * @param count the number of all these things; without names, how often it happened
 * @param cause empty when it is not known
 * @param user the principal that has asked for it; null when the cluster has acted by itself
 * @param resources those whose details it shows; null if release 0.4.0 has recorded or passed on the event
 * @param isShutdown whether the named nodes were stopped on purpose
 */
public record Event(
        String id,
        long timeMs,
        long lastMs,
        Kind kind,
        String text,
        List<String> names,
        long count,
        String cause,
        @Nullable String user,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Resource> resources,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isShutdown)
        implements Shared {

    private static final int MOST_NAMES = 5;
    private static final int LONGEST_TEXT = 300;

    /** The subject of an event. */
    public enum Kind {
        ELECTION,
        NODE,
        MOVE,
        DISK,
        LINK,
        TOPIC,
        SETTING,
        ACCESS,
        /** Another request of an operator, or a kind of a later release. */
        @JsonEnumDefaultValue
        OPERATION;

        /** The kind as it is typed, for help and completion. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A topic, a group or a user that a reader needs rights for.
     *
     * @param name null if it is too long to be stored
     */
    public record Resource(ResourceKind kind, @Nullable String name) {

        public Resource {
            requireNonNull(kind);
            name = name == null || name.length() > LONGEST_TEXT ? null : name;
        }
    }

    /** Clients choose parts of these texts, so they are bounded here. */
    public Event {
        requireNonNull(id);
        requireNonNull(kind);
        text = Words.shortened(text, LONGEST_TEXT);
        names = names.stream()
                .limit(MOST_NAMES)
                .map(name -> Words.shortened(name, LONGEST_TEXT))
                .toList();
        cause = Words.shortened(cause, LONGEST_TEXT);
        user = user == null ? null : Words.shortened(user, LONGEST_TEXT);
    }

    /** Returns an event without an id and a time, which it gets when it is recorded. */
    public static Event of(Kind kind, String text, List<String> names, String cause) {
        return new Event("", 0, 0, kind, text, names, Math.max(1, names.size()), cause, null, List.of(), false);
    }

    public static Event ofShutdown(String node, String cause) {
        return new Event("", 0, 0, Kind.NODE, "Nodes were shut down", List.of(node), 1, cause, null, List.of(), true);
    }

    public Event by(String principal) {
        return new Event(id, timeMs, lastMs, kind, text, names, count, cause, principal, resources, isShutdown);
    }

    /** @param all the resources of the names in their order, or the one that all names belong to */
    public Event about(List<Resource> all) {
        return new Event(
                id,
                timeMs,
                lastMs,
                kind,
                text,
                names,
                count,
                cause,
                user,
                all.stream().limit(MOST_NAMES).distinct().toList(),
                isShutdown);
    }

    public Event withCount(long all) {
        return new Event(id, timeMs, lastMs, kind, text, names, all, cause, user, resources, isShutdown);
    }

    public Event recorded(String newId, long nowMs) {
        return new Event(newId, nowMs, nowMs, kind, text, names, count, cause, user, resources, isShutdown);
    }

    /** Returns this event together with a later one that differs only in its names. */
    public Event plus(Event later) {
        List<String> both = Stream.concat(names.stream(), later.names.stream()).toList();
        return new Event(
                id,
                timeMs,
                Math.max(lastMs, later.lastMs),
                kind,
                text,
                both,
                count + later.count,
                cause,
                user,
                resourcesWith(later),
                isShutdown);
    }

    private @Nullable List<Resource> resourcesWith(Event later) {
        if (names.size() == MOST_NAMES) {
            return resources;
        }
        return resources == null || later.resources == null
                ? null
                : Stream.concat(resources.stream(), later.resources.stream())
                        .distinct()
                        .toList();
    }

    /** Returns the text with the names or the number. */
    public String sentence() {
        if (names.isEmpty()) {
            return count == 1 ? text : text + " (" + count + " times)";
        }
        return text + ": " + String.join(", ", names)
                + (count > names.size() ? " and " + (count - names.size()) + " more" : "");
    }

    @Override
    public String group() {
        return kind.name();
    }

    /** The events that one node sends to another. */
    public record Batch(List<Event> events) {}

    /** A request for the newest events since a time. No kinds stand for all. */
    public record Query(long sinceMs, List<Kind> kinds, int limit) {}

    /**
     * The answer to a {@link Query}, the oldest event first.
     *
     * @param node the node that has answered
     * @param cutOff whether that node has lost contact with the metadata quorum
     * @param omitted the number of older events beyond the limit
     * @param warnings the reasons why events may be missing
     */
    public record History(int node, boolean cutOff, List<Event> events, int omitted, List<String> warnings) {}
}
