package io.barnabas.net.node.recovery;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.node.recovery.rules.Loss;
import io.barnabas.net.text.SkippedInput;
import io.barnabas.net.text.Words;
import io.barnabas.net.topic.OffsetLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/**
 * Sets groups back that have read further than a recovered log goes. New records get the offsets of the lost ones, and those
 * groups would skip them. No client may be served meanwhile.
 */
record GroupRewind(Broker broker) {

    /**
     * Returns a sentence for each position that was changed.
     *
     * @param ends the ends of the partitions that serve
     * @throws ExecutionException when the positions were not written
     */
    List<String> limitToLogs(Map<TopicPartition, Long> ends) throws InterruptedException, ExecutionException {
        return new OffsetLimits(broker.quorum())
                .lowerTo(ends).stream().map(GroupRewind::sentence).toList();
    }

    /**
     * Names the groups whose offsets may be newer than their output. The metadata has neither a group's earlier offsets nor the
     * topics that its application writes to, so only the operator can rewind them.
     *
     * @param areComplete whether there are no other losses; an earlier release did not store them
     */
    Optional<String> warning(List<Loss> losses, boolean areComplete) {
        GroupRecords store = broker.quorum().groupRecords();
        Set<String> groups = new TreeSet<>();
        for (int shard = 0; shard < GroupShards.COUNT; shard++) {
            store.groupsWithPositions(shard).forEach(groups::add);
        }
        if (groups.isEmpty() || (losses.isEmpty() && areComplete)) {
            return Optional.empty();
        }
        String output = areComplete
                ? Words.some(losses.stream().map(Loss::partition).distinct().toList())
                : "a partition that lost its majority";
        // Clients choose the names of groups, and this text goes to terminals and logs.
        return Optional.of(SkippedInput.warning(output) + " These groups may be affected: "
                + String.join(", ", groups).replaceAll("\\p{Cc}", "?"));
    }

    private static String sentence(OffsetLimits.Lowered change) {
        return "group " + change.group() + " had read " + change.topic() + ":" + change.partition() + " up to offset "
                + change.from() + "; its offset is reset to the end of the recovered log, " + change.to();
    }
}
