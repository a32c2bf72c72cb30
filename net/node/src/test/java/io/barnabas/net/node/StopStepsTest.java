package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class StopStepsTest {

    private final StopSteps steps = new StopSteps();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void aStopWaitsForAPartThatIsBeingOpened() throws Exception {
        steps.add("the port", () -> events.add("closed"));
        Thread stopper = Thread.ofPlatform().unstarted(this::stop);

        steps.whileStarting(() -> {
            stopper.start();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> steps.haveBegun() && stopper.getState() != Thread.State.RUNNABLE);
            events.add("opened");
        });
        stopper.join();

        assertThat(events).containsExactly("opened", "closed");
    }

    @Test
    void aPartIsNotOpenedAfterItsStep() throws Exception {
        steps.add("the port", () -> events.add("closed"));
        stop();

        assertThatThrownBy(() -> steps.whileStarting(() -> events.add("opened")))
                .isInstanceOf(NodeStartException.class);
        assertThat(events).containsExactly("closed");
    }

    @Test
    void stepsRunInReverseExceptForTheLastOne() throws Exception {
        steps.add("the quorum", () -> events.add("quorum"));
        steps.add("the port", () -> events.add("port"));
        steps.addLast("the directories", () -> events.add("directories"));

        stop();

        assertThat(events).containsExactly("port", "quorum", "directories");
    }

    private void stop() {
        steps.begin();
        steps.run();
    }
}
