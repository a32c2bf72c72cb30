package io.barnabas.net.feature.events;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.gossip.Gossip;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Records, shares, stores and serves the history of the cluster. */
public final class EventsFeature implements Feature {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration DISK_STEP = Duration.ofSeconds(2);

    /** A node that hangs must not delay the stop of another. */
    private static final Duration STOP_WAIT = Duration.ofMillis(300);

    private final Broker broker;
    private final AccessControl control;
    private final EventLog log;
    private final EventStore store;
    private final Gossip<Event> gossip;
    private final List<RunningTask> tasks = new CopyOnWriteArrayList<>();
    private volatile @Nullable EventWatch watch;

    public EventsFeature(Broker broker, AccessControl control, Path file) {
        this.broker = broker;
        this.control = control;
        this.log = broker.events();
        this.store = new EventStore(broker, log, file);
        this.gossip = new Gossip<>(
                log.entries(),
                broker::otherNodes,
                (node, events, timeout) ->
                        broker.peers().ask(node, AdminApis.GOSSIP_EVENTS, new Event.Batch(events), timeout));
    }

    @Override
    public void register(Extensions node) {
        node.admin()
                .serve(
                        AdminApis.EVENTS,
                        (context, query) -> CompletableFuture.supplyAsync(
                                () -> store.history(query, context.access()), Thread::startVirtualThread));
        node.admin().serve(AdminApis.GOSSIP_EVENTS, (_, batch) -> {
            batch.events().forEach(log.entries()::add);
            return CompletableFuture.completedFuture(batch.events().size());
        });
        node.addPage(EventsPage.PATH, new EventsPage(store, control));
    }

    @Override
    public void start() {
        EventWatch started = new EventWatch(broker, broker.quorum(), broker.partitions(), log);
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
                            store.save();
                        }),
                        "event-file"));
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
                Thread.startVirtualThread(store::save).join(DISK_STEP);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
