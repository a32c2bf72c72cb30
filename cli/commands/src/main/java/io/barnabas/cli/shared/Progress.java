package io.barnabas.cli.shared;

import io.barnabas.cli.shared.rules.Estimate;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import picocli.CommandLine;

/**
 * Shows bytes, per cent and time left of long work on the standard error: on a terminal as one line that is rewritten, and
 * otherwise as a line now and then. Short work shows nothing. Thread-safe.
 *
 * <p>Until it is closed, a command prints through {@link #out} and {@link #err}, which erase the rewritten line first.
 */
public final class Progress implements AutoCloseable {

    private static final String ERASE = "\r\033[K";
    /** A line that has wrapped could not be erased, so the terminal is told to cut it. */
    private static final String NO_WRAP = "\033[?7l";

    private static final String WRAP = "\033[?7h";

    private static final long SAMPLE_MS = 250;
    private static final long FIRST_REWRITE_MS = 1_000;
    private static final long SHORTEST_PAUSE_MS = 5_000;
    private static final long LONGEST_PAUSE_MS = 60_000;

    /** The streams that a person sees. */
    enum Terminal {
        NONE,
        ERROR,
        BOTH
    }

    private final PrintWriter screen;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Terminal terminal;
    private final LongSupplier clockMs;

    private String activity = "";
    private Estimate estimate = new Estimate();
    private long begunMs;
    private long sampledMs;
    private long printedMs;
    private boolean isOnScreen;
    /** Whether the command has printed only a part of a line. */
    private boolean isInLine;

    public Progress(CommandLine command) {
        this(
                Output.messages(command.getCommandSpec()),
                command.getErr(),
                terminalOf(command),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    Progress(PrintWriter out, PrintWriter err, Terminal terminal, LongSupplier clockMs) {
        this.screen = err;
        this.out = terminal == Terminal.NONE ? out : new PrintWriter(new Erasing(out), true);
        this.err = terminal == Terminal.NONE ? err : new PrintWriter(new Erasing(err), true);
        this.terminal = terminal;
        this.clockMs = clockMs;
    }

    private static Terminal terminalOf(CommandLine command) {
        if (!StandardOutput.isWatched(command.getOut()) || "dumb".equals(System.getenv("TERM"))) {
            return Terminal.NONE;
        }
        PrintWriter messages = Output.messages(command.getCommandSpec());
        return StandardOutput.isTerminal(messages) || messages.equals(command.getErr())
                ? Terminal.BOTH
                : Terminal.ERROR;
    }

    /** Returns the stream for the command's sentences; see {@link Output#messages}. */
    public PrintWriter out() {
        return out;
    }

    public PrintWriter err() {
        return err;
    }

    /** Whether progress is shown as a rewritten line. */
    public boolean isRewritten() {
        return terminal != Terminal.NONE;
    }

    /** Prints a step of the work to {@link #out}, unless that is the terminal on which the rewritten line replaces such steps. */
    public void step(String line) {
        if (terminal != Terminal.BOTH) {
            out.println(line);
            out.flush();
        }
    }

    /**
     * Reports the state of the work. It may be called often.
     *
     * @param activity such as "Moving orders:0"; another one begins a new estimate
     */
    public synchronized void show(String activity, Work work) {
        long nowMs = clockMs.getAsLong();
        if (!activity.equals(this.activity)) {
            close();
            this.activity = activity;
            estimate = new Estimate();
            begunMs = nowMs;
            printedMs = nowMs;
        } else if (nowMs - sampledMs < SAMPLE_MS) {
            return;
        }
        sampledMs = nowMs;
        estimate.observe(nowMs, work);
        if (work.total() > 0 && isDue(nowMs)) {
            String line = Controls.shown(activity) + ": " + estimate.inWords();
            screen.print(isRewritten() ? ERASE + NO_WRAP + line + WRAP : line + System.lineSeparator());
            screen.flush();
            isOnScreen = isRewritten();
            printedMs = nowMs;
        }
    }

    private boolean isDue(long nowMs) {
        return isRewritten()
                ? nowMs - begunMs >= FIRST_REWRITE_MS && !isInLine
                : nowMs - printedMs >= Math.clamp((nowMs - begunMs) / 10, SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS);
    }

    /** Ends the current activity, and erases its line. Another may follow. */
    @Override
    public synchronized void close() {
        erase();
        activity = "";
    }

    private void erase() {
        if (isOnScreen) {
            isOnScreen = false;
            screen.print(ERASE);
            screen.flush();
        }
    }

    private final class Erasing extends Writer {
        private final PrintWriter target;

        Erasing(PrintWriter target) {
            this.target = target;
        }

        @Override
        public void write(char[] text, int from, int length) {
            if (length > 0) {
                synchronized (Progress.this) {
                    erase();
                    target.write(text, from, length);
                    target.flush();
                    isInLine = text[from + length - 1] != '\n';
                }
            }
        }

        @Override
        public void flush() {
            target.flush();
        }

        @Override
        public void close() {
            flush();
        }
    }
}
