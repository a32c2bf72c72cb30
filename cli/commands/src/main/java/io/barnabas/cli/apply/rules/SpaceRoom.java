package io.barnabas.cli.apply.rules;

import io.barnabas.net.admin.message.SpaceMessages;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds up the partitions that a plan gives each space. The cluster validates each topic as if it were the only one. */
public final class SpaceRoom {
    private SpaceRoom() {}

    /** Returns the changes that add partitions. */
    public static List<Change> growth(List<Change> changes) {
        return changes.stream()
                .filter(change -> change.action() instanceof Action.CreateTopic
                        || change.action() instanceof Action.AddPartitions)
                .toList();
    }

    /** Returns the first change for which a space has no room, and the reason. */
    public static Optional<Map.Entry<Change, String>> excess(SpaceMessages.Use use, List<Change> growth) {
        SpaceMessages.Definition space = use.space();
        long limit = space.totals().getOrDefault(SpaceMessages.PARTITIONS, Long.MAX_VALUE);
        long used = use.used().getOrDefault(SpaceMessages.PARTITIONS, 0L);
        long wanted = used;
        for (Change change : growth) {
            if (space.hasTopic(change.resource().name())) {
                wanted += added(change, space);
                if (wanted > limit) {
                    return Optional.of(
                            Map.entry(
                                    change,
                                    "space '" + space.prefix() + "' may have " + limit + " partitions, has " + used
                                            + ", and would have " + wanted
                                            + " with the topics up to this one; if the file raises the limit, apply it with --only spaces first"));
                }
            }
        }
        return Optional.empty();
    }

    /** A topic that takes the nodes' default has at least one partition. */
    private static int added(Change change, SpaceMessages.Definition space) {
        return switch (change.action()) {
            case Action.CreateTopic(Configuration.Layout layout) ->
                layout.partitions()
                        .orElse(Integer.parseInt(space.defaults().getOrDefault(SpaceMessages.PARTITIONS, "1")));
            case Action.AddPartitions(int total) ->
                total - Integer.parseInt(change.before().orElseThrow());
            default -> 0;
        };
    }
}
