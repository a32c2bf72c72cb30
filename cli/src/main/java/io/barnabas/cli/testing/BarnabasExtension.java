package io.barnabas.cli.testing;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.cli.shared.Shutdown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster for tests with JUnit Jupiter. Each node is a process of its own, which a test can kill and start again.
 *
 * <pre>
 *   &#64;RegisterExtension
 *   static final BarnabasExtension CLUSTER = BarnabasExtension.ofNodes(3);
 * </pre>
 *
 * <p>In a static field the cluster serves all tests of the class and of those nested in it; in another field each test has a
 * cluster of its own. The data are deleted with the cluster.
 */
public final class BarnabasExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final int nodes;
    private final ProgressWait progressWait;
    private final Thread atExit = new Thread(this::end, "barnabas-extension-end");
    /** The number of running test classes, nested ones included, that share the cluster; 0 when each test has its own. */
    private int classes;

    private Optional<LocalCluster> cluster = Optional.empty();
    private Optional<ReservedPorts> ports = Optional.empty();
    private boolean keepsFiles;

    private BarnabasExtension(int nodes, Duration limit) {
        this.nodes = nodes;
        this.progressWait = new ProgressWait(limit, System.err::println);
    }

    /** Creates a cluster of one node. */
    public static BarnabasExtension ofOneNode() {
        return ofNodes(1);
    }

    /** Creates a cluster of several nodes; with three a topic has three replicas, and outlives the loss of one. */
    public static BarnabasExtension ofNodes(int nodes) {
        return new BarnabasExtension(nodes, ProgressWait.USUAL);
    }

    /**
     * Returns the same extension with a limit for each start of nodes; without one it is ten minutes, since build machines
     * may be busy.
     */
    public BarnabasExtension startingWithin(Duration limit) {
        return new BarnabasExtension(nodes, limit);
    }

    /** The value for {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return cluster().bootstrap();
    }

    /**
     * Kills a node's process with SIGKILL; the first node is number 1. Unlike a power cut, that keeps what the node has written
     * and not synced.
     */
    public void kill(int node) {
        running(node).kill();
    }

    /** Asks a node to stop, as at a restart, and waits until it has. */
    public void stop(int node) {
        running(node).stop(TIMEOUT);
    }

    private LocalNode running(int node) {
        LocalNode known = cluster().node(node);
        if (known.process().isEmpty()) {
            throw new IllegalStateException("node " + node + " is not running");
        }
        return known;
    }

    /**
     * Starts all nodes that do not run, with the data that they had, and waits until they serve. If they do not, the
     * exception has the ends of their logs, and all of their files are kept.
     */
    public void start() {
        try {
            cluster().start(progressWait);
        } catch (CommandFailedException e) {
            keepsFiles = true;
            throw new IllegalStateException(
                    e.getMessage() + "\nAll files of the cluster are kept in "
                            + cluster().directory(),
                    e);
        }
    }

    private LocalCluster cluster() {
        return cluster.orElseThrow(
                () -> new IllegalStateException("the cluster is available only while tests are running"));
    }

    /** Called by JUnit for a class and for each of its nested classes, which share the cluster. */
    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        if (classes++ == 0) {
            begin();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (classes == 0) {
            begin();
        }
    }

    private void begin() {
        try {
            ReservedPorts reserved = ReservedPorts.forCluster(nodes);
            ports = Optional.of(reserved);
            cluster = Optional.of(LocalCluster.create(Files.createTempDirectory("barnabas"), nodes, reserved.first()));
            Runtime.getRuntime().addShutdownHook(atExit);
            start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory for the cluster", e);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (classes == 0) {
            end();
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (--classes == 0) {
            end();
        }
    }

    private void end() {
        cluster.ifPresent(ended -> {
            ended.nodes().forEach(LocalNode::kill);
            if (!keepsFiles) {
                FileTree.delete(ended.directory());
            }
        });
        cluster = Optional.empty();
        ports.ifPresent(ReservedPorts::close);
        if (!Shutdown.isUnderWay()) {
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }
}
