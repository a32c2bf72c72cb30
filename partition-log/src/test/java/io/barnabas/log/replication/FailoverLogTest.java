package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.replication.FailoverLog.Loss;
import org.junit.jupiter.api.Test;

class FailoverLogTest {

    private static final long MS = 1_000_000;

    private final LogMetrics metrics = new LogMetrics();
    private final FailoverLog log = new FailoverLog(metrics);

    @Test
    void thePartitionsOfOneNodeShareALine() {
        Loss silence = new Loss(2, FailoverCause.NO_HEARTBEATS, 0);
        log.replaced("orders-0", silence, 1_100 * MS);
        log.replaced("orders-3", silence, 1_240 * MS);
        log.replaced("pay-1", new Loss(3, FailoverCause.PROCESS_ENDED, 1_200 * MS), 1_230 * MS);
        assertThat(log.takeDue(2_200 * MS)).isEmpty();

        assertThat(log.takeDue(2_240 * MS))
                .containsExactlyInAnyOrder(
                        "failover from node 2 because its heartbeats stopped: this node took over 2 partitions, such as"
                                + " orders-0, within 1240 ms",
                        "failover from node 3 because its process ended: this node took over pay-1, within 30 ms");
        assertThat(log.takeDue(9_000 * MS)).isEmpty();
        assertThat(metrics.failovers(FailoverCause.NO_HEARTBEATS)).isEqualTo(2);
    }

    @Test
    void failoversThatNeverStopAreLoggedToo() {
        for (long second = 0; second <= 30; second++) {
            log.replaced("t-0", new Loss(2, FailoverCause.STEPPED_DOWN, second * 1_000 * MS), second * 1_000 * MS);
        }
        assertThat(log.takeDue(30_001 * MS)).singleElement().asString().contains("31 partitions");
    }
}
