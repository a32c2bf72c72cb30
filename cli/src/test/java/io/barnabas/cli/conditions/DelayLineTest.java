package io.barnabas.cli.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Needs root, iproute2 and TAP devices. */
class DelayLineTest {

    private static final Duration DELAY = Duration.ofMillis(50);
    private static final String REFUSED = "1";
    private static final String TIMED_OUT = "124";

    @Test
    void delaysPacketsAndDropsThemWhileItIsCut() {
        assumeTrue(HostRights.isRoot() && HostCommand.attempt("tc", "-V"));
        assumeTrue(Files.isWritable(Path.of("/dev/net/tun")));
        try (Namespaces east = Namespaces.create(1);
                Namespaces west = Namespaces.create(1);
                DelayLine line = new DelayLine(DELAY)) {
            line.connect(east, west);
            assertThat(connect(east, west, "60")).isEqualTo(REFUSED);

            long begun = System.nanoTime();
            assertThat(connect(west, east, "60")).isEqualTo(REFUSED);
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(DELAY.multipliedBy(2));

            line.setCut(true);
            assertThat(connect(east, west, "0.3")).isEqualTo(TIMED_OUT);
            line.setCut(false);
            assertThat(connect(east, west, "60")).isEqualTo(REFUSED);
        }
    }

    /** Connects to a port without a listener, which takes one round trip, and returns the exit code. */
    private static String connect(Namespaces from, Namespaces to, String timeoutSeconds) {
        String script =
                "timeout " + timeoutSeconds + " bash -c ': </dev/tcp/" + to.host(1) + "/9092' 2>/dev/null; echo $?";
        return HostCommand.run(from.inside(1, List.of("sh", "-c", script)), Duration.ofMinutes(2));
    }
}
