package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.TopicSize;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalMessageTest {

    private static final AppendOutcome.Refused FULL = new AppendOutcome.Refused(
            AppendRefusal.STORAGE_FAILED,
            "full",
            List.of(),
            List.of(new TopicSize("salaries", 3L << 30), new TopicSize("clicks", 1 << 20)));

    private record Only(String topic) implements Access {
        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return name.equals(topic);
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return true;
        }

        @Override
        public Access quietly() {
            return this;
        }
    }

    @Test
    void aProducerLearnsOnlyOfTheLargestTopicsThatItMayDescribe() {
        assertThat(RefusalMessage.of(FULL, Access.OPEN))
                .isEqualTo("full. Largest topics: salaries (3.0 GB), clicks (1.0 MB)");
        assertThat(RefusalMessage.of(FULL, new Only("clicks"))).isEqualTo("full. Largest topics: clicks (1.0 MB)");
        assertThat(RefusalMessage.of(FULL, new Only("other"))).isEqualTo("full");
    }
}
