package io.barnabas.net.node;

import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.ImageDiff;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.node.rules.ErasureRule;
import io.barnabas.net.node.rules.ReconcilePlan;
import io.barnabas.net.node.rules.ReconcilePlan.Action;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node's replicas match the metadata. Plans for the partitions that differ between the last image and the newest, and
 * for those whose step has failed; a slow sweep plans for all. Takes several steps at a time, but never two for one partition.
 * All state belongs to one thread.
 */
final class Reconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    /** New replicas that are created at the same time share their syncs. */
    private static final int STEPS_AT_ONCE = 5_000;

    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private static final Duration SWEEP_EVERY = Duration.ofMinutes(2);

    /** The shortest time between two plans. Each compares all topics, and elections alone make many images. */
    private static final Duration PLAN_EVERY = Duration.ofMillis(100);

    private final int nodeId;
    private final UUID incarnation;
    private final PartitionHost host;
    private final Function<DynamicConfig, DynamicHostConfig> hostConfigs;
    private final Function<MetadataImage, DynamicConfig> configs;
    private final ScheduledExecutorService thread = TaskRunner.newThreads("reconciler", 1);
    private final AtomicBoolean planScheduled = new AtomicBoolean();
    private final Map<UUID, PartitionSpec> told = new HashMap<>();
    private final SequencedMap<UUID, Action> steps = new LinkedHashMap<>();
    /** Partitions with a step under way. */
    private final Set<UUID> busy = new HashSet<>();
    /** The busy partitions that need a new plan when their step is done. */
    private final Set<UUID> outdated = new HashSet<>();
    /** Partitions for the next plan, whether the image changes them or not. */
    private final Set<UUID> due = new LinkedHashSet<>();
    /** Partitions whose step has failed, until it is time to try again. */
    private final Set<UUID> failed = new HashSet<>();

    private volatile MetadataImage newest = MetadataImage.EMPTY;
    /** The image of the last plan. */
    private MetadataImage image = MetadataImage.EMPTY;

    private boolean planAll = true;
    private volatile long plannedNs = System.nanoTime() - PLAN_EVERY.toNanos();
    private MetadataQuorum.@Nullable Subscription subscription;

    Reconciler(
            int nodeId,
            UUID incarnation,
            PartitionHost host,
            Function<DynamicConfig, DynamicHostConfig> hostConfigs,
            Function<MetadataImage, DynamicConfig> configs) {
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.host = host;
        this.hostConfigs = hostConfigs;
        this.configs = configs;
    }

    /** Subscribes to the quorum's images. */
    void start(MetadataQuorum quorum, TaskRunner tasks) {
        subscription = quorum.subscribe(this::offer);
        Task.Step sweep = () -> {
            planAll = true;
            planSoon();
        };
        tasks.start(new Task("reconciling the replicas with the metadata", SWEEP_EVERY, sweep).delayed(), thread);
    }

    /** Takes a new image. Older ones that were not looked at yet are skipped, since the newest is complete. */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void offer(MetadataImage next) {
        MetadataImage last = newest;
        newest = next;
        if (last.topics() != next.topics()
                || last.nodes() != next.nodes()
                || last.configs() != next.configs()
                || last.safety() != next.safety()
                || last.links() != next.links()
                || last.keptTopics() != next.keptTopics()) {
            planSoon();
        }
    }

    /** Plans at once, or a little later when the last plan was a moment ago. May be called by any thread. */
    private void planSoon() {
        if (planScheduled.compareAndSet(false, true)) {
            runAfter(PLAN_EVERY.minusNanos(System.nanoTime() - plannedNs), this::plan);
        }
    }

    private void plan() {
        plannedNs = System.nanoTime();
        planScheduled.set(false);
        MetadataImage latest = newest;
        planAll |= ReconcilePlan.concernsAll(image, latest, nodeId);
        if (!planAll) {
            due.addAll(ImageDiff.partitions(image, latest, PartitionInfo::hasSameReplicas));
            due.addAll(latest.keptTopics().changedSince(image.keptTopics()));
        }
        image = latest;
        DynamicConfig config = configs.apply(image);
        host.configure(hostConfigs.apply(config));
        for (Action action : (planAll ? planForAll(config) : planForDue(config)).actions()) {
            if (!busy.contains(action.partitionId())) {
                steps.put(action.partitionId(), action);
            }
        }
        planAll = false;
        due.clear();
        advance();
    }

    private ReconcilePlan planForAll(DynamicConfig config) {
        steps.clear();
        outdated.addAll(busy);
        Set<UUID> running =
                host.replicas().stream().map(PartitionReplica::partitionId).collect(Collectors.toSet());
        return ReconcilePlan.of(
                image, nodeId, incarnation, new ReconcilePlan.Local(running, told, host.kept()), config::log);
    }

    private ReconcilePlan planForDue(DynamicConfig config) {
        Set<UUID> running = new HashSet<>();
        for (UUID id : due) {
            steps.remove(id);
            if (busy.contains(id)) {
                outdated.add(id);
            }
            if (host.replica(id).isPresent()) {
                running.add(id);
            }
        }
        return ReconcilePlan.of(
                due, image, nodeId, incarnation, new ReconcilePlan.Local(running, told, host.kept()), config::log);
    }

    private void advance() {
        while (busy.size() < STEPS_AT_ONCE && !steps.isEmpty()) {
            Action action = steps.pollFirstEntry().getValue();
            busy.add(action.partitionId());
            Callbacks.whenComplete(
                    take(action).orTimeout(STEP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                    (done, error) -> runAfter(Duration.ZERO, () -> taken(action, error)));
        }
    }

    private CompletableFuture<?> take(Action action) {
        try {
            return switch (action) {
                case Action.Add add -> host.add(add.spec());
                case Action.Remove remove -> remove(remove.partitionId());
                case Action.Keep keep -> host.keep(keep.partitionId());
            };
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> remove(UUID id) {

        return image.topicOf(id).isPresent()
                ? host.remove(id)
                : host.removeWithTopic(id, ErasureRule.isDeleted(image, id));
    }

    private void taken(Action action, Throwable error) {
        UUID id = action.partitionId();
        busy.remove(id);
        // A replica may have been given up before it was stopped.
        if (outdated.remove(id) || action instanceof Action.Keep && error == null) {
            due.add(id);
            planSoon();
        }
        if (error != null) {
            InternalErrors.reportIfUnexpected(describe(action), error);
            LOG.warn("{} failed and will be retried: {}", describe(action), error.toString());
            if (failed.isEmpty()) {
                runAfter(RETRY_AFTER, this::retry);
            }
            failed.add(id);
        } else {
            switch (action) {
                case Action.Add add -> told.put(add.partitionId(), add.spec());
                case Action.Remove _, Action.Keep _ -> told.remove(id);
            }
            LOG.atDebug().log(() -> describe(action) + " done");
        }
        advance();
    }

    private void retry() {
        due.addAll(failed);
        failed.clear();
        planSoon();
    }

    private static String describe(Action action) {
        return switch (action) {
            case Action.Add add -> "updating replica " + name(add.spec());
            case Action.Remove remove -> "removing the replica of partition " + remove.partitionId();
            case Action.Keep keep -> "stopping the replica of partition " + keep.partitionId();
        };
    }

    private static String name(PartitionSpec spec) {
        return spec.topic() + "-" + spec.partition();
    }

    private void runAfter(Duration delay, Runnable task) {
        try {
            thread.schedule(() -> guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the reconciler is closed; ignoring a late metadata image or step", e);
        }
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("the reconciler", e)) {
                LOG.error("reconciling failed", e);
            }
        }
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
        thread.shutdownNow();
    }
}
