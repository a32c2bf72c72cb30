package io.barnabas.metadata.rules.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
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

    @Test
    void eachOfManyHoldsIsFound() {
        SplittableRandom random = new SplittableRandom(1);
        List<UUID> topics = Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()))
                .limit(20_000)
                .toList();
        List<UUID> stuck = topics.subList(0, 10_000);
        MetadataImage held = MetadataImage.EMPTY.withSafety(SafetyState.NONE.withStuckLetters(
                stuck.stream().flatMap(id -> Stream.of(new StuckLetters(id, 7), new StuckLetters(id, 2)))));

        assertThat(topics.stream().filter(id -> DeletionHold.covers(held, id)).toList())
                .isEqualTo(stuck);
    }
}
