package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.image.Space;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/** The groups of a shard, with the deadlines, offsets and settings that they share. */
final class Groups {

    private final NavigableMap<String, Group> byId = new TreeMap<>();
    private final Deadlines deadlines = new Deadlines();
    private final CommittedOffsets offsets;
    private final Supplier<UUID> randomIds;
    private final Supplier<GroupSettings> settings;

    Groups(Supplier<GroupSettings> settings, CommittedOffsets offsets, Supplier<UUID> randomIds) {
        this.settings = settings;
        this.offsets = offsets;
        this.randomIds = randomIds;
    }

    Optional<Group> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Adds a group, or replaces the one with its id. */
    void put(Group group) {
        byId.put(group.id(), group);
    }

    void remove(String id) {
        byId.remove(id);
    }

    /** Removes a group without members, with all its records. */
    void forget(Group group, Turn turn) {
        group.close();
        remove(group.id());
        turn.write(new GroupRecord.GroupRemoved(group.id()));
    }

    int count(String prefix) {
        return byId.subMap(prefix, Space.after(prefix)).size();
    }

    Collection<Group> all() {
        return byId.values();
    }

    /** Returns the group with the next higher id, or the first group if there is no id. */
    Optional<Group> after(Optional<String> id) {
        return Optional.ofNullable(id.isEmpty() ? byId.firstEntry() : byId.higherEntry(id.get()))
                .map(Map.Entry::getValue);
    }

    Deadlines deadlines() {
        return deadlines;
    }

    CommittedOffsets offsets() {
        return offsets;
    }

    UUID randomId() {
        return randomIds.get();
    }

    GroupSettings settings() {
        return settings.get();
    }
}
