package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.shared.Progress.Terminal;
import io.barnabas.cli.shared.rules.Work;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private long nowMs;

    private Progress progress(Terminal terminal) {
        return new Progress(
                new PrintWriter(terminal == Terminal.BOTH ? err : out), new PrintWriter(err), terminal, () -> nowMs);
    }

    /** Copies a byte a second, of 100, and reports that ten times a second. */
    private void workUntil(int second, Progress progress) {
        for (; nowMs <= 1_000L * second; nowMs += 100) {
            progress.show("Copying", Work.ofBytes(nowMs / 1_000, 100));
        }
    }

    /** Returns the lines that a terminal shows. */
    private List<String> screen() {
        return List.of(err.toString()
                .replaceAll("[^\n]*\r\033\\[K", "")
                .replaceAll("\033\\[\\?7[lh]", "")
                .split("\n", -1));
    }

    @Test
    void aScriptGetsALineNowAndThenOnTheStandardError() {
        try (Progress progress = progress(Terminal.NONE)) {
            workUntil(4, progress);
            assertThat(err.toString()).isEmpty();
            progress.step("a step");
            workUntil(12, progress);
        }

        assertThat(out.toString().lines()).containsExactly("a step");
        assertThat(err.toString().lines())
                .containsExactly(
                        "Copying: 5 %, 5 B of 100 B, about 97 seconds left",
                        "Copying: 10 %, 10 B of 100 B, about 92 seconds left");
    }

    @Test
    void linesBecomeRarerInLongWork() {
        workUntil(3_600, progress(Terminal.NONE));

        assertThat(err.toString().lines().count()).isBetween(60L, 100L);
    }

    @Test
    void aTerminalHasOneLineBelowTheOtherOutputUntilTheEnd() {
        try (Progress progress = progress(Terminal.BOTH)) {
            workUntil(3, progress);
            progress.step("a step");
            progress.out().println("a result");
            progress.err().print("half ");
            workUntil(5, progress);
            progress.err().println("a warning");
            workUntil(30, progress);

            assertThat(screen())
                    .containsExactly(
                            "a result", "half a warning", "Copying: 30 %, 30 B of 100 B, about 70 seconds left");
        }
        assertThat(screen()).containsExactly("a result", "half a warning", "");
    }

    @Test
    void aRedirectedOutputGetsItsStepsAndNoControlCharacters() {
        try (Progress progress = progress(Terminal.ERROR)) {
            workUntil(3, progress);
            progress.step("a step");
        }

        assertThat(out.toString()).isEqualTo("a step" + System.lineSeparator());
        assertThat(err.toString()).contains("Copying: ");
    }

    @Test
    void anotherActivityBeginsAnewAndEmptyWorkShowsNothing() {
        Progress progress = progress(Terminal.BOTH);
        workUntil(30, progress);
        for (int second = 0; second < 10; second++) {
            nowMs += 1_000;
            progress.show("Comparing", Work.ofBytes(0, 0));
        }

        assertThat(screen()).containsExactly("");
    }
}
