package io.barnabas.net.broker.network.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PortSilenceTest {

    private final PortSilence port = new PortSilence();

    private RouteState after(int ticks, boolean isAnswered) {
        for (int tick = 0; tick < ticks; tick++) {
            if (isAnswered) {
                port.answered();
            }
            port.tick(true);
        }
        return port.state();
    }

    @Test
    void everyChangePassesThroughDoubt() {
        assertThat(after(PortSilence.RECOVERY_TICKS - 1, true)).isEqualTo(RouteState.DOUBTFUL);
        assertThat(after(1, true)).isEqualTo(RouteState.GOOD);
        assertThat(after(PortSilence.DOUBTFUL_TICKS, false)).isEqualTo(RouteState.DOUBTFUL);
        assertThat(after(1, true)).isEqualTo(RouteState.GOOD);
        assertThat(after(PortSilence.BAD_TICKS, false)).isEqualTo(RouteState.BAD);
        assertThat(after(1, true)).isEqualTo(RouteState.DOUBTFUL);
        assertThat(after(PortSilence.RECOVERY_TICKS, true)).isEqualTo(RouteState.GOOD);
    }

    @Test
    void anEarlierReleaseIsBadOnlyWithoutAConnection() {
        assertThat(after(100, false)).isEqualTo(RouteState.DOUBTFUL);
        for (int tick = 0; tick < PortSilence.BAD_TICKS; tick++) {
            port.tick(false);
        }
        assertThat(port.state()).isEqualTo(RouteState.BAD);
    }
}
