package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.FailureKind;
import io.barnabas.log.LostDataException;
import io.barnabas.log.ReplicaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class ReplicaFailureTest {

    @SuppressWarnings("StaticAssignmentOfThrowable") // Tests compare it by identity.
    private static final IOException NO_SPACE = new IOException("No space left on device");

    @Test
    void aLossOutweighsALackOfSpace() {
        IOException lost = new LostDataException("its segments end too early");

        assertThat(ReplicaFailure.of("cannot write", new UncheckedIOException(NO_SPACE))
                        .kind())
                .isEqualTo(FailureKind.OUT_OF_SPACE);
        assertThat(ReplicaFailure.of("cannot write", new IOException(NO_SPACE.getMessage(), lost))
                        .kind())
                .isEqualTo(FailureKind.NEEDS_REPAIR);
    }

    @Test
    void theWordsOfTheReasonDecideNothing() {
        assertThat(ReplicaFailure.of("/No space left on device/log is damaged", new IOException("Input/output error"))
                        .kind())
                .isEqualTo(FailureKind.OTHER);
    }

    /** Otherwise the status takes a damaged replica on a full disk for one that returns by itself. */
    @Test
    void everyLossSaysThatItNeedsARepair() {
        assertThat(ReplicaFailure.of("cannot be opened", new LostDataException("Input/output error"))
                        .text())
                .endsWith(ReplicaStatus.NEEDS_REPAIR);
    }
}
