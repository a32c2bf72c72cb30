package io.barnabas.net.feature.events;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.events.EventAccess;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.events.rules.Timeline;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.gossip.Gossip;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records, shares, stores and serves the history of the cluster. */
public final class EventsFeature implements Feature {

    private static final Logger LOG = LoggerFactory.getLogger(EventsFeature.class);
    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration DISK_STEP = Duration.ofSeconds(2);

    /** A node that hangs must not delay the stop of another. */
    private static final Duration STOP_WAIT = Duration.ofMillis(300);

    private final Broker broker;
    private final AccessControl control;
    private final EventLog log;
    private final EventFile file;
    private final Gossip<Event> gossip;
    private final List<RunningTask> tasks = new CopyOnWriteArrayList<>();
    private volatile @Nullable EventWatch watch;
    private volatile boolean isLoaded;
    private volatile @Nullable String fileProblem;

    public EventsFeature(Broker broker, AccessControl control, Path file) {
        this.broker = broker;
        this.control = control;
        this.log = broker.events();
        this.file = new EventFile(file, log.entries());
        this.gossip = new Gossip<>(
                log.entries(),
                broker::otherNodes,
                (node, events, timeout) ->
                        broker.peers().ask(node, AdminApis.SHARE_EVENTS, new Event.Batch(events), timeout));
    }

    @Override
    public void register(Extensions node) {
        node.admin()
                .serve(
                        AdminApis.EVENTS,
                        (context, query) -> CompletableFuture.supplyAsync(
                                () -> history(query, context.access()), Thread::startVirtualThread));
        node.admin().serve(AdminApis.SHARE_EVENTS, (_, batch) -> {
            batch.events().forEach(log.entries()::add);
            return CompletableFuture.completedFuture(batch.events().size());
        });
        node.addPage(EventsPage.PATH, new EventsPage(this, control));
    }

    @Override
    public void start() {
        EventWatch started = new EventWatch(broker);
        watch = started;
        started.started();
        tasks.add(broker.tasks()
                .start(
                        new Task("recording events", STEP, () -> {
                            started.lookAtCluster();
                            log.publish();
                            gossip.spread();
                        }),
                        "events"));
        // On a thread of its own, so that a disk that hangs does not keep events from the other nodes.
        tasks.add(broker.tasks()
                .start(
                        new Task("storing events", DISK_STEP, () -> {
                            started.lookAtDisks();
                            store();
                        }),
                        "event-file"));
    }

    /** The history must not stop a node or fill its log, so a failure is logged once, and shown with the events. */
    private synchronized void store() {
        try {
            if (!isLoaded) {
                file.load();
                isLoaded = true;
            }
            file.save();
            fileProblem = null;
        } catch (IOException e) {
            if (fileProblem == null) {
                LOG.warn("cannot store the history of events; retrying: {}", e.toString());
            }
            fileProblem = Causes.message(e);
        }
    }

    Event.History history(Event.Query query, Access access) {
        log.publish();
        boolean seesSettings = access.quietly().allowsCluster(Operation.DESCRIBE_CONFIGS);
        List<Event> matching = Timeline.of(log.entries().all()).stream()
                .filter(event -> event.lastMs() >= query.sinceMs())
                .filter(event -> query.kinds().isEmpty() || query.kinds().contains(event.kind()))
                .toList();
        List<Event> found = matching.stream()
                .filter(event -> EventAccess.shows(event, access.quietly()))
                .toList();
        List<String> warnings = new ArrayList<>();
        String node = "Node " + broker.nodeId();
        boolean isCutOff = broker.isCutOff();
        if (isCutOff) {
            warnings.add(node + " is cut off from the metadata quorum, so it may lack recent events of other nodes");
        }
        String problem = fileProblem;
        if (problem != null) {
            warnings.add(node + " cannot read or write its file of events: " + problem);
        } else if (!isLoaded) {
            warnings.add(node + " has not read its stored events yet");
        }
        log.overflowingSince(query.sinceMs()).stream()
                .filter(kind -> query.kinds().isEmpty() || query.kinds().contains(kind))
                .forEach(kind -> warnings.add("So many events of the kind " + kind
                        + " were recorded that earlier ones of this period may have been dropped"));
        if (!seesSettings) {
            warnings.add("Changes of settings are hidden, because this user may not describe the cluster's settings");
        }
        if (matching.stream()
                        .filter(event -> seesSettings || event.kind() != Event.Kind.SETTING)
                        .count()
                > found.size()) {
            warnings.add("Some events are hidden, because this user may not describe their topics, groups or tokens");
        }
        int omitted = Math.max(0, found.size() - Math.max(0, query.limit()));
        return new Event.History(broker.nodeId(), isCutOff, found.subList(omitted, found.size()), omitted, warnings);
    }

    /** Tells the other nodes of the stop before this node is fenced, which they would otherwise record as a failure. */
    public void announceStop(String cause) {
        EventWatch started = watch;
        if (started == null) {
            return;
        }
        tasks.forEach(RunningTask::stop);
        started.stopping(cause);
        log.publish();
        try {
            gossip.spreadNow(STOP_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        tasks.forEach(RunningTask::stop);
        if (watch != null) {
            log.publish();
            try {
                Thread.startVirtualThread(this::store).join(DISK_STEP);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
