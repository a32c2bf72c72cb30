package io.barnabas.metadata.rules.image;

import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Decides when nothing may be deleted automatically. After a recovery the settings may be older than the operator's last
 * changes, so the whole cluster waits for a confirmation. It also waits for the nodes that the {@link
 * ClusterDefaults} await, since they may keep more. During a reverse, the link's topics have records that are not saved
 * yet. So has a topic with {@link StuckLetters}. Deletions that a client requests are never held.
 */
public final class DeletionHold {

    private DeletionHold() {}

    /** Returns an image in which deletions wait until the operator has confirmed the settings. */
    public static MetadataImage untilConfirmed(MetadataImage image) {
        return image.withRecovery(RecoveryState.of(image).withSettingsUnconfirmed(true));
    }

    /** Whether the hold covers all topics, the committed offsets and the backups. */
    public static boolean coversCluster(MetadataImage image) {
        return isUnconfirmed(image) || !image.defaults().awaited().isEmpty();
    }

    /** Whether the operator has yet to confirm the settings after a recovery. */
    public static boolean isUnconfirmed(MetadataImage image) {
        return RecoveryState.of(image).areSettingsUnconfirmed();
    }

    /** Whether a topic keeps its records, whatever its settings are. */
    public static boolean covers(MetadataImage image, UUID topicId) {
        return coversCluster(image)
                || StuckLetters.covers(image, topicId)
                || reversingTopics(image).stream().anyMatch(ids -> ids.contains(topicId));
    }

    /** Whether the hold may cover other topics in one image than in another. */
    public static boolean differs(MetadataImage before, MetadataImage after) {
        return coversCluster(before) != coversCluster(after)
                || !before.safety().stuckLetters().equals(after.safety().stuckLetters())
                || !reversingTopics(before).equals(reversingTopics(after));
    }

    private static List<Set<UUID>> reversingTopics(MetadataImage image) {
        return image.links().all().stream()
                .filter(link -> link.state() == Link.State.REVERSING)
                .map(link -> link.mirrors().keySet())
                .toList();
    }
}
