package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.health.rules.PartitionHealth;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.kafka.PartitionEnds;
import io.barnabas.net.topic.OffsetLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Sets groups back that have read further than a recovered log goes. New records get the offsets of the lost ones, and those
 * groups would skip them. No client may be served meanwhile.
 */
record GroupRewind(Broker broker) {

    /**
     * Returns a sentence for each position that was changed.
     *
     * @param offline the partitions to leave out
     * @throws ExecutionException when a leader does not answer, or the positions were not written
     */
    List<String> limitToLogs(List<PartitionHealth> offline) throws InterruptedException, ExecutionException {
        return new OffsetLimits(broker.quorum())
                .lowerTo(ends(offline)).stream().map(GroupRewind::sentence).toList();
    }

    private static String sentence(OffsetLimits.Lowered change) {
        return "group " + change.group() + " had read " + change.topic() + ":" + change.partition() + " up to offset "
                + change.from() + "; its offset is reset to the end of the recovered log, " + change.to();
    }

    private Map<TopicPartition, Long> ends(List<PartitionHealth> offline)
            throws InterruptedException, ExecutionException {
        Set<TopicPartition> leftOut = offline.stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .collect(Collectors.toSet());
        List<TopicPartition> online = new ArrayList<>();
        for (TopicInfo topic : broker.quorum().image().topics().values()) {
            topic.partitions()
                    .forEach(partition -> online.add(new TopicPartition(topic.name(), partition.partition())));
        }
        online.removeAll(leftOut);
        Map<TopicPartition, Long> ends =
                new PartitionEnds(broker).atLeaders(online).get();
        Optional<TopicPartition> silent = online.stream()
                .filter(partition -> !ends.containsKey(partition))
                .findFirst();
        if (silent.isPresent()) {
            throw new ExecutionException(new IOException("no leader has reported the end offset of " + silent.get()));
        }
        return ends;
    }
}
