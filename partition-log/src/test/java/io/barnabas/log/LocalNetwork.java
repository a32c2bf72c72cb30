package io.barnabas.log;

import io.barnabas.log.replication.ReplicaNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Connects the hosts of one process. What goes from one to another keeps its order; nodes can be cut off from the rest. */
final class LocalNetwork {

    private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
    private final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();
    private final Set<Integer> dropsRecords = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Long> streamed = new ConcurrentHashMap<>();
    private volatile Duration delay = Duration.ZERO;

    ReplicaNetwork of(int id) {
        return new Node(id);
    }

    /** Nothing reaches a node or leaves it from now on, and nobody is told. */
    void cutOff(int id) {
        cutOff.add(id);
    }

    /** The frames with records that a node sends are lost from now on, while its other messages pass. */
    void dropRecordsOf(int id) {
        dropsRecords.add(id);
    }

    /** The bytes of all frames with records that were sent to a node. */
    long bytesStreamedTo(int id) {
        return streamed.getOrDefault(id, 0L);
    }

    /** Every frame takes this long from now on. */
    void delay(Duration each) {
        delay = each;
    }

    /** Connects it again. */
    void join(int id) {
        cutOff.remove(id);
        nodes.forEach((other, node) -> {
            if (other != id) {
                node.reconnect(id);
                nodes.get(id).reconnect(other);
            }
        });
    }

    /** Tells the other nodes that a connection of a node has ended, which that node has replaced long before. */
    void endOldConnectionsOf(int id) {
        nodes.forEach((other, node) -> {
            if (other != id) {
                node.receiver.disconnected(id);
            }
        });
    }

    private final class Node implements ReplicaNetwork {

        private final int id;
        private final Map<Integer, ExecutorService> lines = new ConcurrentHashMap<>();
        /** Two, so that frames and tasks cross between lanes. */
        private final List<LocalLoop> loops =
                IntStream.range(0, 2).mapToObj(index -> new LocalLoop()).toList();

        private volatile Receiver receiver;

        Node(int id) {
            this.id = id;
        }

        @Override
        public void start(Receiver hears) {
            receiver = hears;
            nodes.put(id, this);
            nodes.forEach((other, node) -> {
                if (other != id) {
                    on(other, () -> hears.connected(other));
                    node.on(id, () -> node.receiver.connected(id));
                }
            });
        }

        private void reconnect(int other) {
            on(other, () -> {
                receiver.disconnected(other);
                receiver.connected(other);
            });
        }

        /** One line for each neighbour, in which everything happens that concerns it. */
        private void on(int other, Runnable task) {
            try {
                lines.computeIfAbsent(
                                other,
                                key -> Executors.newSingleThreadExecutor(Thread.ofVirtual()
                                        .name("net-" + id + "-" + key)
                                        .factory()))
                        .execute(task);
            } catch (RejectedExecutionException e) {
                // The node has stopped.
            }
        }

        @Override
        public void address(int node, String address) {}

        @Override
        public List<LocalLoop> loops() {
            return loops;
        }

        @Override
        public void beat(int node, ByteBuffer heartbeat) {
            deliver(node, heartbeat.duplicate());
        }

        private final class LocalLoop implements Loop {

            private volatile Thread thread;
            private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> {
                thread = Thread.ofPlatform().daemon().name("lane-" + id).unstarted(task);
                return thread;
            });

            @Override
            public void execute(Runnable task) {
                executor.execute(task);
            }

            @Override
            public boolean isCurrent() {
                return Thread.currentThread().equals(thread);
            }

            @Override
            public void executeAfterReads(Runnable task) {
                execute(task);
            }

            @Override
            public void tell(int node, List<ByteBuffer> frame) {
                send(node, frame);
            }

            @Override
            public void stream(int node, List<ByteBuffer> frame) {
                streamed.merge(
                        node, frame.stream().mapToLong(ByteBuffer::remaining).sum(), Long::sum);
                if (!dropsRecords.contains(id)) {
                    send(node, frame);
                }
            }

            private void send(int node, List<ByteBuffer> frame) {
                ByteBuffer whole = ByteBuffer.allocate(
                        frame.stream().mapToInt(ByteBuffer::remaining).sum());
                frame.forEach(piece -> whole.put(piece.duplicate()));
                deliver(node, whole.flip());
            }

            @Override
            public void flush() {}

            @Override
            public boolean isReady(int node) {
                return nodes.containsKey(node);
            }

            @Override
            public boolean isJammed() {
                return false;
            }
        }

        @Override
        public void redial(int node) {}

        private void deliver(int to, ByteBuffer frame) {
            Node target = nodes.get(to);
            if (target != null && !cutOff.contains(id) && !cutOff.contains(to)) {
                long dueNs = System.nanoTime() + delay.toNanos();
                target.on(id, () -> {
                    while (System.nanoTime() - dueNs < 0) {
                        LockSupport.parkNanos(dueNs - System.nanoTime());
                    }
                    target.receiver.received(id, frame, () -> {});
                });
            }
        }

        @Override
        public void close() {
            nodes.remove(id);
            nodes.values()
                    .forEach(node -> node.on(id, () -> {
                        node.receiver.disconnected(id);
                        node.receiver.died(id);
                    }));
            lines.values().forEach(ExecutorService::shutdown);
            loops.forEach(loop -> loop.executor.shutdown());
        }
    }
}
