package io.barnabas.net.node.rules;

import io.barnabas.metadata.rules.image.ImageDiff;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The partitions that a node waits for after its start. A partition is checked until it is done once, and not again: under
 * load each replica lacks something now and then.
 */
public final class PendingPartitions {

    /** The outcome of a check. */
    public enum State {
        AWAITED,
        /** Not waited for now, but checked again. */
        SKIPPED,
        DONE
    }

    /** The pause after a check, for each partition that is left: 100,000 of them are checked every three seconds. */
    private static final long PAUSE_PER_PARTITION_NS = 30_000;

    private final Predicate<PartitionInfo> counts;
    private final Set<UUID> pending = new LinkedHashSet<>();
    private final Set<UUID> done = new HashSet<>();
    private MetadataImage seen = MetadataImage.EMPTY;

    /** @param counts whether the node has to wait for a partition at all; depends on its replicas, not on its leader */
    public PendingPartitions(Predicate<PartitionInfo> counts) {
        this.counts = counts;
    }

    /** Checks the partitions that are not done, and returns the names of those that are waited for. */
    public List<String> awaited(MetadataImage image, BiFunction<UUID, PartitionInfo, State> check) {
        for (UUID id : ImageDiff.partitions(seen, image, PartitionInfo::hasSameReplicas)) {
            if (!done.contains(id) && image.partitionOf(id).filter(counts).isPresent()) {
                pending.add(id);
            } else {
                pending.remove(id);
            }
        }
        seen = image;
        List<UUID> awaited = new ArrayList<>();
        pending.removeIf(id -> {
            State state = check.apply(id, image.partitionOf(id).orElseThrow());
            if (state == State.AWAITED) {
                awaited.add(id);
            } else if (state == State.DONE) {
                done.add(id);
            }
            return state == State.DONE;
        });
        return names(image, awaited);
    }

    /** Returns the least time between two checks that keeps their cost small. */
    public long pauseNs() {
        return pending.size() * PAUSE_PER_PARTITION_NS;
    }

    /** Callers show only the first few names, so each is made when it is read. */
    private static List<String> names(MetadataImage image, List<UUID> ids) {
        return new AbstractList<>() {
            @Override
            public String get(int index) {
                UUID id = ids.get(index);
                return image.topicOf(id).orElseThrow().name() + "-" + PartitionIds.partition(id);
            }

            @Override
            public int size() {
                return ids.size();
            }
        };
    }

    /** Returns the first few of some names, and how many more there are. */
    public static String summary(List<String> names, int shown) {
        return String.join(", ", names.subList(0, Math.min(names.size(), shown)))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }
}
