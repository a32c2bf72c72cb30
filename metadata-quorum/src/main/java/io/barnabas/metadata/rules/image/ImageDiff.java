package io.barnabas.metadata.rules.image;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions that differ between two images. The work grows with the number of topics and of changed partitions, not
 * with that of all partitions. It is correct for any two images, also when one was loaded from a snapshot and shares nothing.
 */
@SuppressWarnings("ReferenceEquality") // what a command has not touched is shared
public final class ImageDiff {

    private final BiPredicate<PartitionInfo, PartitionInfo> isSame;
    private final List<UUID> changed = new ArrayList<>();

    private ImageDiff(BiPredicate<PartitionInfo, PartitionInfo> isSame) {
        this.isSame = isSame;
    }

    /**
     * Returns the {@link PartitionIds ids} of the partitions that were created, deleted or changed, and of all partitions of a
     * topic whose settings have changed.
     *
     * @param isSame whether two versions of a partition are the same for the caller
     */
    public static List<UUID> partitions(
            MetadataImage before, MetadataImage after, BiPredicate<PartitionInfo, PartitionInfo> isSame) {
        ImageDiff diff = new ImageDiff(isSame);
        if (before.topics() != after.topics()) {
            diff.merge(
                    before.topics().values().iterator(), after.topics().values().iterator());
        }
        return diff.changed;
    }

    /** Walks through two sequences of topics that are sorted by name. */
    private void merge(Iterator<TopicInfo> before, Iterator<TopicInfo> after) {
        TopicInfo old = next(before);
        while (after.hasNext()) {
            TopicInfo now = after.next();
            while (old != null && old != now && old.name().compareTo(now.name()) < 0) {
                addAll(old);
                old = next(before);
            }
            if (old != null && old.name().equals(now.name())) {
                compare(old, now);
                old = next(before);
            } else {
                addAll(now);
            }
        }
        for (; old != null; old = next(before)) {
            addAll(old);
        }
    }

    private static @Nullable TopicInfo next(Iterator<TopicInfo> topics) {
        return topics.hasNext() ? topics.next() : null;
    }

    private void compare(TopicInfo old, TopicInfo now) {
        if (old == now) {
            return;
        }
        if (!old.id().equals(now.id())) {
            addAll(old);
            addAll(now);
        } else if (!old.configs().equals(now.configs())) {
            addAll(old.partitions().size() > now.partitions().size() ? old : now);
        } else {
            PartitionList before = PartitionList.copyOf(old.partitions());
            PartitionList after = PartitionList.copyOf(now.partitions());
            int common = Math.min(before.size(), after.size());
            before.forEachDifference(after, number -> {
                if (number >= common || !isSame.test(before.get(number), after.get(number))) {
                    changed.add(PartitionIds.of(now.id(), number));
                }
            });
        }
    }

    private void addAll(TopicInfo topic) {
        for (int number = 0; number < topic.partitions().size(); number++) {
            changed.add(PartitionIds.of(topic.id(), number));
        }
    }
}
