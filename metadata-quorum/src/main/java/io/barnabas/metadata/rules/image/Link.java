package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePSet;

/**
 * A link, by which this cluster mirrors topics of a source cluster.
 *
 * @param id random, never reused
 * @param epoch the Raft index of the last change of the state or the definition
 * @param stateSinceMs the time at which the link entered its state, on the proposer's clock
 * @param mirrors the mirror topics by their id in this cluster; after a failover, the topics that were mirrored
 * @param items the keys of the users, ACLs, quotas and groups that the link has brought; it changes and removes no others
 * @param problems the results of the link's last checks; those of partitions are the {@link MirrorTopic#gaps}
 */
public record Link(
        @Tag(1) UUID id,
        @Tag(2) String name,
        @Tag(3) long epoch,
        @Tag(4) Definition definition,
        @Tag(5) State state,
        @Tag(6) long stateSinceMs,
        @Tag(7) Map<UUID, MirrorTopic> mirrors,
        @Tag(8) LinkCheckpoint checkpoint,
        @Tag(12) Set<String> items,
        @Tag(110) List<StoredProblem> problems) {

    /** The topic setting that closes a log to all but copied batches. */
    public static final String FOLLOWS = "follows";

    /** The prefix of the {@link #items} that stand for the committed offsets of a group. */
    public static final String GROUP_OFFSETS = "group-offsets:";

    /** The prefix of the item with the last known position of the source's metadata. */
    public static final String SOURCE_POSITION = "source-position:";

    /** The item that replaces that position when the source has gone back, until an operator clears the gaps. */
    public static final String SOURCE_REVERTED = SOURCE_POSITION + "reverted";

    public Link {
        mirrors = persistent(mirrors);
        items = items instanceof TreePSet<String> ? items : TreePSet.from(items);
        problems = List.copyOf(problems);
    }

    /**
     * The states of a link.
     *
     * <pre>
     * REVERSING --> ACTIVE <--> PAUSED
     *                 |           |
     *                 +-----------+--> FAILED_OVER
     * </pre>
     */
    public enum State {
        /** The leaders of the mirror partitions fetch from the source. */
        @Tag(1)
        ACTIVE,
        /** Nothing is fetched or synchronized. The mirror topics stay read-only. */
        @Tag(2)
        PAUSED,
        /** The topics are writable. The link only remembers their fork offsets. */
        @Tag(3)
        FAILED_OVER,
        /** The topics are read-only, and are being truncated to their fork offsets. Nothing is fetched yet. */
        @Tag(4)
        REVERSING
    }

    /**
     * The part of a link that an operator chooses.
     *
     * @param topics names, and regular expressions that begin with {@code ^}; none selects all topics
     * @param replicationFactor of new mirror topics; empty for the default of the nodes
     */
    public record Definition(
            @Tag(1) LinkSource source,
            @Tag(2) List<String> topics,
            @Tag(3) Optional<Integer> replicationFactor) {

        public Definition {
            topics = List.copyOf(topics);
        }
    }

    /** A link at one epoch. A command that carries it is refused once the link has changed or is deleted. */
    public record Ref(@Tag(1) UUID id, @Tag(2) long epoch) {}

    public Ref ref() {
        return new Ref(id, epoch);
    }

    public LinkSource source() {
        return definition.source();
    }

    /** Whether only this link may write to its mirror topics, which is so until the failover. */
    public boolean ownsTopics() {
        return state != State.FAILED_OVER;
    }

    /** Returns the items that another cluster may take over. */
    public Set<String> broughtItems() {
        return items.stream().filter(key -> !key.startsWith(SOURCE_POSITION)).collect(Collectors.toSet());
    }

    /** Whether the link has brought the committed offsets of a group. */
    public boolean hasOffsetsOf(String group) {
        return items.contains(GROUP_OFFSETS + group);
    }

    public Optional<MirrorTopic> mirror(UUID topicId) {
        return Optional.ofNullable(mirrors.get(topicId));
    }

    /**
     * Returns the latest time at which, as of the checkpoint, all partitions of a mirror topic had all that the source had. It
     * is empty when that is unknown, as for a topic that was added or has grown since.
     */
    public OptionalLong caughtUpMs(UUID topicId) {
        return mirror(topicId)
                .filter(mirror -> mirror.index() <= checkpoint.index())
                .map(_ -> checkpoint.caughtUpMs(topicId))
                .orElseGet(OptionalLong::empty);
    }

    /** Whether a partition is stored as diverged, which shows that the source has lost state. */
    public boolean hasDiverged() {
        return mirrors.values().stream()
                .flatMap(mirror -> mirror.gaps().stream())
                .anyMatch(gap -> gap.cause() == MirrorGap.Cause.DIVERGED);
    }

    public Link withDefinition(Definition next, long index) {
        return new Link(id, name, index, next, state, stateSinceMs, mirrors, checkpoint, items, problems);
    }

    public Link withState(State next, long nowMs, long index) {
        return new Link(id, name, index, definition, next, nowMs, mirrors, checkpoint, items, problems);
    }

    public Link withMirror(UUID topicId, MirrorTopic mirror) {
        return withMirrors(persistent(mirrors).plus(topicId, mirror));
    }

    public Link withoutMirror(UUID topicId) {
        return withMirrors(persistent(mirrors).minus(topicId));
    }

    public Link withCheckpoint(LinkCheckpoint next) {
        return new Link(id, name, epoch, definition, state, stateSinceMs, mirrors, next, items, problems);
    }

    public Link withItems(List<String> claimed, List<String> released) {
        Set<String> next = ((TreePSet<String>) items).minusAll(released).plusAll(claimed);
        return new Link(id, name, epoch, definition, state, stateSinceMs, mirrors, checkpoint, next, problems);
    }

    public Link withProblems(List<StoredProblem> next) {
        return new Link(id, name, epoch, definition, state, stateSinceMs, mirrors, checkpoint, items, next);
    }

    private Link withMirrors(Map<UUID, MirrorTopic> next) {
        return new Link(id, name, epoch, definition, state, stateSinceMs, next, checkpoint, items, problems);
    }

    private static PMap<UUID, MirrorTopic> persistent(Map<UUID, MirrorTopic> mirrors) {
        return mirrors instanceof PMap<UUID, MirrorTopic> shared ? shared : HashTreePMap.from(mirrors);
    }
}
