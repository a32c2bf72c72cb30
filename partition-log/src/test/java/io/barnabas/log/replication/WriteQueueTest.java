package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class WriteQueueTest {

    private static final LogOperation FIRST = new LogOperation.Trim(1, Optional.empty());
    private static final LogOperation SECOND = new LogOperation.Trim(2, Optional.empty());

    private final WriteQueue queue = new WriteQueue();

    @Test
    void aWorkerTakesOnlyWhatWasSubmitted() {
        queue.stage(FIRST);
        assertThat(queue.submit()).isTrue();
        queue.stage(SECOND);

        assertThat(queue.take()).containsExactly(FIRST);
        assertThat(queue.keepsWorker()).isFalse();
        assertThat(queue.submit()).isTrue();
        assertThat(queue.take()).containsExactly(SECOND);
    }

    @Test
    void thereIsOneWorkerAtATimeAndNoneWithoutWork() {
        assertThat(queue.submit()).isFalse();
        queue.stage(FIRST);
        assertThat(queue.submit()).isTrue();
        assertThat(queue.take()).containsExactly(FIRST);

        assertThat(queue.submit()).isFalse();
        queue.stage(SECOND);
        assertThat(queue.submit()).isFalse();
        assertThat(queue.keepsWorker()).isTrue();
    }

    @Test
    void aLogThatClosesTakesStagedOperationsTooInTheirOrder() {
        queue.stage(FIRST);
        queue.submit();
        queue.stage(SECOND);

        assertThat(queue.takeAll()).containsExactly(FIRST, SECOND);
        assertThat(queue.hasStaged()).isFalse();
    }
}
