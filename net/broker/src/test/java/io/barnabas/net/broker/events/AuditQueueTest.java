package io.barnabas.net.broker.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditQueueTest {

    private long nowMs = 1_000;
    private final AuditQueue queue = new AuditQueue(1, () -> nowMs);

    @BeforeEach
    void open() {
        queue.open(() -> MetadataImage.EMPTY.withFeatureLevel(FeatureLevels.NEWEST));
    }

    private List<AuditEntry> waiting() {
        return queue.oldest(Long.MAX_VALUE);
    }

    @Test
    void equalRejectionsOfAMinuteAreOneEntryAndACountIsNotLostWhileItIsProposed() {
        queue.rejected("User:anna", "h", "DeleteTopics", "a");
        List<AuditEntry> proposed = waiting();
        queue.rejected("User:anna", "h", "DeleteTopics", "a");
        queue.rejected("User:anna", "h", "DeleteTopics", "b");
        queue.stored(proposed);
        nowMs += 60_000;
        queue.rejected("User:anna", "h", "DeleteTopics", "a");

        assertThat(waiting())
                .extracting(entry -> entry.text() + " x" + entry.count())
                .containsExactly("DeleteTopics a x2", "DeleteTopics b x1", "DeleteTopics a x1");
    }

    @Test
    void aUserWithEndlessNamesLeavesRoomForTheRejectionsOfOthers() {
        for (int i = 0; i < 1_000; i++) {
            queue.rejected("User:ben", "h", "CreateTopics", "for " + i);
        }
        queue.rejected("User:anna", "h", "CreateTopics", "for orders");

        assertThat(waiting())
                .hasSize(22)
                .extracting(entry -> entry.text() + " x" + entry.count())
                .endsWith("CreateTopics for further names x980", "CreateTopics for orders x1");
    }

    @Test
    void withoutAQuorumRejectionsLeaveRoomForChangesAndWhatDoesNotFitIsAGap() {
        String text = "x".repeat(3_900);
        for (int i = 0; i < 5_000; i++) {
            nowMs += 1_000;
            queue.rejected("User:" + i, "h", "CreateTopics", text);
        }
        for (int i = 0; i < 5_000; i++) {
            queue.changed("User:anna", "h", text);
        }

        long taken = waiting().stream()
                .filter(entry -> entry.kind() == AuditEntry.Kind.CHANGE)
                .count();
        assertThat(taken).isBetween(500L, 600L);
        assertThat(waiting().getLast().kind()).isEqualTo(AuditEntry.Kind.GAP);
        assertThat(waiting().getLast().count()).isEqualTo(5_000 - taken);
        queue.stored(waiting());
        queue.changed("User:anna", "h", "again");
        assertThat(waiting()).extracting(AuditEntry::text).containsExactly("again");
    }

    @Test
    void anEarlierLevelGetsNoEntries() {
        queue.open(() -> MetadataImage.EMPTY.withFeatureLevel(10));
        queue.changed("User:anna", "h", "a change");
        queue.rejected("User:anna", "h", "DeleteTopics", "");

        assertThat(waiting()).isEmpty();
    }
}
