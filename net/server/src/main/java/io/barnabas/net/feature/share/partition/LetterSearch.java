package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.config.GroupConfigs;

/**
 * Finds the dead letters that former leaders of this node's partitions have left unwritten, and opens those partitions, which
 * otherwise only a member of the group does.
 */
public final class LetterSearch {

    private final Broker broker;
    private final SharedPartitions partitions;

    public LetterSearch(Broker broker, ShareSessions sessions) {
        this.broker = broker;
        this.partitions = sessions.partitions();
    }

    public void search() {
        MetadataImage image = broker.quorum().image();
        image.configs().forEach((resource, settings) -> {
            if (resource instanceof ConfigResource.Group(String group)
                    && !settings.getOrDefault(GroupConfigs.DEAD_LETTER_TOPIC.name(), "")
                            .isEmpty()) {
                int limit = ShareSettings.of(broker, group).limits().maxDeliveries();
                broker.quorum().groupRecords().progress(group).stream()
                        .filter(progress ->
                                progress.runs().stream().anyMatch(run -> !run.done() && run.deliveries() >= limit))
                        .forEach(progress -> open(image, progress));
            }
        });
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
