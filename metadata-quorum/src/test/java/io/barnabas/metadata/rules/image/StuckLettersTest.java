package io.barnabas.metadata.rules.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StuckLettersTest {

    @Test
    void aHoldCoversOnlyItsTopic() {
        StuckLetters hold = new StuckLetters(new UUID(1, 1), 3);
        MetadataImage held = MetadataImage.EMPTY.withSafety(SafetyState.NONE.withStuckLetters(Stream.of(hold)));

        assertThat(StuckLetters.all(held)).containsExactly(hold);
        assertThat(DeletionHold.covers(held, hold.topicId())).isTrue();
        assertThat(DeletionHold.covers(held, new UUID(1, 2))).isFalse();
        assertThat(DeletionHold.differs(held, MetadataImage.EMPTY)).isTrue();
    }
}
