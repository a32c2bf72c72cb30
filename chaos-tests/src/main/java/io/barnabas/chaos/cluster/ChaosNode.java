package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.Network;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One node: a directory with {@code node.properties}, {@code node.log} and {@code data}, and its process while it runs.
 * For one thread at a time.
 */
public final class ChaosNode {

    /** The words that a node logs when it ends because it cannot write its metadata. */
    public static final String METADATA_FAILED = "stops: the metadata directory";

    private static final String JAVA_OPTIONS = "BARNABAS_JAVA_OPTS";
    private static final String CONVERTER = "io.barnabas.tables.Converter";
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);

    private final int id;
    private final Path home;
    private final Network network;
    private final Optional<NodeDisk> disk;
    private final Map<String, String> environment;
    private final boolean usesTls;
    private final List<ProcessHandle> frozenConverters = new ArrayList<>();
    private Path launcher;
    private Optional<NodeProcess> process = Optional.empty();
    private volatile long logBytesAtFill;
    private volatile long logBytesAtStart;
    private volatile boolean shouldRun;
    private int starts;

    ChaosNode(
            int id,
            Path home,
            Path launcher,
            Network network,
            Optional<NodeDisk> disk,
            Map<String, String> environment,
            boolean usesTls) {
        this.usesTls = usesTls;
        this.id = id;
        this.home = home;
        this.launcher = launcher;
        this.network = network;
        this.disk = disk;
        this.environment = new TreeMap<>(environment);
        String inherited = System.getenv().getOrDefault(JAVA_OPTIONS, "");
        // Ratis's retry cache has an assertion that fails when a former leader applies a request that it has refused.
        this.environment.put(
                JAVA_OPTIONS, "-ea -da:org.apache.ratis... " + environment.getOrDefault(JAVA_OPTIONS, inherited));
    }

    public int id() {
        return id;
    }

    /** Returns the file with the output of all starts of the node. */
    public Path log() {
        return home.resolve("node.log");
    }

    public Path data() {
        return home.resolve("data");
    }

    public Path settings() {
        return home.resolve("node.properties");
    }

    void write(String properties) {
        try {
            Files.createDirectories(home);
            Files.writeString(settings(), properties);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + settings(), e);
        }
    }

    /** Appends settings to the node's file, where they override earlier lines. */
    public void addSettings(Map<String, String> more) {
        try {
            write(Files.readString(settings()) + "\n" + LocalCluster.lines(more));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + settings(), e);
        }
    }

    void format(String clusterId) {
        try {
            DataDirectories.format(NodeConfig.read(settings()), clusterId);
        } catch (IOException | InvalidNodeConfigException | DataDirectoryException e) {
            throw new HostCommandException("node " + id + " cannot be formatted: " + e.getMessage(), e);
        }
    }

    /**
     * Runs a command of the node's release with its settings, on its machine, and returns the output.
     *
     * @throws HostCommandException when it fails or times out
     */
    public String command(String... words) {
        Map<String, String> variables = new TreeMap<>(environment);
        // Otherwise the user's own configuration would remember this cluster.
        variables.put("XDG_CONFIG_HOME", home.toString());
        List<String> line = new ArrayList<>(HostCommand.with(variables, launcher));
        // In its own session, the command does not wait behind all threads of the nodes.
        line.addFirst("setsid");
        line.addAll(List.of(words));
        line.addAll(List.of("--config", settings().toString()));
        return HostCommand.run(network.inside(id, line), COMMAND_TIMEOUT);
    }

    /** Uses another distribution's launcher for later starts. */
    void launchWith(Path other) {
        launcher = other;
    }

    /** Starts the node unless it is running. Does not wait. */
    public void start() {
        if (!isRunning()) {
            starts++;
            logBytesAtStart = log().toFile().length();
            List<String> line = new ArrayList<>(HostCommand.with(environment, launcher));
            line.addAll(List.of("node", "start", "--config", settings().toString()));
            InetSocketAddress address = new InetSocketAddress(network.host(id), network.port(id, 0));
            Process started = NodeProcess.launch(network.inside(id, line), Map.of(), log());
            process = Optional.of(new NodeProcess(id, address, () -> usesTls, () -> false, log(), started.toHandle()));
            shouldRun = true;
        }
    }

    public int starts() {
        return starts;
    }

    /** Returns whether the node was started, and has not been killed or told to stop since. */
    public boolean shouldRun() {
        return shouldRun;
    }

    public String logSinceStart() {
        return logFrom(logBytesAtStart);
    }

    private String logFrom(long position) {
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(position);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + log(), e);
        }
    }

    public boolean wasStarted() {
        return process.isPresent();
    }

    /** Returns the process of the last start. */
    NodeProcess process() {
        return process.orElseThrow();
    }

    /** Returns whether the process exists, even if it is frozen. */
    public boolean isRunning() {
        return process.filter(NodeProcess::isRunning).isPresent();
    }

    /** Returns whether the node answers clients. */
    public boolean serves() {
        return process.filter(NodeProcess::serves).isPresent();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    public void kill() {
        shouldRun = false;
        process.ifPresent(NodeProcess::kill);
    }

    /** Sends SIGTERM, on which the node hands over its leaderships and stops. Does not wait. */
    public void terminate() {
        shouldRun = false;
        process.ifPresent(NodeProcess::terminate);
    }

    /** Waits for a terminated node to end, and kills it after the timeout. */
    public void awaitEnd(Duration timeout) {
        process.ifPresent(running -> running.awaitEnd(timeout));
    }

    /** Sends SIGSTOP: the node keeps its connections and does nothing. */
    public void freeze() {
        signal("STOP");
    }

    /** Sends SIGCONT: the node resumes without knowing that it was paused. */
    public void thaw() {
        signal("CONT");
    }

    /** Sends SIGQUIT, on which the node writes the stacks of its threads to its log. */
    public void logThreads() {
        signal("QUIT");
    }

    private void signal(String name) {
        try {
            process.filter(NodeProcess::isRunning)
                    .ifPresent(running -> HostCommand.run(
                            "kill", "-" + name, Long.toString(running.handle().pid())));
        } catch (HostCommandException e) {
            // The node may have ended by itself just now.
            if (isRunning()) {
                throw e;
            }
        }
    }

    /** Kills the converters of tables, and returns their number. */
    public int killConverters() {
        List<ProcessHandle> all = converters();
        all.forEach(ProcessHandle::destroyForcibly);
        return all.size();
    }

    /** Sends SIGSTOP to the converters of tables, and returns their number. */
    public int freezeConverters() {
        List<ProcessHandle> all = converters();
        frozenConverters.clear();
        frozenConverters.addAll(all);
        signalFrozenConverters("STOP");
        return all.size();
    }

    public void thawConverters() {
        signalFrozenConverters("CONT");
        frozenConverters.clear();
    }

    /** Gives the converters the node's priority. With their own, they need a minute to start on a busy machine. */
    public void raiseConverterPriority() {
        for (ProcessHandle converter : converters()) {
            // On Linux, each thread has its own priority.
            String[] threads = new File("/proc/" + converter.pid() + "/task").list();
            if (threads != null) {
                HostCommand.attempt(Stream.concat(Stream.of("renice", "0", "-p"), Stream.of(threads))
                        .toArray(String[]::new));
            }
        }
    }

    private void signalFrozenConverters(String name) {
        frozenConverters.stream()
                .filter(ProcessHandle::isAlive)
                .forEach(converter -> HostCommand.attempt("kill", "-" + name, Long.toString(converter.pid())));
    }

    /** A converter is a child of the node, and ends with it unless it is frozen. It has no file on the node's disk. */
    private List<ProcessHandle> converters() {
        Stream<ProcessHandle> children = process.filter(NodeProcess::isRunning).stream()
                .flatMap(running -> running.handle().children())
                .filter(child -> child.info().commandLine().orElse("").contains(CONVERTER));
        return Stream.concat(children, frozenConverters.stream().filter(ProcessHandle::isAlive))
                .distinct()
                .toList();
    }

    /** Fills the node's disk completely. */
    public void fillDisk() {
        logBytesAtFill = log().toFile().length();
        disk.orElseThrow(() -> new IllegalStateException("node " + id + " has no dedicated disk"))
                .fill();
    }

    /** Whether the node ends, or has ended, because a write of its metadata came before it had released its reserve. */
    public boolean hasFailedSinceFill() {
        return logFrom(logBytesAtFill).contains(METADATA_FAILED);
    }

    /** Returns the free space on the disk of the node's data. */
    public long freeBytes() {
        return data().toFile().getUsableSpace();
    }

    /** Frees the space that {@link #fillDisk} has used. */
    public void freeDisk() {
        disk.ifPresent(NodeDisk::free);
    }

    /**
     * Kills the node and discards all or most of the data that it has not synced. Needs a block disk.
     *
     * @param draw the seed that selects the pages which survive
     */
    public void losePower(int draw) {
        kill();
        killConverters();
        SplittableRandom random = random(draw);
        if (random.nextInt(3) == 0) {
            blockDisk().cutPower();
            return;
        }
        try {
            blockDisk().cutPowerDuringWriteback(random);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write back " + data(), e);
        }
    }

    /**
     * Restarts the node after {@link #losePower} and {@link #reconnectDisk}, without some of the replicas' directories that it had never synced.
     *
     * @param draw the seed that selects them
     */
    public void regainPower(int draw) {
        try {
            for (String deleted : files(draw).deleteUnsyncedReplicas()) {
                note(deleted);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot take files from " + data(), e);
        }
        start();
    }

    /** Makes every access to the node's disk fail. Needs a block disk. */
    public void breakDisk() {
        blockDisk().breakDown();
    }

    /** Restarts the node with a working disk, which has the data that reached the device. Needs a block disk. */
    public void restore() {
        reconnectDisk();
        start();
    }

    /** Kills the node, and mounts its disk again with the data that reached the device. Needs a block disk. */
    public void reconnectDisk() {
        kill();
        blockDisk().reconnect();
    }

    /** Blocks writes and syncs until {@link #letDiskGoOn}. Needs a block disk. */
    public void stallDisk() {
        blockDisk().stall();
    }

    public void letDiskGoOn() {
        blockDisk().goOn();
    }

    /** Delays every write until {@link #speedDiskUp}. Needs a block disk. */
    public void slowDiskDown() {
        blockDisk().crawl();
    }

    public void speedDiskUp() {
        blockDisk().stopCrawling();
    }

    /** Makes writes fail until {@link #reconnectDisk}. Needs a block disk. */
    public void makeDiskReadOnly() {
        blockDisk().turnReadOnly();
    }

    private BlockDisk blockDisk() {
        if (disk.orElse(null) instanceof BlockDisk device) {
            return device;
        }
        throw new IllegalStateException("node " + id + " has no block disk");
    }

    /**
     * Kills the node and deletes a random file or directory of its data. The path is appended to the node's log.
     *
     * @param draw the seed of the choice
     */
    public void loseFiles(int draw) {
        kill();
        try {
            note(files(draw).deleteAny());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot take files from " + data(), e);
        }
    }

    /**
     * Kills the node and deletes or damages its journal. The damage is appended to the node's log.
     *
     * @param draw the seed of the choice
     * @return false when the node used no journal, so that it was only killed
     */
    public boolean loseJournal(int draw) {
        kill();
        try {
            Optional<String> damage = files(draw).damageJournal();
            note(damage.orElse("no journal is in use"));
            return damage.isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot damage the journal in " + data(), e);
        }
    }

    private NodeFiles files(int draw) {
        return new NodeFiles(data(), random(draw));
    }

    /** Returns other random numbers for each node, since a fault may hit several. */
    private SplittableRandom random(int draw) {
        return new SplittableRandom(((long) id << Integer.SIZE) + draw);
    }

    private void note(String damage) throws IOException {
        Files.writeString(log(), "chaos run: " + damage + "\n", StandardOpenOption.APPEND);
    }

    /** Deletes all data of a stopped node, but not the data directory, which may be a mount point. */
    void wipe() {
        if (Files.exists(data())) {
            try (Stream<Path> parts = Files.list(data())) {
                parts.toList().forEach(FileTree::delete);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot wipe " + data(), e);
            }
        }
    }

    /** Ends the node in any state, and removes its disk. */
    void end() {
        // The disk comes first: a process that waits for a stalled disk cannot be killed.
        disk.ifPresent(NodeDisk::close);
        kill();
        killConverters();
    }
}
