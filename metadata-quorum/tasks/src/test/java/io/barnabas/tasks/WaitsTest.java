package io.barnabas.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void aPollEndsWithTheFinalResultOrWithTheLastOneInTime() {
        assertThat(Waits.UNCHECKED.poll(LONG, Duration.ZERO, attempts::incrementAndGet, number -> number == 3))
                .isEqualTo(3);
        assertThat(Waits.UNCHECKED.poll(Duration.ZERO, LONG, attempts::incrementAndGet, _ -> false))
                .isEqualTo(4);
    }

    @Test
    void onlyTheChosenFailuresAreRepeatedAndTheLastOneIsThrown() {
        Waits.Attempt<String, IOException> failing = () -> {
            if (attempts.incrementAndGet() < 3) {
                throw new IOException("away");
            }
            throw new IllegalArgumentException("wrong");
        };

        assertThatThrownBy(() -> Waits.IO.retry(Waits.Backoff.on(IOException.class, LONG, Duration.ZERO), failing))
                .hasMessage("wrong");
        assertThat(attempts).hasValue(3);
        assertThatThrownBy(() -> Waits.IO.retry(
                        Waits.Backoff.on(Exception.class, Duration.ofMillis(5), Duration.ofMillis(1)), failing))
                .hasMessage("wrong");
    }

    @Test
    void anInterruptIsKeptUnlessItIsThrownAsItIs() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Waits.IO.pause(LONG)).isInstanceOf(InterruptedIOException.class);
        assertThatThrownBy(() -> Waits.INTERRUPTIBLE.until(LONG, LONG, () -> false))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }
}
