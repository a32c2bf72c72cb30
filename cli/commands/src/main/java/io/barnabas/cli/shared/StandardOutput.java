package io.barnabas.cli.shared;

import static io.barnabas.cli.shared.AdviceWriter.verbatim;

import io.barnabas.net.common.text.Controls;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The standard output of all commands. {@link System#out} and {@link PrintWriter} hide failures; this class throws an
 * {@link OutputException} instead, so that no command can take for shown what was not written.
 *
 * <p>On a terminal control characters are shown, not sent: records and names must not steer it.
 */
public final class StandardOutput extends PrintWriter {

    private static final String CLEAR_SCREEN = "\033[H\033[2J";
    private static final long SHORTEST_PAUSE_NANOS = 20_000;
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How long the program that reads the pipe may take to start and read. */
    private static final long FIRST_READ_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The kind of file behind a stream of the process. */
    enum Target {
        FILE,
        TERMINAL,
        PIPE;

        private static final int TYPE = 0170000;
        private static final int CHARACTER_DEVICE = 0020000;
        private static final int FIFO = 0010000;
        private static final int SOCKET = 0140000;

        /** @param number the file descriptor; 1 is the standard output */
        static Target find(int number) {
            return of(Path.of("/dev/fd/" + number));
        }

        static Target of(Path stream) {
            try {
                int type = (int) Files.getAttribute(stream, "unix:mode") & TYPE;
                if (type == CHARACTER_DEVICE) {
                    // Services and cron have /dev/null in place of a terminal.
                    return device(stream).equals(device(Path.of("/dev/null"))) ? FILE : TERMINAL;
                }
                return type == FIFO || type == SOCKET ? PIPE : FILE;
            } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
                return FILE;
            }
        }

        private static Object device(Path file) throws IOException {
            return Files.getAttribute(file, "unix:rdev");
        }
    }

    private final Sink sink;
    private @Nullable OutputPipe pipe;
    /** Whether the reader has ever read all that was in the pipe. */
    private boolean hasReader;

    private long firstWaitNanos;

    private StandardOutput(Sink sink) {
        super(sink, true);
        this.sink = sink;
    }

    /** Opens the standard output of this process. */
    public static StandardOutput open() {
        return open(new FileOutputStream(FileDescriptor.out), Target.find(1), encoding());
    }

    static StandardOutput open(OutputStream stream, Target target, Charset charset) {
        return new StandardOutput(new Sink(stream, target, charset));
    }

    private static Charset encoding() {
        return Charset.forName(System.getProperty("stdout.encoding", "UTF-8"), StandardCharsets.UTF_8);
    }

    /**
     * Shows control characters from here on, since they come from what users wrote; earlier output was only the help with
     * its colours.
     */
    public void showControls() {
        sink.showsControls = sink.target == Target.TERMINAL;
    }

    /** Writes bytes as they are; as text when they are shown on a terminal or printed elsewhere. */
    public static void write(PrintWriter out, byte[] bytes) {
        if (verbatim(out) instanceof StandardOutput standard && !standard.sink.showsControls) {
            standard.sink.writeBytes(bytes);
        } else {
            verbatim(out).print(new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** Clears the screen when the output is a terminal. */
    public static void clearScreen(PrintWriter out) {
        if (verbatim(out) instanceof StandardOutput standard && standard.sink.target == Target.TERMINAL) {
            standard.sink.writeBytes(CLEAR_SCREEN.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Whether a person sees the output. */
    public static boolean isTerminal(PrintWriter out) {
        return verbatim(out) instanceof StandardOutput standard && standard.sink.target == Target.TERMINAL;
    }

    /** Whether a person sees messages on the standard error. */
    public static boolean isWatched(PrintWriter out) {
        return verbatim(out) instanceof StandardOutput && isErrorOnTerminal();
    }

    static boolean isErrorOnTerminal() {
        return Target.find(2) == Target.TERMINAL;
    }

    /** Whether the standard input is typed by a person. */
    public static boolean isInputTyped(PrintWriter out) {
        return verbatim(out) instanceof StandardOutput && Target.find(0) == Target.TERMINAL;
    }

    /** Whether another program reads the output. */
    public static boolean isPipe(PrintWriter out) {
        return verbatim(out) instanceof StandardOutput standard && standard.sink.target == Target.PIPE;
    }

    /**
     * Fails when the program that reads the output has ended. For commands that wait with nothing to print, which would
     * never notice.
     */
    public static void requireReader(PrintWriter out) {
        if (isPipe(out) && ((StandardOutput) verbatim(out)).pipe().isReaderGone()) {
            throw OutputException.readerGone(null);
        }
    }

    /**
     * Waits until another program has read all output: the rest in a pipe whose reader ends is lost.
     *
     * @param untilNanos the {@link System#nanoTime} at which to stop waiting
     * @return whether the program has read all; if not, it lives and is still busy
     */
    public static boolean handOver(PrintWriter out, long untilNanos) {
        out.flush();
        return !isPipe(out) || ((StandardOutput) verbatim(out)).awaitReader(untilNanos);
    }

    private boolean awaitReader(long untilNanos) {
        long pause = SHORTEST_PAUSE_NANOS;
        while (pipe().unread() > 0) {
            // The reader may take the rest and end between two looks.
            if (pipe().isReaderGone() && pipe().unread() > 0) {
                throw OutputException.readerGone(null);
            }
            long nowNanos = System.nanoTime();
            if (readsAtTheEnd(nowNanos)) {
                return true;
            }
            if (nowNanos - untilNanos >= 0 || pause == LONGEST_PAUSE_NANOS && Shutdown.isUnderWay()) {
                return false;
            }
            LockSupport.parkNanos(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        }
        hasReader = true;
        return true;
    }

    /**
     * Whether the reader seems to wait for the end of this program before it reads; for such programs a pipe is like a file.
     */
    private boolean readsAtTheEnd(long nowNanos) {
        if (firstWaitNanos == 0) {
            firstWaitNanos = nowNanos;
        }
        return !hasReader && nowNanos - firstWaitNanos > FIRST_READ_NANOS;
    }

    private OutputPipe pipe() {
        if (pipe == null) {
            pipe = new OutputPipe();
        }
        return pipe;
    }

    /** Buffers bytes until a flush. */
    private static final class Sink extends Writer {

        private static final int BUFFER_BYTES = 1 << 16;

        private final OutputStream stream;
        private final Target target;
        private final Charset charset;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int filled;
        private boolean showsControls;

        private Sink(OutputStream stream, Target target, Charset charset) {
            this.stream = stream;
            this.target = target;
            this.charset = charset;
        }

        @Override
        public void write(char[] letters, int from, int length) {
            String text = new String(letters, from, length);
            writeBytes((showsControls ? Controls.shown(text) : text).getBytes(charset));
        }

        @Override
        public void write(String text, int from, int length) {
            String part = text.substring(from, from + length);
            writeBytes((showsControls ? Controls.shown(part) : part).getBytes(charset));
        }

        private synchronized void writeBytes(byte[] bytes) {
            if (bytes.length > buffer.length - filled) {
                flush();
            }
            if (bytes.length > buffer.length) {
                send(bytes, bytes.length);
            } else {
                System.arraycopy(bytes, 0, buffer, filled, bytes.length);
                filled += bytes.length;
            }
        }

        @Override
        public synchronized void flush() {
            int length = filled;
            filled = 0;
            if (length > 0) {
                send(buffer, length);
            }
        }

        private void send(byte[] bytes, int length) {
            try {
                stream.write(bytes, 0, length);
            } catch (IOException e) {
                // A pipe is never full for good: a write fails only when its reader has ended.
                throw target == Target.PIPE ? OutputException.readerGone(e) : OutputException.failed(e);
            }
        }

        @Override
        public void close() {
            flush();
        }
    }
}
