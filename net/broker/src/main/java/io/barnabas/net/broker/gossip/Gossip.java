package io.barnabas.net.broker.gossip;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.message.Shared;
import io.barnabas.net.broker.gossip.rules.SharedEntries;
import io.barnabas.net.broker.gossip.rules.SharedEntries.Changes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the changes of a set to all other nodes, including the entries that came from a third. A node that has restarted gets the whole
 * set again. Nothing is sent while nothing changes.
 */
public final class Gossip<T extends Shared> {

    private static final Logger LOG = LoggerFactory.getLogger(Gossip.class);
    private static final int MOST_AT_ONCE = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final SharedEntries<T> entries;
    private final Supplier<Collection<NodeInfo>> others;
    private final Transport<T> transport;
    private final Map<UUID, Receiver> byIncarnation = new ConcurrentHashMap<>();

    /** Sends entries to a node, and completes when that node has added them. */
    public interface Transport<T> {
        CompletableFuture<?> send(NodeInfo node, List<T> entries, Duration timeout);
    }

    /** One process of another node. */
    private static final class Receiver {
        final ReentrantLock turn = new ReentrantLock();
        volatile long position;
        volatile long retryNs = System.nanoTime();
    }

    /** @param others the registered nodes, without this one */
    public Gossip(SharedEntries<T> entries, Supplier<Collection<NodeInfo>> others, Transport<T> transport) {
        this.entries = entries;
        this.others = others;
        this.transport = transport;
    }

    /** Begins to send what other nodes lack, and does not wait. To be called regularly. */
    public void spread() {
        Collection<NodeInfo> nodes = others.get();
        byIncarnation
                .keySet()
                .retainAll(nodes.stream().map(NodeInfo::incarnation).collect(Collectors.toSet()));
        for (NodeInfo node : nodes) {
            Receiver receiver = receiver(node);
            if (!receiver.turn.isLocked()
                    && System.nanoTime() - receiver.retryNs >= 0
                    && !entries.after(receiver.position, 1).entries().isEmpty()) {
                Thread.startVirtualThread(() -> send(node, Duration.ZERO));
            }
        }
    }

    /** Sends at once, and waits until the live nodes have everything or the time is over. The others get it from {@link #spread}. */
    public void spreadNow(Duration maxWait) throws InterruptedException {
        long deadlineNs = System.nanoTime() + maxWait.toNanos();
        List<Thread> senders = others.get().stream()
                .filter(node -> !node.fenced())
                .map(node -> Thread.startVirtualThread(() -> send(node, maxWait)))
                .toList();
        for (Thread sender : senders) {
            sender.join(Duration.ofNanos(deadlineNs - System.nanoTime()));
        }
    }

    private Receiver receiver(NodeInfo node) {
        return byIncarnation.computeIfAbsent(node.incarnation(), _ -> new Receiver());
    }

    private void send(NodeInfo node, Duration turnTimeout) {
        Receiver receiver = receiver(node);
        try {
            if (receiver.turn.tryLock(turnTimeout.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    sendChanges(node, receiver);
                } finally {
                    receiver.turn.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendChanges(NodeInfo node, Receiver receiver) throws InterruptedException {
        try {
            for (Changes<T> next = entries.after(receiver.position, MOST_AT_ONCE);
                    !next.entries().isEmpty();
                    next = entries.after(receiver.position, MOST_AT_ONCE)) {
                transport.send(node, next.entries(), TIMEOUT).get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
                receiver.position = next.position();
            }
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            receiver.retryNs = System.nanoTime() + RETRY.toNanos();
            LOG.debug("node {} has not taken shared entries; retrying", node.id(), e);
        }
    }
}
