package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.ImageDiff;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Follows a sequence of images, to find until when partitions had a surviving replica in their ISR. */
final class IsrHistory {

    private final MetadataImage last;
    private final Set<Integer> survivors;
    private final Set<UUID> partitions;
    private final Set<UUID> inSync = new HashSet<>();
    private final Map<UUID, Long> leftMs = new HashMap<>();
    private @Nullable MetadataImage previous;

    /** @param last the newest image, which has the partitions */
    IsrHistory(MetadataImage last, Set<Integer> survivors, Set<UUID> partitions) {
        this.last = last;
        this.survivors = survivors;
        this.partitions = partitions;
    }

    void add(MetadataImage image, long nowMs) {
        Collection<UUID> changed = previous == null
                ? partitions
                : ImageDiff.partitions(
                        previous, image, (one, other) -> one.members().equals(other.members()));
        previous = image;
        for (UUID id : changed) {
            if (!partitions.contains(id)) {
                continue;
            }
            // A partition that does not exist yet has nothing to lose.
            if (image.partitionOf(id).map(then -> hasSurvivor(id, then)).orElse(true)) {
                inSync.add(id);
            } else if (inSync.remove(id)) {
                leftMs.put(id, nowMs);
            }
        }
    }

    /** A replica that was created again since then has another name, and may lack what its predecessor had. */
    private boolean hasSurvivor(UUID id, PartitionInfo then) {
        PartitionMembers now = last.partitionOf(id).orElseThrow().members();
        PartitionMembers members = then.members();
        return survivors.stream()
                .flatMap(node -> now.nameOn(node).stream())
                .anyMatch(name -> members.current().contains(name)
                        && (members.next().isEmpty() || members.next().contains(name)));
    }

    /** Returns the times by partition id, without the partitions that had no such replica in any of the images. */
    Map<UUID, Long> inSyncUntil(long endMs) {
        add(last, endMs);
        Map<UUID, Long> until = new HashMap<>(leftMs);
        inSync.forEach(id -> until.put(id, endMs));
        return until;
    }
}
