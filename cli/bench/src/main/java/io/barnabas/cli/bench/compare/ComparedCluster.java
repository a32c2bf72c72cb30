package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.FailoverBench;
import io.barnabas.cli.bench.load.RecoveryBench;
import io.barnabas.cli.bench.load.RestartBench;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.NodeWait;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ProgressWait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;

/** The running nodes of one system. Once closed, none runs and none can be started. */
public final class ComparedCluster
        implements FailoverBench.NodeFaults, RestartBench.AllNodes, RecoveryBench.Nodes, AutoCloseable {

    private static final ProgressWait TIMEOUT = new ProgressWait(ProgressWait.USUAL, report -> {});
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
    private static final int ANSWER_MS = 5_000;
    private static final String FIRST_TOPIC = "bench-first";

    private final ComparedSystem.Layout layout;
    private final int size;
    private final List<Integer> ports;
    private final Path directory;
    private final Hosts hosts;
    private final Map<Integer, NodeProcess> processes = new TreeMap<>();
    private boolean closed;

    /**
     * Creates a cluster whose nodes are not started yet.
     *
     * @param size the number of nodes
     * @param ports the ports of those that serve clients
     */
    ComparedCluster(ComparedSystem.Layout layout, int size, List<Integer> ports, Path directory, Hosts hosts) {
        this.hosts = hosts;
        this.layout = layout;
        this.size = size;
        this.ports = ports;
        this.directory = directory;
    }

    /** Sets up nodes on consecutive ports of this machine, and does not start them yet. */
    public static ComparedCluster onLoopback(ComparedSystem system, int size, int firstPort, Path directory) {
        List<Integer> ports =
                IntStream.range(firstPort, firstPort + size).boxed().toList();
        return new ComparedCluster(
                system.layOut(directory, ports, Hosts.LOOPBACK), size, ports, directory, Hosts.LOOPBACK);
    }

    public ClusterClient client() {
        return new ClusterClient(IntStream.range(0, ports.size())
                .mapToObj(i -> hosts.host(i + 1) + ":" + ports.get(i))
                .collect(Collectors.joining(",")));
    }

    @Override
    public synchronized BenchNodes nodes() {
        return BenchNodes.started(
                processes.values().stream().map(node -> node.handle().pid()).toList(), directory, hosts::fsyncs);
    }

    /** Returns the CPU time of the nodes that run. */
    synchronized Duration cpuTime() {
        return processes.values().stream()
                .flatMap(node -> node.handle().info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public long receivedBytes(int node) {
        return hosts.receivedBytes(node);
    }

    synchronized long pid(int node) {
        return Objects.requireNonNull(processes.get(node)).handle().pid();
    }

    /** Starts all nodes and waits until each knows all others and a topic with a replica on each has a leader. */
    public void start() {
        List<NodeProcess> all =
                IntStream.rangeClosed(1, size).mapToObj(this::launch).toList();
        Admin admin = client().admin();
        try {
            new NodeWait(TIMEOUT).until(() -> knowsAll(admin) && hasLeader(admin) ? List.of() : all);
        } finally {
            // Does not wait for requests that were given up, such as those to nodes that have ended.
            admin.close(Duration.ZERO);
        }
    }

    private boolean knowsAll(Admin admin) {
        return answer(admin.describeCluster().nodes())
                .filter(known -> known.size() == ports.size())
                .isPresent();
    }

    private boolean hasLeader(Admin admin) {
        if (answer(admin.listTopics().names())
                .filter(names -> !names.contains(FIRST_TOPIC))
                .isPresent()) {
            answer(admin.createTopics(List.of(new NewTopic(FIRST_TOPIC, 1, (short) ports.size())))
                    .all());
        }
        return answer(admin.describeTopics(List.of(FIRST_TOPIC)).allTopicNames())
                .map(topics -> Objects.requireNonNull(topics.get(FIRST_TOPIC))
                        .partitions()
                        .getFirst()
                        .leader())
                .isPresent();
    }

    /** Returns an answer, if there is one: while a cluster starts, requests fail for many reasons. */
    private static <T> Optional<T> answer(KafkaFuture<T> future) {
        try {
            return Optional.ofNullable(future.get(ANSWER_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    private synchronized NodeProcess launch(int node) {
        if (closed) {
            throw new CommandFailedException("interrupted");
        }
        NodeProcess process = layout.start(node);
        processes.put(node, process);
        return process;
    }

    @Override
    public synchronized void kill(int node) {
        Objects.requireNonNull(processes.get(node)).kill();
    }

    @Override
    public void stop(int node) {
        NodeProcess process;
        synchronized (this) {
            process = Objects.requireNonNull(processes.get(node));
        }
        process.terminate();
        if (!process.awaitEnd(STOP_TIMEOUT)) {
            throw new CommandFailedException(
                    "node " + node + " did not stop within " + STOP_TIMEOUT.toSeconds() + " s");
        }
    }

    @Override
    public void start(int node, ProgressWait timeout) {
        new NodeWait(timeout).untilServing(List.of(launch(node)));
    }

    /** Starts a node and waits until it serves: earlier, the other nodes may not have noticed that it was away. */
    @Override
    public void restart(int node) {
        start(node, TIMEOUT);
    }

    /** Returns faults that stop a node as a machine does that hangs or is cut off: its connections stay open and silent. */
    FailoverBench.NodeFaults freezing() {
        return new FailoverBench.NodeFaults() {
            @Override
            public void kill(int node) {
                signal("STOP", node);
            }

            @Override
            public void restart(int node) {
                signal("CONT", node);
            }
        };
    }

    private synchronized void signal(String name, int node) {
        NodeProcess process = Objects.requireNonNull(processes.get(node));
        // The shell's own kill is there also where no such program is installed.
        String command = "kill -" + name + " " + process.handle().pid();
        try {
            if (!process.isRunning()
                    || NodeProcess.launch(List.of("sh", "-c", command), Map.of(), process.log())
                                    .waitFor()
                            != 0) {
                throw new CommandFailedException(
                        "cannot send SIG" + name + " to node " + node + "; see " + process.log());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    @Override
    public synchronized void killAndStart() {
        List<Integer> all = List.copyOf(processes.keySet());
        all.forEach(this::kill);
        all.forEach(this::launch);
    }

    @Override
    public synchronized void close() {
        closed = true;
        processes.values().forEach(NodeProcess::kill);
    }
}
