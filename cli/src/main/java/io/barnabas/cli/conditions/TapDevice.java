package io.barnabas.cli.conditions;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Optional;

/**
 * A network device whose Ethernet frames this process reads and writes. The kernel removes it when the process ends.
 * For one thread that reads and one that writes.
 */
final class TapDevice {

    /** _IOW('T', 202, int) of linux/if_tun.h. */
    private static final long TUNSETIFF = 0x4004_54CAL;

    /** IFF_TAP and IFF_NO_PI. */
    private static final short PLAIN_FRAMES = 0x1002;

    /** O_RDWR and O_CLOEXEC. */
    private static final int OPEN_FLAGS = 0x8_0002;

    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS = 16;
    private static final int MAX_FRAME_BYTES = 2048;

    private final String name;
    private final int file;
    private final MemorySegment received = Arena.ofAuto().allocate(MAX_FRAME_BYTES);
    private final MemorySegment sent = Arena.ofAuto().allocate(MAX_FRAME_BYTES);

    private TapDevice(String name, int file) {
        this.name = name;
        this.file = file;
    }

    /**
     * Creates a device, which is down.
     *
     * @throws HostCommandException when the host does not allow it
     */
    static TapDevice create() {
        String name = "bt" + RunTag.next();
        try (Arena arena = Arena.ofConfined()) {
            int file = call(() -> (int) Libc.OPEN.invokeExact(arena.allocateFrom("/dev/net/tun"), OPEN_FLAGS));
            if (file < 0) {
                throw new HostCommandException("cannot open /dev/net/tun");
            }
            TapDevice device = new TapDevice(name, file);
            MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
            request.setString(0, name);
            request.set(ValueLayout.JAVA_SHORT, IFREQ_FLAGS, PLAIN_FRAMES);
            if (call(() -> (int) Libc.IOCTL.invokeExact(file, TUNSETIFF, request)) != 0) {
                device.close();
                throw new HostCommandException("cannot create a TAP device");
            }
            return device;
        }
    }

    String name() {
        return name;
    }

    /** Waits for the next frame. Returns nothing if the read fails, as it does after {@link #remove}. */
    Optional<byte[]> read() {
        int length = call(() -> (int) (long) Libc.READ.invokeExact(file, received, received.byteSize()));
        return length < 0
                ? Optional.empty()
                : Optional.of(received.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE));
    }

    /** Writes a frame. One that the kernel refuses is lost, as on any network. */
    void write(byte[] frame) {
        sent.copyFrom(MemorySegment.ofArray(frame));
        call(() -> (int) (long) Libc.WRITE.invokeExact(file, sent, (long) frame.length));
    }

    /** Removes the device, which ends a waiting {@link #read}. */
    void remove() {
        HostCommand.attempt("ip", "link", "del", name);
    }

    /** Closes the file. No thread may use the device any more. */
    void close() {
        call(() -> (int) Libc.CLOSE.invokeExact(file));
    }

    @FunctionalInterface
    private interface Call {
        int run() throws Throwable;
    }

    private static int call(Call call) {
        try {
            return call.run();
        } catch (Throwable e) {
            throw new HostCommandException("libc cannot be called", e);
        }
    }
}
