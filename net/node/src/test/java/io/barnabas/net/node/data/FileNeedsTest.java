package io.barnabas.net.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileNeedsTest {

    @Test
    void itSaysWhatTheNodeNeeds() {
        assertThat(new FileNeeds(200, 1_000, 250).obstacle())
                .contains("the open file limit is 200, but this node needs 1250 for its 1000 log segments"
                        + " and its other files; raise it to 2000 (ulimit -n, or LimitNOFILE= in a systemd" + " unit)");
        assertThat(new FileNeeds(1_250, 1_000, 250).obstacle()).isEmpty();
    }

    @Test
    void itSaysHowManyClientsCanConnect() {
        assertThat(new FileNeeds(4_096, 0, 300).warning(10_000))
                .contains("the open file limit is 4096, which allows about 2772 client connections instead"
                        + " of max.connections=10000; raise it to 16000 (ulimit -n, or LimitNOFILE= in a"
                        + " systemd unit)");
        assertThat(new FileNeeds(1_000_000, 5_000, 300).warning(10_000)).isEmpty();
    }

    @Test
    void clientsGetHalfOfWhatALargeNodeLeaves() {
        assertThat(new FileNeeds(4_096, 3_500, 300).forClients().keptBack()).isEqualTo(148);
        assertThat(new FileNeeds(4_096, 0, 300).forClients().keptBack()).isEqualTo(1_024);
    }
}
