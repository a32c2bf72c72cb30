package io.barnabas.net.node.recovery;

import io.barnabas.net.kafka.Broker;
import io.barnabas.net.topic.OffsetLimits;
import java.util.List;
import java.util.Map;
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

    private static String sentence(OffsetLimits.Lowered change) {
        return "group " + change.group() + " had read " + change.topic() + ":" + change.partition() + " up to offset "
                + change.from() + "; its offset is reset to the end of the recovered log, " + change.to();
    }
}
