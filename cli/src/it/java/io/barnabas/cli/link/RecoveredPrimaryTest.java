package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.log.directory.PartitionProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.util.DefaultLocale;

/** Reverses a link after the new primary has lost the records of one compacted topic, which the old cluster still has. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class RecoveredPrimaryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final TopicPartition DAMAGED = new TopicPartition("damaged", 0);
    private static final TopicPartition INTACT = new TopicPartition("intact", 0);
    private static final List<TopicPartition> BOTH = List.of(DAMAGED, INTACT);

    @RegisterExtension
    static final ClusterFixture OLD = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture PRIMARY = ClusterFixture.withLogins(1);

    @Test
    void onlyTheRecordsOfTheIntactTopicAreErased() throws Exception {
        for (TopicPartition partition : BOTH) {
            OLD.succeed("topic create " + partition.topic() + " --partitions 1 --config cleanup.policy=compact");
            OLD.write(partition, 0, 5);
        }
        PRIMARY.succeed("link create paris --from " + OLD.bootstrap());
        await().atMost(TIMEOUT)
                .until(() -> BOTH.stream().allMatch(one -> PRIMARY.read(one).size() == 5));
        PRIMARY.succeed("link failover paris --yes");
        for (TopicPartition partition : BOTH) {
            OLD.write(partition, 5, 7);
        }
        List<String> all = OLD.read(DAMAGED);
        PRIMARY.nodes().stopAll();
        try (Stream<Path> replicas =
                Files.list(PRIMARY.files().nodes().getFirst().home().resolve("data/partitions"))) {
            for (Path replica : replicas.toList()) {
                if (PartitionProperties.read(replica).topic().equals(DAMAGED.topic())) {
                    Utils.delete(replica.toFile());
                }
            }
        }
        PRIMARY.nodes().startAll();
        await().atMost(TIMEOUT).untilAsserted(() -> PRIMARY.succeed("partition recover damaged:0 --yes"));

        PRIMARY.succeed("link reverse paris --yes");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(OLD.setAside()).hasSize(1));
        OLD.succeed("set-aside restore damaged --as restored");
        assertThat(OLD.read(new TopicPartition("restored", 0))).hasSize(7).isEqualTo(all);
    }
}
