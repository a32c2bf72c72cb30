package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.ReplicaAccess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the dead letters that former leaders of this node's partitions have left unwritten, and opens those partitions, which
 * otherwise only a member of the group does. Reports the partitions with {@link StuckLetters}.
 */
public final class LetterSearch {

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final SharedPartitions partitions;
    private final ShareSessions sessions;

    /** The start offsets of the partitions in which the last search has found letters. */
    private Map<SharePlace, Long> startOffsets = Map.of();

    public LetterSearch(ReplicaAccess broker, MetadataQuorum quorum, ShareSessions sessions) {
        this.broker = broker;
        this.quorum = quorum;
        this.sessions = sessions;
        this.partitions = sessions.partitions();
    }

    public void search() {
        MetadataImage image = broker.image();
        Map<SharePlace, Long> found = new HashMap<>();
        for (String group : LetterTopics.byGroup(image).keySet()) {
            int limit = ShareSettings.of(broker, group).limits().maxDeliveries();
            for (ShareProgress progress : quorum.groupRecords().progress(group)) {
                if (progress.runs().stream().anyMatch(run -> !run.done() && run.deliveries() >= limit)) {
                    image.topic(progress.topic())
                            .ifPresent(topic -> found.put(
                                    new SharePlace(group, topic.id(), progress.partition()), progress.startOffset()));
                    open(image, progress);
                }
            }
        }
        // A new leader has not tried these letters yet. A group that advances only has letters in passing.
        Set<StuckLetters> undecided = new HashSet<>();
        found.forEach((place, start) -> {
            if (startOffsets.getOrDefault(place, start).equals(start)) {
                undecided.add(new StuckLetters(place.topicId(), place.partition()));
            }
        });
        startOffsets = found;
        updateHolds(image, undecided);
    }

    private void updateHolds(MetadataImage image, Set<StuckLetters> undecided) {
        Set<StuckLetters> stored = StuckLetters.all(image);
        Set<StuckLetters> needed = sessions.unwrittenDeadLetters().stream()
                .flatMap(stuck ->
                        image
                                .topic(stuck.topic())
                                .map(topic -> new StuckLetters(topic.id(), stuck.partition()))
                                .stream())
                .collect(Collectors.toSet());
        // The holds of a mirror topic come from its source.
        Predicate<StuckLetters> isOwn =
                hold -> image.links().owner(hold.topicId()).isEmpty();
        List<StuckLetters> added = needed.stream()
                .filter(isOwn)
                .filter(hold -> !stored.contains(hold))
                .toList();
        List<StuckLetters> released = stored.stream()
                .filter(isOwn)
                .filter(hold -> !needed.contains(hold) && !undecided.contains(hold))
                .filter(hold -> image.topic(hold.topicId()).isEmpty()
                        || broker.leaderOf(hold.topicId(), hold.partition()).local())
                .toList();
        if (!added.isEmpty() || !released.isEmpty()) {
            if (quorum.propose(new SafetyCommand.ChangeStuckLetters(added, released))
                            .join()
                    instanceof CommandResult.Refused refused) {
                throw AdminException.refused(
                        "the records of unwritten dead letters cannot be kept: " + refused.message());
            }
        }
    }

    private void open(MetadataImage image, ShareProgress progress) {
        image.topic(progress.topic())
                .ifPresent(topic -> broker.replica(topic.id(), progress.partition())
                        .ifPresent(replica -> {
                            var leadership = replica.leadership();
                            if (leadership.local()) {
                                partitions.of(
                                        new SharePlace(progress.group(), topic.id(), progress.partition()),
                                        replica,
                                        leadership.epoch());
                            }
                        }));
    }
}
