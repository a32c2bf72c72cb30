package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Recognizes the original of a copy by its id. */
class OriginTest {

    private static final Origin FIRST = Origin.of("old", new Uuid(7, 1));
    private static final Origin WITHOUT_ID = Origin.of("old", Uuid.ZERO_UUID);

    @Test
    void aCopyRemembersItsClusterAndTopic() {
        for (Origin origin : List.of(FIRST, WITHOUT_ID)) {
            assertThat(Origin.parse("old", origin.toString())).contains(origin);
            assertThat(Origin.parse("ol", origin.toString())).isEmpty();
        }
        assertThat(Origin.parse("old", "")).isEmpty();
        assertThat(Origin.parse("old", "restore:old/orders")).isEmpty();
    }

    @Test
    void onlyTwoIdsProveThatATopicWasReplaced() {
        assertThat(FIRST.isAnotherTopicThan(Origin.of("old", new Uuid(7, 2)))).isTrue();
        assertThat(FIRST.isAnotherTopicThan(FIRST)).isFalse();
        assertThat(FIRST.isAnotherTopicThan(WITHOUT_ID)).isFalse();
        assertThat(WITHOUT_ID.isAnotherTopicThan(FIRST)).isFalse();
    }
}
