package io.barnabas.metadata.group;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataBarrier;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the shards of groups and transactions that the metadata image gives to this node, all on one thread.
 *
 * <p>When the outcome of a {@link Proposer proposal} is unknown, or the quorum refuses it, its shards are dropped from memory:
 * they get a new epoch, so that the old proposal can no longer take effect, and are loaded again.
 */
public final class NodeGroupCoordinator implements GroupCoordinator, Shard.Moment {

    private static final Logger LOG = LoggerFactory.getLogger(NodeGroupCoordinator.class);
    private static final int MAX_REQUESTS_QUEUED = 50_000;
    private static final long TICK_MS = 20;
    private static final long RETRY_MS = 200;
    private static final long CATCH_UP_MS = 5_000;
    private static final long MAX_CLOCK_ERROR_MS = 2_000;

    private final MetadataQuorum quorum;
    private final GroupRecords records;
    private final GroupCoordinatorConfig config;
    private final TransactionMarkers markers;
    private final ShardReader reader;
    private final ShardBudget budget;
    private final SpaceTotals spaces;
    private final ScheduledExecutorService thread = TaskRunner.newThreads("group-coordinator", 1);
    private final AtomicInteger queued = new AtomicInteger();
    private final MetadataQuorum.Subscription subscription;
    private final MetadataBarrier barrier;
    private volatile double lagLoad;
    private volatile boolean isClosed;

    /** The coordinator's thread alone uses this field and those below. */
    private final Map<Integer, Shard> shards = new HashMap<>();

    /** Shards that wait for a new epoch, with their old one, which is not used any more. */
    private final Map<Integer, Long> renewing = new HashMap<>();

    private final DepartedShards departed = new DepartedShards();
    private final Proposer proposer = new Proposer(new ProposerOwner());

    private MetadataImage appliedImage = MetadataImage.EMPTY;
    private long clockOffsetMs;
    private boolean isTimeKnown;
    private boolean askingForEpochs;

    private NodeGroupCoordinator(
            MetadataQuorum quorum, GroupRecords records, GroupCoordinatorConfig config, TransactionMarkers markers) {
        this.quorum = quorum;
        this.records = records;
        this.config = config;
        this.markers = markers;
        this.barrier = new MetadataBarrier(quorum);
        this.clockOffsetMs = config.clockMs().getAsLong() - elapsedMs();
        this.budget = new ShardBudget(config.budget());
        this.spaces = new SpaceTotals(shards, records, this, this::execute);
        this.reader = new ShardReader(quorum, records, config);
        this.subscription = quorum.subscribe(image -> execute(() -> applyImage(image)));
        config.tasks()
                .start(
                        new Task(
                                        "checking the timeouts of groups and transactions",
                                        Duration.ofMillis(TICK_MS),
                                        this::tick)
                                .delayed(),
                        thread);
        ShardMover mover = new ShardMover(config.nodeId(), quorum, this::load);
        config.tasks()
                .start(new Task("moving the shards of groups", ShardMover.INTERVAL, mover::tick).delayed(), thread);
    }

    /** Returns the largest share that this node uses of a limit that more shards would bring closer. */
    private double load() {
        return Math.max(budget.load(), Math.max(lagLoad, config.connectionLoad().getAsDouble()));
    }

    /**
     * Opens a coordinator. It takes its shards once this node's image shows the registration of its process: by then
     * the shards of the node's earlier process have a new epoch.
     *
     * @param markers writes the markers of ended transactions to their partitions
     */
    public static NodeGroupCoordinator open(
            MetadataQuorum quorum, GroupCoordinatorConfig config, TransactionMarkers markers) {
        return new NodeGroupCoordinator(quorum, quorum.groupRecords(), config, markers);
    }

    @Override
    public long nowMs() {
        return elapsedMs() + clockOffsetMs;
    }

    @Override
    public boolean isTimeKnown() {
        return isTimeKnown;
    }

