package io.barnabas.cli.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;

class PartitionRepairCommandTest {

    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);
    private static final ReplicaInfo REPLICA = new ReplicaInfo(100, 0, false);

    @Test
    void aReplicaOfAnOfflineDirectoryIsMadeAnewInOneThatWorks() {
        LogDirDescription home = new LogDirDescription(null, Map.of(CLICKS, REPLICA, OTHER, REPLICA), 1_000, 10);
        LogDirDescription offline = new LogDirDescription(new KafkaStorageException(), Map.of(CLICKS, REPLICA));
        LogDirDescription busy = new LogDirDescription(null, Map.of(OTHER, REPLICA), 1_000, 900);
        LogDirDescription small = new LogDirDescription(null, Map.of(), 1_000, 10);
        LogDirDescription roomy = new LogDirDescription(null, Map.of(), 1_000, 500);

        assertThat(PartitionRepairCommand.directory(CLICKS, Map.of("/1", home, "/2", roomy)))
                .hasValue("/1");
        assertThat(PartitionRepairCommand.directory(
                        CLICKS, Map.of("/1", offline, "/2", busy, "/3", small, "/4", roomy)))
                .hasValue("/4");
        assertThat(PartitionRepairCommand.directory(CLICKS, Map.of("/1", offline)))
                .isEmpty();
    }
}
