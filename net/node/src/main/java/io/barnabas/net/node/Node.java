package io.barnabas.net.node;

import io.barnabas.log.FlushMode;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.recovery.RecoveryProgress;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node: its data directory, its part in the metadata quorum, its partition replicas and its Kafka listeners.
 *
 * <p>This class runs the node and stops it, also when a part fails. {@link NodeStartup} has the order in which the parts start and
 * stop.
 */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final NodeConfig config;
    private final StopSteps stopSteps = new StopSteps();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final NodeStartup startup;
    /** Whether the node stops because it has heard of a recovery of the quorum; the next start decides whether it goes on. */
    private volatile boolean isSuperseded;

    private volatile boolean startsAgain;

    private Node(NodeConfig config, FlushMode flush, RecoveryProgress progress) {
        this.config = config;
        this.startup = new NodeStartup(NodeContext.of(config, stopSteps), flush, progress, new EarlyStops());
    }

    /**
     * Starts a node and waits until it serves, however long the metadata quorum takes to gather a majority.
     *
     * @throws NodeStartException when the node cannot start; nothing is left running then
     */
    public static Node start(NodeConfig config) throws NodeStartException, InterruptedException {
        return start(config, RecoveryProgress.NONE, _ -> {});
    }

    /**
     * As {@link #start(NodeConfig)}.
     *
     * @param progress hears how the node finishes a recovery of the metadata quorum
     * @param starting is given the node before it starts, so that the start can be ended by {@link #close}. A node that hears
     *     of a recovery, finds an old copy of a disk, or has its log.flush overruled is closed, and another one starts in its
     *     place
     */
    public static Node start(NodeConfig config, RecoveryProgress progress, Consumer<Node> starting)
            throws NodeStartException, InterruptedException {
        FlushMode flush = config.log().flush();
        while (true) {
            Node node = new Node(config, flush, progress);
            starting.accept(node);
            try {
                node.startOrClose();
                return node;
            } catch (NodeStartException e) {
                if (node.startup.isFlushOverruled()) {
                    flush = FlushMode.SYNC;
                } else if (!node.isSuperseded && !node.startup.startsAgain()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Runs a node until SIGTERM or SIGINT stops it. The virtual machine's exit code is then that of the signal (143 or 130),
     * as with other servers, or 1 if the last checkpoint has failed.
     *
     * @throws NodeStartException when the node cannot start, or stopped because its disks failed
     */
    public static void runForeground(NodeConfig config) throws NodeStartException, InterruptedException {
        runForeground(config, () -> {});
    }

    /** As {@link #runForeground(NodeConfig)}, with a task that runs once the node serves on all its ports. */
    public static void runForeground(NodeConfig config, Runnable onServing)
            throws NodeStartException, InterruptedException {
        InternalErrors.watchThreads();
        Consumer<Node> stopOnSignal =
                node -> Runtime.getRuntime().addShutdownHook(new Thread(node::closeAtExit, "stop"));
        Node node = start(config, RecoveryProgress.NONE, stopOnSignal);
        onServing.run();
        node.awaitStopped();
        while (node.isSuperseded || node.startsAgain) {
            node = start(config, RecoveryProgress.NONE, stopOnSignal);
            node.awaitStopped();
        }
        if (node.failure.get() != null) {
            throw new NodeStartException(node.failure.get());
        }
    }

    private void closeAtExit() {
        // A node that has stopped earlier has reported its own failure, or has a successor in this process.
        boolean wasRunning = stopped.getCount() > 0;
        close();
        if (wasRunning && startup.needsJournal()) {
            LOG.error(
                    "node {} stopped without a checkpoint; its next start recovers records from the journal",
                    config.nodeId());
            Runtime.getRuntime().halt(1);
        }
    }

    private void startOrClose() throws NodeStartException, InterruptedException {
        EventLoopErrors.watch();
        boolean started = false;
        try {
            startup.run();
            started = true;
        } catch (NodeStartException e) {
            // A node that has given up reports why, and not merely that it was stopped.
            throw failure.get() == null ? e : new NodeStartException(failure.get(), e);
        } catch (IOException | DataDirectoryException | RuntimeException e) {
            if (failure.get() != null) {
                throw new NodeStartException(failure.get(), e);
            }
            synchronized (stopSteps) {
                // When the node was stopped meanwhile, that is the cause, and not the error of a step whose parts were
                // closed.
                stopSteps.requireStarting();
            }
            if (e instanceof RuntimeException unexpected) {
                InternalErrors.reportIfUnexpected("the start of the node", unexpected);
                throw unexpected;
            }
            throw new NodeStartException(Causes.message(e), e);
        } finally {
            if (!started) {
                close();
            }
        }
    }

    /** The settings of this node. */
    public NodeConfig config() {
        return config;
    }

    /** Waits until {@link #close} is done. */
    public void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    /** Stops gracefully, within about ten seconds: steps that are not done by then are left to the end of the process. */
    @Override
    public void close() {
        stopWithin(STOP_TIMEOUT);
    }

    /** Like {@link #close}. A process that starts the node again has to wait longer, because the last step unlocks the data. */
    void stopWithin(Duration timeout) {
        startup.beginStop();
        Thread stopper = Thread.ofPlatform().daemon().name("node-stop").start(stopSteps::run);
        // An interrupt that has ended the start must not end the wait for the stop too.
        boolean isInterrupted = Thread.interrupted();
        try {
            if (stopper.join(timeout)) {
                LOG.info("node {} stopped", config.nodeId());
            } else {
                LOG.warn(
                        "node {} did not stop within {}; skipping the remaining shutdown steps",
                        config.nodeId(),
                        timeout);
            }
        } catch (InterruptedException e) {
            isInterrupted = true;
        } finally {
            stopped.countDown();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Stops the node at the request of one of its parts. */
    private final class EarlyStops implements NodeStartup.Owner {

        @Override
        public void giveWayToRecovery() {
            synchronized (stopSteps) {
                isSuperseded = !stopSteps.haveBegun();
            }
            close();
        }

        @Override
        public void startAgain() {
            synchronized (stopSteps) {
                startsAgain = !stopSteps.haveBegun();
            }
            Thread.ofPlatform().name("start-again").start(Node.this::close);
        }

        /** Stops the node: without these files it can do nothing, or nothing that is safe. */
        @Override
        public void giveUp(String reason) {
            if (failure.compareAndSet(null, reason)) {
                LOG.error("node {} stops: {}", config.nodeId(), reason);
                Thread.ofPlatform().name("give-up").start(Node.this::close);
            }
        }

        @Override
        public String stopCause() {
            if (startsAgain) {
                return "the cluster has log.flush=sync";
            }
            return Objects.requireNonNullElse(
                    failure.get(), isSuperseded ? "a recovery began" : "a signal or a command stopped them");
        }

        @Override
        public boolean isSuperseded() {
            return isSuperseded;
        }
    }
}
