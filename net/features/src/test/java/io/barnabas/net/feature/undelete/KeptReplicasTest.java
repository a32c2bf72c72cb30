package io.barnabas.net.feature.undelete;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptReplicasTest {
    @TempDir
    Path directory;

    @Test
    void aDeletedTopicIsErasedAfterADayAndNotBefore() throws Exception {
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
            long dayAgoMs = broker.clock().nowMs() - Duration.ofDays(1).toMillis();
            long hourMs = Duration.ofHours(1).toMillis();
            broker.quorum()
                    .apply(new KeptTopicCommand.DeleteAndKeep(
                            broker.createTopic("old", 1).id(), dayAgoMs - hourMs));
            broker.quorum()
                    .apply(new KeptTopicCommand.DeleteAndKeep(
                            broker.createTopic("recent", 1).id(), dayAgoMs + hourMs));

            new KeptReplicas(broker, broker.quorum(), broker.partitions())
                    .task()
                    .step()
                    .run();

            assertThat(broker.image().keptTopics().byId().values())
                    .extracting(kept -> kept.topic().name())
                    .containsExactly("recent");
        }
    }
}
