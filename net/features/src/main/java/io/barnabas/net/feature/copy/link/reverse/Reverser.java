package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.ReverseMessages.Progress;
import io.barnabas.net.admin.message.link.ReverseMessages.Stage;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.report.LinkReporters;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats attempts for each link that is reversing, for as long as this node leads the metadata quorum. */
public final class Reverser implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reverser.class);
    private static final long CHECK_MS = 200;
    private static final long FIRST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 2_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DESCRIPTION_MAX_AGE = Duration.ofSeconds(10);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final Map<UUID, Run> runs = new ConcurrentHashMap<>();
    private final RunningTask starter;

    public Reverser(ReplicaAccess broker, MetadataQuorum quorum, TaskRunner tasks, LinkReporters reporters) {
        this.broker = broker;
        this.quorum = quorum;
        reporters.reportSyncWith(this::report);
        this.starter = tasks.start(
                new Task("starting the reversal of links", Duration.ofMillis(CHECK_MS), this::check)
                        .onlyWhile(broker::leadsQuorum, this::forgetEnded),
                "link-reverser");
    }

    private void check() {
        MetadataImage image = broker.image();
        forgetEnded();
        for (Link link : image.links().all()) {
            if (isDue(link) && !runs.containsKey(link.id())) {
                Run run = new Run(link.id());
                runs.put(link.id(), run);
                run.thread.start();
            }
        }
    }

    private void forgetEnded() {
        runs.values().removeIf(run -> !run.thread.isAlive());
    }

    private boolean isDue(Link link) {
        return link.state() == Link.State.REVERSING && broker.leadsQuorum();
    }

    /** Returns the progress of a link that is reversing, as far as this node knows it. */
    Progress progress(Link link, int partitions) {
        Run run = runs.get(link.id());
        if (run == null) {
            return new Progress(Stage.SAVING, 0, partitions, 0, List.of(), List.of());
        }
        return new Progress(
                Stage.SAVING,
                run.meter.partitionsDone().get(),
                partitions,
                run.meter.savedBytes().sum(),
                Optional.ofNullable(run.obstacle).stream().toList(),
                List.of());
    }

    /** Tells the status of a link what its reverse waits for. */
    private Optional<SyncReport> report(String name) {
        return broker.image()
                .links()
                .named(name)
                .filter(link -> link.state() == Link.State.REVERSING)
                .map(link -> runs.get(link.id()))
                .map(run -> run.obstacle)
                .map(obstacle -> new LinkProblem(
                        LinkProblem.Kind.REVERSE_BLOCKED,
                        "The reverse is waiting: " + obstacle + (obstacle.endsWith(".") ? "" : "."),
                        "It continues automatically when the cause is fixed."))
                .map(problem -> new SyncReport(Map.of(), List.of(problem)));
    }

    /** The attempts for one link. */
    private final class Run {
        private final UUID linkId;
        private final Thread thread = Thread.ofVirtual().name("link-reverse").unstarted(this::repeat);
        private final NodeSteps.Meter meter = new NodeSteps.Meter();
        private volatile @Nullable String obstacle;
        private @Nullable NewPrimary primary;
        private long describedNs;

        Run(UUID linkId) {
            this.linkId = linkId;
        }

        private void repeat() {
            try {
                for (long pauseMs = FIRST_PAUSE_MS; ; ) {
                    MetadataImage image = broker.image();
                    Optional<Link> link = image.links().withId(linkId).filter(Reverser.this::isDue);
                    if (link.isEmpty()) {
                        return;
                    }
                    pauseMs = attempt(image, link.get()) ? FIRST_PAUSE_MS : Math.min(LONGEST_PAUSE_MS, pauseMs * 3 / 2);
                    TimeUnit.MILLISECONDS.sleep(pauseMs);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                disconnect();
            }
        }

        /** Attempts share the connections for a while, since opening them takes many round trips to a distant cluster. */
        private NewPrimary primary(MetadataImage image, Link link) throws IOException {
            if (System.nanoTime() - describedNs > DESCRIPTION_MAX_AGE.toNanos()) {
                disconnect();
            }
            if (primary == null) {
                primary = new NewPrimary(
                        link.name(),
                        link.source(),
                        name -> image.topic(name)
                                .flatMap(topic -> link.mirror(topic.id()))
                                .isPresent());
                describedNs = System.nanoTime();
            }
            return primary;
        }

        private void disconnect() {
            if (primary != null) {
                primary.close();
                primary = null;
            }
        }

        /** Returns whether the attempt has made progress. */
        private boolean attempt(MetadataImage image, Link link) {
            long savedBefore = meter.savedBytes().sum();
            try {
                if (new NodeSteps(broker, quorum, image, link, primary(image, link), meter)
                        .machine()
                        .attempt()) {
                    LOG.info("link {}: this cluster now mirrors {}", link.name(), link.source());
                }
                obstacle = null;
                return true;
            } catch (IOException e) {
                if (!(e instanceof Blocked)) {
                    disconnect();
                }
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(obstacle)) {
                    LOG.info("link {}: the reverse is waiting: {}", link.name(), reason);
                }
                obstacle = reason;
            } catch (RuntimeException e) {
                if (!InternalErrors.reportIfUnexpected("reversing link " + link.name(), e)) {
                    LOG.error("link {}: an attempt to reverse it has failed", link.name(), e);
                }
                obstacle = "an error on node " + broker.nodeId() + ": " + Causes.message(e);
            }
            return meter.savedBytes().sum() > savedBefore;
        }
    }

    @Override
    public void close() {
        starter.stop().join();
        runs.values().forEach(run -> run.thread.interrupt());
        try {
            for (Run run : runs.values()) {
                if (!run.thread.join(STOP_TIMEOUT)) {
                    LOG.warn("the reverse of link {} has not stopped in time", run.linkId);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
