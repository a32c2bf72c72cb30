package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class EndingTest {

    @Test
    void theTimeBeforeTheFirstPollIsNotIdleTime() {
        Ending connecting = CommandLine.populateCommand(new Ending(), "--idle-end", "50ms");
        Ending polling = CommandLine.populateCommand(new Ending(), "--idle-end", "50ms");

        await().until(() -> polling.isReached(0));

        assertThat(connecting.isReached(0)).isFalse();
        polling.resetIdleTime();
        assertThat(polling.isReached(1)).isFalse();
    }
}