    private static long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Follows a jump of the cluster's time. The shards are then loaded again, since all their deadlines are wrong. */
    private void followClock() {
        isTimeKnown = config.isTimeKnown().getAsBoolean();
        long beforeMs = nowMs();
        long timeMs = config.clockMs().getAsLong();
        // This thread may have been paused between the readings.
        long jumpMs = timeMs - Math.clamp(timeMs, beforeMs, nowMs());
        if (Math.abs(jumpMs) > MAX_CLOCK_ERROR_MS) {
            LOG.info("the cluster's time has jumped by {} ms; reloading the groups", jumpMs);
            clockOffsetMs += jumpMs;
            isTimeKnown = false;
            renew(Set.copyOf(shards.values()));
        }
    }

    @Override
    public MetadataImage image() {
        return quorum.image();
    }

    @Override
    public void admitToSpace(Shard shard, Space.Total total, String id, Consumer<Optional<Shard.Rejection>> answer) {
        spaces.admit(total, id, answer, rejection -> {
            if (!shard.isLost()) {
                inShard(shard, () -> answer.accept(rejection));
                proposer.propose();
            }
        });
    }

    @Override
    public void setCensus(SpaceCensus others) {
        spaces.setCensus(others);
    }

    @Override
    public CompletableFuture<SpaceCensus.Count> count(SpaceCensus.Question question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    followImage();
                    return spaces.count(question);
                },
                thread);
    }

    @Override
    public void later(Shard shard, Runnable step) {
        execute(() -> {
            if (shards.get(shard.number()) == shard) {
                inShard(shard, step);
                // The record that completes a transaction is seldom awaited. It then goes with the next proposal, at
                // the latest at the next tick, and the producer's next transaction need not wait for a round of its
                // own.
                if (shard.isAwaited()) {
                    proposer.propose();
                }
            }
        });
    }

    @Override
    public CompletableFuture<GroupResponse> submit(GroupRequest request) {
        return submit(request.group(), (shard, answer) -> shard.ask(request, answer, this), GroupResponse.Failed::new);
    }

    @Override
    public CompletableFuture<TransactionResponse> submit(TransactionRequest request) {
        return submit(
                request.transactionalId(),
                (shard, answer) -> shard.ask(request, answer, this),
                TransactionResponse.Failed::new);
    }

    /** Passes a request to a shard, and returns the request's ticket. */
    private interface ShardCall<R> {
        long submit(Shard shard, CompletableFuture<R> answer);
    }

    private <R> CompletableFuture<R> submit(String key, ShardCall<R> call, BiFunction<GroupError, String, R> refusal) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        if (queued.incrementAndGet() > MAX_REQUESTS_QUEUED) {
            queued.decrementAndGet();
            answer.complete(
                    refusal.apply(GroupError.COORDINATOR_LOAD_IN_PROGRESS, "the coordinator is overloaded; try again"));
            return answer;
        }
        Callbacks.whenComplete(answer, (response, error) -> queued.decrementAndGet());
        if (!execute(() -> dispatch(key, call, refusal, answer))) {
            answer.complete(refusal.apply(GroupError.COORDINATOR_NOT_AVAILABLE, "the node is stopping"));
        }
        return answer;
    }

    private <R> void dispatch(
            String key, ShardCall<R> call, BiFunction<GroupError, String, R> refusal, CompletableFuture<R> answer) {
        followImage();
        int number = GroupShards.of(key);
        Shard shard = shards.get(number);
        if (renewing.containsKey(number)) {
            answer.complete(refusal.apply(
                    GroupError.COORDINATOR_NOT_AVAILABLE, "the group's coordinator is moving to a new epoch"));
        } else if (shard == null) {
            answer.complete(refusal.apply(GroupError.NOT_COORDINATOR, "another node coordinates the group"));
        } else if (!config.trusted().getAsBoolean()) {
            answer.complete(
                    refusal.apply(GroupError.NOT_COORDINATOR, "the metadata quorum does not respond to this node"));
        } else {
            inShard(shard, () -> {
                long ticket = call.submit(shard, answer);
                Callbacks.whenComplete(answer, (response, error) -> {
                    if (answer.isCancelled()) {
                        execute(() -> shard.forget(ticket));
                    }
                });
                shard.tick(this);
            });
            proposer.propose();
        }
    }

    /**
     * Runs a step of a shard. A step that fails half way leaves memory that cannot be trusted, so the shard is loaded
     * again.
     */
    private void inShard(Shard shard, Runnable step) {
        try {
            step.run();
            proposer.changed(shard);
        } catch (RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("group shard " + shard.number(), e)) {
                LOG.error("group shard {} failed; reloading it", shard.number(), e);
            }
            renew(Set.of(shard));
        }
    }

    @Override
    public CompletableFuture<Listing> list() {
        return onceLoaded(isLoaded -> new Listing(collect(Shard::groups), isLoaded), Listing.NONE);
    }

    @Override
    public CompletableFuture<Listing> listForClient() {
        return forClient(Shard::groups, reader::groups)
                .thenApply(all -> all.map(groups -> new Listing(groups, true)).orElse(Listing.NONE));
    }

    @Override
    public CompletableFuture<Optional<List<TransactionSummary>>> transactions() {
        return forClient(Shard::transactions, reader::transactions);
    }

    @Override
    public void restarted() {
        execute(() -> {
            IntStream.range(0, GroupShards.COUNT).forEach(number -> departed.left(number, elapsedMs()));
            departed.absent(elapsedMs());
        });
    }

    /** Lists this node's shards from memory, and the {@link DepartedShards} from the store; empty if some may be missing. */
    private <T> CompletableFuture<Optional<List<T>>> forClient(
            Function<Shard, List<T>> listed, Function<List<Integer>, CompletableFuture<List<T>>> stored) {
        CompletableFuture<Optional<List<T>>> incomplete = CompletableFuture.completedFuture(Optional.empty());
        return catchUp()
                .thenCompose(isCurrent -> onceLoaded(
                        isLoaded -> isCurrent && isLoaded ? withDeparted(collect(listed), stored) : incomplete,
                        incomplete))
                .thenCompose(Function.identity());
    }

    private <T> CompletableFuture<Optional<List<T>>> withDeparted(
            List<T> own, Function<List<Integer>, CompletableFuture<List<T>>> stored) {
        List<Integer> numbers = departed.numbers().stream()
                .filter(number -> !shards.containsKey(number))
                .toList();
        return stored.apply(numbers)
                .thenApply(read ->
                        Optional.of(Stream.concat(own.stream(), read.stream()).toList()))
                .exceptionally(error -> {
                    InternalErrors.reportIfUnexpected("listing the shards that have moved", error);
                    return Optional.empty();
                });
    }

    /**
     * Completes with whether this node knows of all shards that were given to it. A node that has lost the quorum gets none, and
     * lists what it has.
     */
    private CompletableFuture<Boolean> catchUp() {
        return config.trusted().getAsBoolean()
                ? barrier.pass().orTimeout(CATCH_UP_MS, TimeUnit.MILLISECONDS).handle((_, error) -> error == null)
                : CompletableFuture.completedFuture(true);
    }

    /**
     * Waits for shards that are loading, as other requests do, but not for new epochs, which need the quorum.
     *
     * @param read gets whether all shards are loaded
     * @param stopping the result while the node stops
     */
    private <T> CompletableFuture<T> onceLoaded(Function<Boolean, T> read, T stopping) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!execute(() -> readIfLoaded(read, stopping, answer))) {
            answer.complete(stopping);
        }
        return answer;
    }

    private <T> void readIfLoaded(Function<Boolean, T> read, T stopping, CompletableFuture<T> answer) {
        followImage();
        if (isClosed) {
            answer.complete(stopping);
        } else if (!renewing.isEmpty() || shards.values().stream().noneMatch(Shard::isLoading)) {
            answer.complete(read.apply(renewing.isEmpty()));
        } else {
            thread.schedule(guarded(() -> readIfLoaded(read, stopping, answer)), TICK_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void reportLagLoad(double share) {
        lagLoad = share;
    }

    @Override
    public List<GroupRecord.CommittedOffset> committedOffsets(String group) {
        return records.offsets(group);
    }

    @Override
    public CompletableFuture<List<GroupRecord.CommittedOffset>> offsetsSoFar(String group) {
        // In this form, a closed coordinator fails the future instead of the caller.
        return CompletableFuture.completedFuture(group).thenApplyAsync(this::committedOffsets, thread);
    }

    private <T> List<T> collect(Function<Shard, List<T>> listed) {
        return shards.values().stream()
                .flatMap(shard -> listed.apply(shard).stream())
                .toList();
    }

    private void tick() {
        followClock();
        boolean isTrusted = config.trusted().getAsBoolean();
        if (!isTrusted || !renewing.isEmpty()) {
            departed.absent(elapsedMs());
        }
        departed.expire(elapsedMs());
        if (!isTrusted) {
            // This node may not learn that it has lost its shards, and their clients would wait for as long.
            renew(shards.values().stream().filter(Shard::hasRequests).collect(Collectors.toSet()));
        }
        List.copyOf(shards.values()).forEach(shard -> inShard(shard, () -> shard.tick(this)));
        proposer.propose();
    }

    /** The image that takes a shard away may be here before this thread has followed it. */
    private void followImage() {
        if (appliedImage.index() < image().index()) {
            applyImage(image());
        }
    }

    private void applyImage(MetadataImage image) {
        if (image.index() < appliedImage.index()) {
            return;
        }
        boolean registered = image.node(config.nodeId())
                .filter(node -> node.incarnation().equals(config.incarnation()))
                .isPresent();
        for (int number = 0; number < image.coordinators().size(); number++) {
            Coordinator coordinator = image.coordinators().get(number);
            Shard shard = shards.get(number);
            boolean mine = registered && coordinator.nodeId() == config.nodeId();
            if (shard != null && (!mine || shard.epoch() != coordinator.epoch())) {
                drop(shard, GroupError.NOT_COORDINATOR, "another node coordinates the group now");
            }
            if (!mine || renewing.getOrDefault(number, coordinator.epoch()) != coordinator.epoch()) {
                renewing.remove(number);
            }
            if (mine && !shards.containsKey(number) && !renewing.containsKey(number)) {
                load(new Shard(number, coordinator.epoch(), markers, budget));
            }
        }
        forgetTopics(image);
        startAddedPartitions(image);
        appliedImage = image;
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void startAddedPartitions(MetadataImage image) {
        boolean hasGrown = appliedImage.topics() != image.topics()
                && appliedImage.topics().values().stream()
                        .anyMatch(before -> image.topics()
                                        .getOrDefault(before.name(), before)
                                        .partitions()
                                        .size()
                                > before.partitions().size());
        if (hasGrown) {
            List.copyOf(shards.values()).forEach(shard -> inShard(shard, () -> shard.partitionsAdded(nowMs(), image)));
            proposer.propose();
        }
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void forgetTopics(MetadataImage image) {
        if (appliedImage.topicNames() == image.topicNames()) {
            return;
        }
        Set<String> gone = new HashSet<>();
        appliedImage.topics().forEach((name, topic) -> {
            if (image.topic(topic.id()).isEmpty()) {
                gone.add(name);
            }
        });
        if (!gone.isEmpty()) {
            List.copyOf(shards.values()).forEach(shard -> inShard(shard, () -> shard.topicsDeleted(gone, nowMs())));
            proposer.propose();
        }
    }

    /**
     * Loads a shard. This node has applied every record of earlier epochs, since the image with the new epoch came
     * after them.
     */
    private void load(Shard shard) {
        shards.put(shard.number(), shard);
        Callbacks.whenComplete(
                reader.load(shard.number()),
                (machines, error) -> execute(() -> {
                    if (error != null) {
                        failedToLoad(shard, error);
                    } else if (shards.get(shard.number()) == shard) {
                        inShard(shard, () -> shard.loaded(Objects.requireNonNull(machines), this));
                        proposer.propose();
                    }
                }));
    }

    private void failedToLoad(Shard shard, Throwable error) {
        if (!InternalErrors.reportIfUnexpected("loading group shard " + shard.number(), error)) {
            LOG.error("the groups of shard {} cannot be read; retrying in {} ms", shard.number(), RETRY_MS, error);
        }
        renew(Set.of(shard));
    }

    private void drop(Shard shard, GroupError why, String message) {
        shards.remove(shard.number());
        if (!shard.isEmpty()) {
            departed.left(shard.number(), elapsedMs());
        }
        shard.lost(why, message);
        proposer.changed(shard);
    }

    private final class ProposerOwner implements Proposer.Owner {

        @Override
        public long nowNs() {
            return System.nanoTime();
        }

        @Override
        public boolean numbersProposals() {
            return image().has(FeatureLevels.Feature.COORDINATION_AT_LEADER);
        }

        @Override
        public CompletableFuture<CommandResult> append(MetadataCommand.AppendGroupRecords command) {
            return quorum.append(command, thread);
        }

        @Override
        public void run(Runnable task) {
            execute(() -> {
                // The image already has a new epoch or another coordinator for the shards that the quorum refused.
                followImage();
                task.run();
            });
        }

        @Override
        public Future<?> schedule(Runnable task, long delayNs) {
            try {
                return thread.schedule(guarded(task), delayNs, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void committed(Shard shard, int records) {
            if (!shard.isLost()) {
                inShard(shard, () -> shard.committed(records));
            }
        }

        @Override
        public void failed(Set<Shard> failed) {
            renew(failed);
        }
    }

    /** Drops shards whose memory may be ahead of the committed records, until they have a new epoch. */
    private void renew(Set<Shard> dropped) {
        boolean any = false;
        for (Shard shard : dropped) {
            if (shards.get(shard.number()) == shard) {
                drop(shard, GroupError.COORDINATOR_NOT_AVAILABLE, "the group's coordinator is moving to a new epoch");
                renewing.put(shard.number(), shard.epoch());
                any = true;
            }
        }
        if (any) {
            askForNewEpochs();
        }
    }

    private void askForNewEpochs() {
        if (askingForEpochs || renewing.isEmpty()) {
            return;
        }
        askingForEpochs = true;
        long nodeEpoch = image().node(config.nodeId()).map(node -> node.epoch()).orElse(-1L);
        Callbacks.whenComplete(
                quorum.propose(new MetadataCommand.RenewCoordinators(
                        config.nodeId(), nodeEpoch, List.copyOf(renewing.keySet()))),
                (result, error) -> execute(() -> {
                    askingForEpochs = false;
                    applyImage(image());
                    if (result instanceof CommandResult.Accepted) {
                        // For shards that were dropped meanwhile.
                        askForNewEpochs();
                    } else if (!renewing.isEmpty()) {
                        LOG.warn(
                                "the groups and transactions of {} shards wait for the metadata quorum: {}",
                                renewing.size(),
                                Proposer.reasonOf(result, error));
                        thread.schedule(guarded(this::askForNewEpochs), RETRY_MS, TimeUnit.MILLISECONDS);
                    }
                }));
    }

    private boolean execute(Runnable task) {
        try {
            thread.execute(guarded(task));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * Logs the exceptions of a task: a periodic task that failed would not run again, and one failed request must not
     * stop the others.
     */
    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                if (!InternalErrors.reportIfUnexpected("the group coordinator", e)) {
                    LOG.error("a task of the group coordinator failed", e);
                }
            }
        };
    }

    @Override
    public void close() {
        isClosed = true;
        subscription.close();
        execute(() -> {
            shards.values().forEach(shard -> shard.lost(GroupError.COORDINATOR_NOT_AVAILABLE, "the node is stopping"));
            shards.values().forEach(proposer::changed);
            shards.clear();
            renewing.clear();
        });
        thread.shutdown();
    }
}
