package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.share.GivenUp;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnwrittenLettersTest {

    private final UnwrittenLetters letters = new UnwrittenLetters();

    private static GivenUp run(long first, long last) {
        return new GivenUp(first, last, 1, GivenUp.Reason.REJECTED);
    }

    @Test
    void aRefusedRecordIsOvertakenAndReportedUntilItIsWritten() {
        letters.reconsider("old", 0, 0);
        letters.refused(3, "too large");
        assertThat(letters.next(List.of(run(1, 9)), 0)).contains(run(1, 2));
        assertThat(letters.next(List.of(run(3, 9)), 0)).contains(run(4, 9));

        List<GivenUp> left = List.of(run(3, 3));
        letters.reconsider("old", 0, 5_000);
        assertThat(letters.next(left, 5_000)).isEmpty();
        letters.reconsider("new", 0, 10_000);
        assertThat(letters.next(left, 10_000)).contains(run(3, 3));
        assertThat(letters.obstacle(left)).contains(new UnwrittenLetters.Obstacle(3, 1, "too large"));

        letters.written(run(3, 3));
        assertThat(letters.retain(List.of())).isZero();
        assertThat(letters.obstacle(List.of())).isEmpty();
    }

    @Test
    void refusedRecordsThatAreNoLongerGivenUpAreCounted() {
        letters.refused(3, "too large");
        letters.refused(7, "no key");
        assertThat(letters.retain(List.of(run(7, 7)))).isEqualTo(1);
        assertThat(letters.obstacle(List.of(run(7, 7)))).contains(new UnwrittenLetters.Obstacle(7, 1, "no key"));
    }

    @Test
    void aRefusedRecordIsTriedAgainWhenRetentionHasDeletedIt() {
        List<GivenUp> given = List.of(run(3, 3));
        letters.reconsider("same", 0, 0);
        letters.refused(3, "too large");
        letters.reconsider("same", 3, 5_000);
        assertThat(letters.next(given, 5_000)).isEmpty();
        letters.reconsider("same", 4, 10_000);
        assertThat(letters.next(given, 10_000)).contains(run(3, 3));
    }

    @Test
    void aFailureOfTheTopicPausesAllRecordsAndIsReportedWhenItLasts() {
        List<GivenUp> given = List.of(run(0, 4));
        letters.failed("no leader", 0);
        assertThat(letters.next(given, 4_999)).isEmpty();
        assertThat(letters.next(given, 5_000)).isPresent();
        assertThat(letters.obstacle(given)).isEmpty();

        letters.failed("no leader", 10_000);
        assertThat(letters.obstacle(given)).contains(new UnwrittenLetters.Obstacle(0, 5, "no leader"));
    }
}
