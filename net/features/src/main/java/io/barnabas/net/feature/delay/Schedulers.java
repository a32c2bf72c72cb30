package io.barnabas.net.feature.delay;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.ProducerIds;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.delay.rules.DeliveryPosition;
import io.barnabas.net.feature.delay.rules.Listing;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Scheduler} for each schedule topic that this node leads, and a {@link FollowerIndex} for each long one that it
 * follows. Without schedule topics it has no thread and no files.
 */
public final class Schedulers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Schedulers.class);

    /** The longest time until a change of leadership is noticed that the metadata do not show yet. */
    private static final long POLL_MS = 200;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final TaskRunner tasks;
    private final Map<String, ScheduleCondition> conditions;
    private final Path directory;
    private final ProducerIds producerIds;
    private final Map<UUID, Scheduler> running = new ConcurrentHashMap<>();
    private final Map<UUID, FollowerIndex> following = new ConcurrentHashMap<>();
    private final UnopenedSchedules unopened;
    private MetadataQuorum.@Nullable Subscription subscription;
    private @Nullable RunningTask supervisor;

    /** Open while schedulers run. Used by the supervisor, and by {@link #close} after that has ended. */
    private Scheduler.@Nullable Shared shared;

    private volatile boolean isClosed;

    /** @param directory holds the indexes, and nothing that is needed after a restart */
    public Schedulers(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            TaskRunner tasks,
            Map<String, ScheduleCondition> conditions,
            Path directory) {
        this.conditions = conditions;
        this.broker = broker;
        this.quorum = quorum;
        this.tasks = tasks;
        this.directory = directory;
        this.unopened = new UnopenedSchedules(broker, conditions);
        this.producerIds = new ProducerIds(quorum, broker.nodeId());
    }

    /** Begins to watch for schedule topics; called when the node serves. */
    public void start() {
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            LOG.warn("the old indexes in {} cannot be deleted: {}", directory, Causes.message(e));
        }
        MetadataQuorum.Subscription begun = quorum.subscribe(this::changed);
        synchronized (this) {
            subscription = begun;
        }
    }

    /**
     * Returns a page of the records that wait in a schedule topic. Fails with an IOException when this node does not lead it, or
     * is still loading it.
     *
     * @param key null for the records of all keys
     */
    public CompletableFuture<Listing> list(
            UUID scheduleTopicId, byte @Nullable [] key, DeliveryPosition after, int limit) {
        Scheduler scheduler = running.get(scheduleTopicId);
        return scheduler == null
                ? CompletableFuture.failedFuture(new IOException(
                        "node " + broker.nodeId() + " is not currently delivering the records of this topic"))
                : scheduler.ask(schedule -> schedule.list(key, after, limit));
    }

    private static Stream<TopicInfo> scheduleTopics(MetadataImage image) {
        return Stream.iterate(
                        image.topics().ceilingEntry(ScheduleTopics.PREFIX),
                        entry -> entry != null && entry.getKey().startsWith(ScheduleTopics.PREFIX),
                        entry -> image.topics().higherEntry(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(ScheduleTopics::isSchedule);
    }

    private synchronized void changed(MetadataImage image) {
        if (supervisor != null) {
            var _ = supervisor.runNow();
        } else if (!isClosed && scheduleTopics(image).findAny().isPresent()) {
            supervisor = tasks.start(
                    new Task("starting and stopping delayed delivery", Duration.ofMillis(POLL_MS), this::supervise),
                    "schedulers");
        }
    }

    private void supervise() {
        running.values().stream().filter(scheduler -> !scheduler.isActive()).forEach(Scheduler::stop);
        running.values().removeIf(scheduler -> !scheduler.thread().isAlive());
        following.forEach((id, follower) -> {
            if (ScheduleTerm.ofReplica(broker, id)
                    .filter(follower.term()::sharesIndexWith)
                    .isEmpty()) {
                follower.stop();
            }
        });
        following.values().removeIf(follower -> !follower.thread().isAlive());
        MetadataImage image = broker.image();
        scheduleTopics(image)
                .filter(topic -> !isClosed && !running.containsKey(topic.id()))
                .flatMap(topic -> ScheduleTerm.ofReplica(broker, topic.id()).stream())
                .forEach(this::begin);
        unopened.report(image, scheduleTopics(image));
        releaseIfIdle();
    }

    private void begin(ScheduleTerm term) {
        FollowerIndex follower = following.get(term.scheduleId());
        if (follower != null && (follower.isStopped() || !follower.term().sharesIndexWith(term))) {
            // It still uses the directory of the index.
            return;
        }
        if (term.isLeader()) {
            Scheduler scheduler =
                    new Scheduler(shared(), term, Optional.ofNullable(following.remove(term.scheduleId())));
            scheduler.start();
            running.put(term.scheduleId(), scheduler);
        } else if (follower == null && FollowerIndex.isWorthwhile(broker, term)) {
            FollowerIndex begun = new FollowerIndex(shared(), term);
            begun.thread().start();
            following.put(term.scheduleId(), begun);
        }
    }

    private Scheduler.Shared shared() {
        if (shared == null) {
            shared = new Scheduler.Shared(broker, conditions, producerIds, directory, new RocksStore.Memory());
        }
        return shared;
    }

    /** The shared memory must outlive the schedulers. */
    private void releaseIfIdle() {
        if (shared != null && running.isEmpty() && following.isEmpty()) {
            shared.memory().close();
            shared = null;
        }
    }

    @Override
    public void close() {
        RunningTask last;
        MetadataQuorum.Subscription begun;
        synchronized (this) {
            isClosed = true;
            last = supervisor;
            begun = subscription;
        }
        if (begun != null) {
            begun.close();
        }
        if (last != null) {
            last.stop().join();
        }
        long deadlineNs = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try {
            running.values().forEach(Scheduler::stop);
            following.values().forEach(FollowerIndex::stop);
            for (Thread thread : Stream.concat(
                            running.values().stream().map(Scheduler::thread),
                            following.values().stream().map(FollowerIndex::thread))
                    .toList()) {
                if (!thread.join(Duration.ofNanos(deadlineNs - System.nanoTime()))) {
                    LOG.warn("a scheduler is still waiting for another node");
                    return;
                }
            }
            running.clear();
            following.clear();
            releaseIfIdle();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
