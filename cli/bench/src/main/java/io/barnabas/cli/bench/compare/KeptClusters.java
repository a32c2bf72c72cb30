package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Shape;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.cli.shared.Pause;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The running clusters of a comparison, one for each system and shape. Once closed, none runs and none can be started. */
final class KeptClusters implements AutoCloseable {

    /** The share of a core below which a node counts as idle. Heartbeats take about a third of this. */
    private static final double IDLE_CORES = 0.06;

    private static final Duration IDLE_INTERVAL = Duration.ofMillis(500);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

    private final CompareRun.Settings settings;
    private final Map<Key, KeptCluster> running = new HashMap<>();
    private final Set<Key> unstartable = new HashSet<>();
    private int created;
    private boolean closed;

    /** @param owner the {@link ComparedSystem#owner} */
    record Key(ComparedSystem owner, Shape shape) {}

    KeptClusters(CompareRun.Settings settings) {
        this.settings = settings;
    }

    /** Fails if this machine cannot give the conditions of a workload, which may be an hour away. */
    void checkHosts() {
        settings.workloads().stream()
                .map(Workload::shape)
                .filter(Shape::hasNamespaces)
                .distinct()
                .forEach(shape -> hosts(shape, 1, settings.directory()).close());
    }

    private Hosts hosts(Shape shape, int places, Path directory) {
        Set<Conditions> conditions = settings.workloads().stream()
                .filter(workload -> workload.shape().equals(shape))
                .map(Workload::conditions)
                .collect(Collectors.toSet());
        return Hosts.create(
                places,
                conditions,
                directory,
                Optional.of(KeptCluster.bucketIn(directory)).filter(_ -> shape.hasBucket()));
    }

    /** Whether the start of this cluster has failed, so that its other turns would fail in the same way. */
    boolean isUnstartable(Key key) {
        return unstartable.contains(key);
    }

    synchronized Optional<KeptCluster> find(Key key) {
        return Optional.ofNullable(running.get(key));
    }

    /** Returns a running cluster, and starts it if there is none. */
    KeptCluster get(Key key) {
        return find(key).orElseGet(() -> {
            unstartable.add(key);
            KeptCluster cluster = create(key);
            cluster.start();
            unstartable.remove(key);
            return cluster;
        });
    }

    private synchronized KeptCluster create(Key key) {
        if (closed) {
            throw new CommandFailedException("interrupted");
        }
        Shape shape = key.shape();
        Path directory = settings.directory()
                .resolve(++created + "-" + key.owner().name().replace(' ', '-'));
        int first = FreePorts.run(settings.port(), shape.nodes())
                .orElseThrow(() -> new CommandFailedException("found no free ports above " + settings.port()));
        List<Integer> ports =
                IntStream.range(first, first + shape.nodes()).boxed().toList();
        ComparedSystem system = key.owner().with(nodeSettings(shape));
        // One more place is for a node that joins.
        Hosts hosts = shape.hasNamespaces() ? hosts(shape, shape.nodes() + 1, directory) : Hosts.LOOPBACK;
        try {
            long begun = System.nanoTime();
            ComparedSystem.Layout layout = system.layOut(directory, ports, hosts);
            KeptCluster cluster = new KeptCluster(
                    shape,
                    new ComparedCluster(layout, shape.nodes(), system.brokerPorts(ports), directory, hosts),
                    hosts,
                    directory,
                    Duration.ofNanos(System.nanoTime() - begun));
            running.put(key, cluster);
            return cluster;
        } catch (CommandFailedException e) {
            hosts.close();
            throw e;
        }
    }

    private static Map<String, String> nodeSettings(Shape shape) {
        Map<String, String> more = new HashMap<>();
        if (shape.lanes() > 0) {
            more.put("num.lanes", Integer.toString(shape.lanes()));
        }
        if (shape.hasBucket()) {
            more.put("storage.backup.interval.ms", "1000");
        }
        return more;
    }

    /**
     * Runs a measurement when the disk and the other clusters are idle, and adds what those clusters took meanwhile. They may
     * still be compacting, deleting files or compiling after their own turns.
     */
    Measurement undisturbed(Key measured, Supplier<Measurement> measurement) {
        List<KeptCluster> others = others(measured);
        double idle = IDLE_CORES
                * others.stream().mapToInt(other -> other.shape().nodes()).sum();
        long deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        double cores = 0;
        if (!others.isEmpty()) {
            do {
                CpuMeter meter = new CpuMeter(others);
                Pause.of(IDLE_INTERVAL);
                cores = meter.cores();
            } while (cores > idle && System.nanoTime() - deadline < 0);
        }
        PageCache.writeOut();
        CpuMeter meter = new CpuMeter(others);
        Measurement result =
                measurement.get().with(List.of(Figure.plain("CPU of the other clusters", "cores", meter.cores())));
        return cores <= idle
                ? result
                : result.noting(List.of(new Measurement.Note(
                        "the other clusters did not become idle within " + IDLE_TIMEOUT.toSeconds() + " s",
                        String.format(Locale.ROOT, "%.2f cores", cores))));
    }

    private synchronized List<KeptCluster> others(Key measured) {
        return running.entrySet().stream()
                .filter(cluster -> !cluster.getKey().equals(measured))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Measures the CPU time of clusters, from its creation on. */
    private record CpuMeter(List<KeptCluster> clusters, long begunNanos, long cpuNanos) {

        CpuMeter(List<KeptCluster> clusters) {
            this(clusters, System.nanoTime(), cpuNanosOf(clusters));
        }

        private static long cpuNanosOf(List<KeptCluster> clusters) {
            return clusters.stream()
                    .mapToLong(cluster -> cluster.nodes().cpuTime().toNanos())
                    .sum();
        }

        double cores() {
            return Math.max(0, cpuNanosOf(clusters) - cpuNanos) / (double) (System.nanoTime() - begunNanos);
        }
    }

    /** Ends a cluster, if it runs. The next turn that needs it starts a new one. */
    synchronized void discard(Key key) {
        KeptCluster cluster = running.remove(key);
        if (cluster != null) {
            cluster.nodes().close();
            cluster.hosts().close();
            if (!settings.keep()) {
                FileTree.delete(cluster.directory());
            }
        }
    }

    synchronized void retainOnly(Set<Key> needed) {
        List.copyOf(running.keySet()).stream()
                .filter(key -> !needed.contains(key))
                .forEach(this::discard);
    }

    /** Ends all nodes, and deletes their data unless it is to be kept. */
    @Override
    public synchronized void close() {
        closed = true;
        retainOnly(Set.of());
        if (!settings.keep()) {
            FileTree.delete(settings.directory());
        }
    }
}
