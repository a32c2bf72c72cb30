package io.barnabas.cli.shared;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Reads log start offsets for the lag of groups: deleted records are not lag. */
public final class LogStarts {

    private static final int TIMEOUT_MS = 3_000;

    private LogStarts() {}

    /** Returns the log start offsets that are known now. That of a tiered partition is not while its bucket cannot be read. */
    public static Map<TopicPartition, Long> known(ClusterClient cluster, Admin admin, Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, OffsetSpec.earliest()));
        ListOffsetsResult answers = admin.listOffsets(wanted, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                starts.put(
                        partition,
                        cluster.get(answers.partitionResult(partition)).offset());
            } catch (CommandFailedException e) {
                // All records behind the position count as lag then.
            }
        }
        return starts;
    }
}
