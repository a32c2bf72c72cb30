package io.barnabas.net.feature.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.metrics.GroupLagReader;
import io.barnabas.net.broker.security.access.AccessControl;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedTopicCountersTest {

    @Test
    void theCountersOfADeletedTopicGoWithoutAScrape(@TempDir Path directory) throws Exception {
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.createTopic("kept", 1);
            UUID deleted = broker.createTopic("deleted", 1).id();
            broker.traffic().of("kept").written(1, 1);
            broker.traffic().of("deleted").written(1, 1);
            broker.quorum().apply(new MetadataCommand.DeleteTopic(deleted));

            new ChartHistory(
                            broker,
                            broker.traffic(),
                            new GroupLagReader(broker, broker.groups()),
                            new AccessControl(AccessControl.Settings.NONE, () -> AccessRules.NONE))
                    .remember();

            assertThat(broker.traffic().topics()).containsOnlyKeys("kept");
        }
    }
}
