package io.barnabas.cli.shared;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * The pipe behind the standard output. A write fails only after the reader has ended, and never shows whether the reader has
 * read what was written, so this class asks the system itself.
 */
final class OutputPipe {

    private static final int STANDARD_OUTPUT = 1;
    /** {@code struct pollfd}: int fd, short events, short revents. */
    private static final int POLL_BYTES = 8;

    private static final int POLL_EVENTS = 4;
    private static final int POLL_REVENTS = 6;
    /** macOS reports a hang-up only if some event is requested. */
    private static final short POLLOUT = 0x04;
    /** POLLERR, POLLHUP and POLLNVAL. */
    private static final int POLL_ENDED = 0x08 | 0x10 | 0x20;
    /** Linux counts what is in a pipe at either end. */
    private static final long LINUX_FIONREAD = 0x541B;

    private final boolean isLinux = "Linux".equals(System.getProperty("os.name"));
    private final MemorySegment memory = Arena.ofAuto().allocate(POLL_BYTES);
    private final MethodHandle poll = function(
            "poll",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    private final MethodHandle ioctl = function(
            "ioctl",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
            Linker.Option.firstVariadicArg(2));

    @SuppressWarnings("restricted") // The launcher enables native access.
    private static MethodHandle function(String name, FunctionDescriptor shape, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), shape, options);
    }

    /** Whether the pipe's reader has ended. */
    boolean isReaderGone() {
        memory.set(ValueLayout.JAVA_INT, 0, STANDARD_OUTPUT);
        memory.set(ValueLayout.JAVA_SHORT, POLL_EVENTS, POLLOUT);
        return call(() -> (int) poll.invokeExact(memory, 1L, 0)) > 0
                && (memory.get(ValueLayout.JAVA_SHORT, POLL_REVENTS) & POLL_ENDED) != 0;
    }

    /** Returns the number of bytes that the reader has not read yet; 0 where the system cannot tell. */
    int unread() {
        return isLinux && call(() -> (int) ioctl.invokeExact(STANDARD_OUTPUT, LINUX_FIONREAD, memory)) == 0
                ? memory.get(ValueLayout.JAVA_INT, 0)
                : 0;
    }

    private interface Call {
        int run() throws Throwable;
    }

    private static int call(Call call) {
        try {
            return call.run();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
