package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class TieredMirrorTest {

    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);

    /** If each attempt of the link ended at the next download, its pauses would add up to more than 30 s. */
    private static final int OBJECTS = 30;

    @TempDir
    static Path bucket;

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @Test
    void mirroringResumesSoonWhenTheLastRecordsAreInManyObjects() throws Exception {
        for (ClusterFixture cluster : List.of(SOURCE, STANDBY)) {
            cluster.succeed("config set nodes storage.url=" + bucket + " storage.backup.interval.ms=1000");
        }
        SOURCE.succeed("topic create clicks --partitions 1 --config remote.storage.enable=true"
                + " --config local.retention.ms=1 --config segment.ms=1");
        STANDBY.succeed("link create paris --from " + SOURCE.bootstrap());
        for (int i = 0; i < OBJECTS; i++) {
            int end = i + 1;
            SOURCE.write(CLICKS, i, end);
            soon().until(() -> offset(OffsetSpec.earliestPendingUpload()) == end);
        }
        soon().until(() -> offset(OffsetSpec.earliestLocal()) == OBJECTS);
        STANDBY.nodes().stopAll();
        STANDBY.nodes().startAll();

        SOURCE.write(CLICKS, OBJECTS, OBJECTS + 1);

        soon().atMost(Duration.ofSeconds(20)).until(() -> offset(OffsetSpec.latest()) > OBJECTS);
        assertThat(STANDBY.read(CLICKS)).hasSize(OBJECTS + 1);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(40)).ignoreExceptions();
    }

    private static long offset(OffsetSpec which) throws Exception {
        return STANDBY.admin()
                .listOffsets(Map.of(CLICKS, which))
                .partitionResult(CLICKS)
                .get()
                .offset();
    }
}
