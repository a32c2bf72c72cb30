package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class RemoteWaitTest {

    private static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition("orders", 1));
    private static final String CAUSE = "orders:1 waits for the remote storage";

    private final AtomicBoolean isAway = new AtomicBoolean(true);
    private final AtomicInteger attempts = new AtomicInteger();
    private final StringWriter err = new StringWriter();
    private final RemoteWait remote = new RemoteWait(
            _ -> isAway.get() ? Optional.of(CAUSE) : Optional.empty(), new PrintWriter(err), Duration.ZERO);

    @Test
    void aLookupIsRepeatedIfTheStorageComesBackJustBeforeTheTimeout() {
        long offset = remote.lookUp(PARTITIONS, () -> attempts.incrementAndGet() == 1 ? timeOutAsItComesBack() : 7L);

        assertThat(offset).isEqualTo(7);
        assertThat(err.toString()).containsOnlyOnce(CAUSE);
    }

    @Test
    void aTimeoutWithAnotherCauseEndsTheLookup() {
        assertThatThrownBy(() -> remote.lookUp(PARTITIONS, () -> {
                    attempts.incrementAndGet();
                    return timeOutAsItComesBack();
                }))
                .isInstanceOf(TimeoutException.class);

        assertThat(attempts).hasValue(2);
    }

    private long timeOutAsItComesBack() {
        await().until(() -> err.toString().contains(CAUSE));
        isAway.set(false);
        throw new TimeoutException("no offset in time");
    }
}
