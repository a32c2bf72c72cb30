package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.config.GroupConfigs;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the dead letters that former leaders of this node's partitions have left unwritten, and opens those partitions, which
 * otherwise only a member of the group does.
 */
public final class LetterSearch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LetterSearch.class);
    private static final long PAUSE_S = 10;

    private final Broker broker;
    private final SharedPartitions partitions;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("dead-letter-search").factory());

    public LetterSearch(Broker broker, ShareSessions sessions) {
        this.broker = broker;
        this.partitions = sessions.partitions();
    }

    public void start() {
        var _ = timer.scheduleWithFixedDelay(this::search, 0, PAUSE_S, TimeUnit.SECONDS);
    }

    private void search() {
        try {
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
        } catch (RuntimeException e) {
            LOG.warn("the search for unwritten dead letters failed; retrying in {} s", PAUSE_S, e);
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

    @Override
    public void close() {
        timer.close();
    }
}
