package io.barnabas.cli.conditions;

import io.barnabas.cli.conditions.rules.Delay;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A long-distance line between the bridges of two networks, or within one. It has two TAP devices, and this process
 * carries the frames from one to the other after a delay, so the kernel needs no netem. While the line is cut, frames are dropped
 * and the sender's kernel is not notified.
 */
public final class DelayLine implements AutoCloseable {

    private static final int TYPE = 12;
    private static final short IPV4 = 0x0800;
    private static final short ARP = 0x0806;
    private static final int IPV4_DESTINATION = 30;
    private static final int ARP_TARGET = 38;
    private static final int SHORTEST_FRAME = ARP_TARGET + Integer.BYTES;
    private static final int SUBNET_MASK = 0xFFFF_FF00;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    /** The time for which the jitter stays the same. Frames keep their order, which would level out faster changes. */
    private static final long JITTER_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final TapDevice near;
    private final TapDevice far;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong lateNs = new AtomicLong();
    private volatile Quality quality;
    private volatile boolean cut;
    private volatile boolean closed;

    /** The delay in one direction, the most by which it varies up and down, and the share of lost frames. */
    private record Quality(long delayNs, long jitterNs, int lossPercent) {

        long dueNs(long nowNs) {
            return nowNs + delayNs + new SplittableRandom(nowNs / JITTER_PERIOD_NS).nextLong(-jitterNs, jitterNs + 1);
        }

        boolean loses() {
            return ThreadLocalRandom.current().nextInt(100) < lossPercent;
        }
    }

    private record Frame(byte[] bytes, long dueNs) {}

    /**
     * Creates a line that is not connected yet.
     *
     * @param delay the delay in each direction
     * @throws HostCommandException when the host has no TAP devices
     */
    public DelayLine(Duration delay) {
        this.quality = new Quality(delay.toNanos(), 0, 0);
        this.near = TapDevice.create();
        try {
            this.far = TapDevice.create();
        } catch (HostCommandException e) {
            near.close();
            throw e;
        }
    }

    /** Lets the nodes of two networks reach each other. */
    public void connect(Namespaces first, Namespaces second) {
        first.attach(near.name(), second);
        second.attach(far.name(), first);
        carry(near, far, subnet(second));
        carry(far, near, subnet(first));
    }

    /** Carries the frames of one network from {@link #entrance} to {@link #exit}. */
    void carryWithin(Network network) {
        carry(near, far, subnet(network));
    }

    String entrance() {
        return near.name();
    }

    String exit() {
        return far.name();
    }

    /** Sets the delay, with a jitter of a quarter, and the loss. */
    void set(Delay delay) {
        long oneWayNs = delay.roundTrip().toNanos() / 2;
        quality = new Quality(oneWayNs, oneWayNs / 4, delay.lossPercent());
    }

    /** Sets a delay in each direction, without jitter or loss. */
    void set(Duration delay) {
        quality = new Quality(delay.toNanos(), 0, 0);
    }

    /** Returns the mean time by which frames have left too late since the last call, as they do on a busy machine. */
    Duration drainLateness() {
        return Duration.ofNanos(lateNs.getAndSet(0) / Math.max(1, delivered.getAndSet(0)));
    }

    public void setCut(boolean cut) {
        this.cut = cut;
    }

    private static int subnet(Network network) {
        return ByteBuffer.wrap(InetAddress.ofLiteral(network.host(1)).getAddress())
                        .getInt()
                & SUBNET_MASK;
    }

    private void carry(TapDevice from, TapDevice to, int subnet) {
        BlockingQueue<Frame> underWay = new LinkedBlockingQueue<>();
        start(() -> {
            while (!closed) {
                from.read()
                        .filter(frame -> !cut && !quality.loses() && isFor(subnet, frame))
                        .ifPresent(frame -> underWay.add(new Frame(frame, quality.dueNs(System.nanoTime()))));
            }
        });
        start(() -> deliver(underWay, to));
    }

    /** Broadcasts about a network's own addresses stay there, or the host would answer them on both bridges. */
    private static boolean isFor(int subnet, byte[] bytes) {
        if (bytes.length < SHORTEST_FRAME) {
            return false;
        }
        ByteBuffer frame = ByteBuffer.wrap(bytes);
        return switch (frame.getShort(TYPE)) {
            case IPV4 -> (frame.getInt(IPV4_DESTINATION) & SUBNET_MASK) == subnet;
            case ARP -> (frame.getInt(ARP_TARGET) & SUBNET_MASK) == subnet;
            default -> false;
        };
    }

    private void deliver(BlockingQueue<Frame> underWay, TapDevice to) {
        try {
            while (true) {
                Frame frame = underWay.take();
                TimeUnit.NANOSECONDS.sleep(frame.dueNs() - System.nanoTime());
                lateNs.addAndGet(System.nanoTime() - frame.dueNs());
                delivered.incrementAndGet();
                to.write(frame.bytes());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void start(Runnable work) {
        threads.add(Thread.ofPlatform().name("delay-line").daemon(true).start(work));
    }

    @Override
    public void close() {
        closed = true;
        near.remove();
        far.remove();
        try {
            for (Thread thread : threads) {
                thread.interrupt();
                thread.join(END_TIMEOUT);
            }
            near.close();
            far.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
