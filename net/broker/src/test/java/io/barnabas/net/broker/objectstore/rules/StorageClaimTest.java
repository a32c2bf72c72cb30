package io.barnabas.net.broker.objectstore.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.StorageClaim.Decision;
import org.junit.jupiter.api.Test;

class StorageClaimTest {

    @Test
    void theLogStartOfACloneWhoseClockIsAheadIsStillForeign() {
        Decision discarded = new Decision(1_000, "", false);

        assertThat(discarded.foreignStartsBeforeMs(false)).isEqualTo(Long.MAX_VALUE);
        assertThat(discarded.foreignStartsBeforeMs(true)).isEqualTo(1_000);
        assertThat(new Decision(1_000, "", true).foreignStartsBeforeMs(false)).isZero();
        assertThat(Decision.NONE.foreignStartsBeforeMs(false)).isZero();
    }
}
