package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.raft.RaftTransportConfig.Window;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class InFlightTest {

    private static final long LIMIT_MS = 3_000;

    private final InFlight inFlight = new InFlight(new Window(8, 1_000, 100));

    private void sendLongAgo(long... callIds) {
        for (long callId : callIds) {
            inFlight.add(
                    callId,
                    new InFlight.Sent(callId, 1, 100, Timestamp.currentTime().addTimeMs(-2 * LIMIT_MS)));
        }
    }

    @Test
    void requestsThatQueueOnASlowLinkAreNotSentAgainWhileAnswersCome() {
        sendLongAgo(1, 2);
        assertThat(inFlight.hasExpired(LIMIT_MS)).isTrue();
        inFlight.remove(1);
        assertThat(inFlight.hasExpired(LIMIT_MS)).isFalse();
    }

    @Test
    void answersToLaterRequestsDoNotHideALostOne() {
        sendLongAgo(1, 2);
        inFlight.remove(2);
        assertThat(inFlight.hasExpired(LIMIT_MS)).isTrue();
    }
}
