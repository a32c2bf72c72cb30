package io.barnabas.metadata.rules.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StorageClaimTest {

    private static StorageClaim after(Optional<StorageClaim.Change> change) {
        return new StorageClaim("id", Renewals.NONE, new StorageClaim.Owner(List.of()), change);
    }

    @Test
    void theLogStartOfACloneWhoseClockIsAheadIsStillForeign() {
        StorageClaim discarded = after(Optional.of(new StorageClaim.TakenOver(1_000, false)));

        assertThat(discarded.foreignStartsBeforeMs(false)).isEqualTo(Long.MAX_VALUE);
        assertThat(discarded.foreignStartsBeforeMs(true)).isEqualTo(1_000);
        assertThat(after(Optional.of(new StorageClaim.TakenOver(1_000, true))).foreignStartsBeforeMs(false))
                .isZero();
        assertThat(after(Optional.empty()).foreignStartsBeforeMs(false)).isZero();
    }

    @Test
    void theUndoPeriodOfRelease040IsUndoneIfItFollowsTheLastRenewal() {
        Renewals own = Renewals.NONE.after(new OwnerRecord(4, "own", 0, 0, "", 0, List.of(), null));

        assertThat(own.undoable(new OwnerRecord(9, "other", 0, 0, "", 0, List.of(2L, 5L, 8L), null)))
                .containsExactly(5L, 8L);
        assertThat(own.undoable(new OwnerRecord(9, "other", 0, 0, "", 0, List.of(2L, 8L), null)))
                .isEmpty();
        assertThat(own.standing(new OwnerRecord(3, "other", 0, 0, "", 0, List.of(), null)))
                .isEqualTo(Renewals.Standing.FOREIGN);
    }

    @Test
    void anOldCopyStaysOneUntilItHasKeptTheUploads() {
        StorageClaim keeping = after(Optional.empty()).taking(List.of(), true);
        StorageClaim settling = keeping.with(keeping.renewals(), new StorageClaim.Settling(List.of(), true));

        assertThat(List.of(keeping, settling)).allMatch(StorageClaim::mayBeOldCopy);
        assertThat(settling.settled(1).mayBeOldCopy()).isFalse();
        assertThat(keeping.taking(List.of(), false).mayBeOldCopy()).isFalse();
    }
}
