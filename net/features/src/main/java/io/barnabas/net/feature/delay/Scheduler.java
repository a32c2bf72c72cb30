package io.barnabas.net.feature.delay;

import static io.barnabas.net.broker.clock.ClusterClock.elapsedMs;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.TrimOutcome;
import io.barnabas.metadata.ProducerIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.delay.rules.Delivery;
import io.barnabas.net.feature.delay.rules.DeliveryRounds;
import io.barnabas.net.feature.delay.rules.Dispatcher;
import io.barnabas.net.feature.delay.rules.Listing;
import io.barnabas.net.feature.delay.rules.Note;
import io.barnabas.net.feature.delay.rules.ScheduleState;
import io.barnabas.net.feature.delay.rules.Scheduled;
import io.barnabas.net.feature.delay.rules.Takeover;
import io.barnabas.net.feature.delay.rules.Trimmer;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.NotAvailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the records of one schedule topic for one {@link ScheduleTerm}. One virtual thread owns the index and the rules; whatever
 * waits for another node runs on a thread of its own, and posts its result back.
 */
final class Scheduler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    /** The longest sleep, after which the clock is read again and the condition is published. */
    private static final long TICK_MS = 1_000;

    private static final long RETRY_MS = 100;
    private static final long RESTART_MS = 5_000;
    private static final int MAX_QUESTIONS = 64;

    /** The parts that all schedulers of a node share. */
    record Shared(
            ReplicaAccess broker,
            Map<String, ScheduleCondition> conditions,
            ProducerIds producerIds,
            Path directory,
            RocksStore.Memory memory) {}

    /** @param offset the offset below which the log must be applied, so that the answer has what was acknowledged before */
    private record Question(long offset, Function<ScheduleState, Listing> query, CompletableFuture<Listing> answer) {}

    private final Shared shared;
    private final ScheduleTerm term;
    private final String name;
    private final TargetTopic target;
    private final Thread thread;
    private final Semaphore wake = new Semaphore(0);
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private final Queue<Question> questions = new ConcurrentLinkedQueue<>();
    private final long begunMs = elapsedMs();
    private volatile boolean isStopped;
    private volatile boolean isLoaded;

    // For the scheduler's thread only.
    private final ConditionReporter reporter;
    private boolean isTrimming;
    private long carriedTo = -1;

    /** @param followed what this node has read before it was elected */
    Scheduler(Shared shared, ScheduleTerm term, Optional<FollowerIndex> followed) {
        this.shared = shared;
        this.term = term;
        this.name = term.replica().topic();
        this.target = new TargetTopic(shared.broker(), term.targetId(), this::isActive);
        this.reporter = new ConditionReporter(shared.broker(), shared.conditions(), term, target);
        this.thread = Thread.ofVirtual().name("scheduler-" + name).unstarted(() -> run(followed));
    }

    /** The time by which records are due. */
    private long nowMs() {
        return shared.broker().clock().now().earliestMs();
    }

    void start() {
        thread.start();
    }

    /** Asks the thread to end. An interrupt would close the segment file that it reads. */
    void stop() {
        isStopped = true;
        wake.release();
    }

    Thread thread() {
        return thread;
    }

    boolean isActive() {
        return !isStopped && term.isCurrent(shared.broker());
    }

    CompletableFuture<Listing> ask(Function<ScheduleState, Listing> query) {
        PartitionReplica.Offsets offsets = term.replica().offsets();
        Question question = new Question(
                offsets.lastStableOffset(),
                offsets.lastStableOffset() < offsets.highWatermark() ? query.andThen(Listing::incomplete) : query,
                new CompletableFuture<>());
        questions.add(question);
        wake.release();
        if ((!isLoaded || questions.size() > MAX_QUESTIONS) && questions.remove(question)) {
            refuse(question);
        }
        return question.answer();
    }

    private void refuse(Question question) {
        question.answer().completeExceptionally(new IOException("the leader of " + name + " is loading or busy"));
    }

    private void run(Optional<FollowerIndex> followed) {
        PartitionReplica.Registration watch = term.replica().watch(wake::release);
        try {
            try {
                Optional<ScheduleIndex> begun =
                        followed.isPresent() ? followed.get().handOver() : Optional.empty();
                // The first load is the only one unless the log comes from another cluster.
                if (!serve(begun.isPresent() ? begun.get() : ScheduleIndex.empty(shared, term, false), false)) {
                    serve(ScheduleIndex.empty(shared, term, true), true);
                }
            } catch (IOException | RuntimeException e) {
                fail(e);
            }
        } catch (InterruptedException e) {
            LOG.debug("{}: the scheduler is stopping", name, e);
        } finally {
            isStopped = true;
            watch.close();
            shared.conditions().remove(name);
        }
    }

    /** Reports a failure for a while; {@link Schedulers} then begins again from the log. */
    private void fail(Exception failure) throws InterruptedException {
        if (isActive()) {
            if (!InternalErrors.reportIfUnexpected("the scheduler of " + name, failure)) {
                LOG.warn("{}: delivery is paused, and resumes from the log in 5 s: {}", name, Causes.message(failure));
            }
            reporter.failed(Causes.message(failure));
        }
        for (long untilMs = elapsedMs() + RESTART_MS; elapsedMs() < untilMs; ) {
            pause(RETRY_MS);
        }
    }

    /** Loads the schedule and delivers until the term ends; returns false when a takeover is needed first. */
    private boolean serve(ScheduleIndex index, boolean takesOver) throws IOException, InterruptedException {
        try (index) {
            ScheduleState schedule = index.schedule();
            ScheduleLog log = index.log();
            long fromOffset = log.position();
            catchUp(log, schedule);
            if (!schedule.lineage().equals(term.lineage())) {
                if (!takesOver && log.position() > 0) {
                    return false;
                }
                takeOver(log, schedule);
            }
            LOG.info(
                    "{}: {} records are waiting; loaded from offset {} in {} ms",
                    name,
                    schedule.waitingCount(),
                    fromOffset,
                    elapsedMs() - begunMs);
            isLoaded = true;
            reporter.loaded();
            Dispatcher dispatcher = new Dispatcher(schedule, Trimmer.Limits.DEFAULT, this::queuesIntents);
            DeliveryRounds rounds = new DeliveryRounds(dispatcher);
            while (true) {
                pause(Math.min(step(log, schedule, dispatcher, rounds), rounds.waitMs(elapsedMs())));
            }
        } finally {
            isLoaded = false;
            for (Question question; (question = questions.poll()) != null; ) {
                refuse(question);
            }
        }
    }

    /** A record in an intent cannot be cancelled, so intents are queued only while a transaction makes that necessary. */
    private boolean queuesIntents() {
        PartitionReplica.Offsets offsets = term.replica().offsets();
        return offsets.lastStableOffset() < offsets.highWatermark();
    }

    /** Waits for an event, and ends the thread when the term is over. */
    private void pause(long ms) throws InterruptedException {
        if (ms <= 0) {
            // Reading and indexing never block, and so would keep other virtual threads from their carrier.
            Thread.yield();
        } else if (wake.tryAcquire(ms, TimeUnit.MILLISECONDS)) {
            wake.drainPermits();
        }
        if (!isActive()) {
            throw new InterruptedException("the term has ended");
        }
    }

    private void catchUp(ScheduleLog log, ScheduleState schedule) throws InterruptedException {
        for (long end = term.replica().offsets().logEndOffset();
                log.position() < end || !shared.broker().clock().now().isCompared(); ) {
            pause(read(log) ? 0 : RETRY_MS);
            reporter.publish(log, schedule);
        }
    }

    private boolean read(ScheduleLog log) {
        try {
            boolean hasRead = log.applyNext();
            if (hasRead) {
                reporter.logError("");
            }
            return hasRead;
        } catch (IOException e) {
            reporter.logError(name + " cannot be read: " + Causes.message(e));
            return false;
        }
    }

    private void takeOver(ScheduleLog log, ScheduleState schedule) throws IOException, InterruptedException {
        Takeover takeover = new Takeover(schedule, term.lineage());
        for (int partition : takeover.search(target, nowMs())) {
            LOG.warn(
                    "{}: the search for delivered records in partition {} of the target topic stopped after 1 GiB;"
                            + " earlier deliveries may be repeated, or stay missing if the topic has lost them",
                    name,
                    partition);
        }
        for (List<Note> notes; !(notes = takeover.nextBatch()).isEmpty(); ) {
            while (log.append(term, notes).join() instanceof AppendOutcome.Refused refused) {
                if (isFinal(refused)) {
                    throw new IOException(refused.message());
                }
                reporter.logError(name + " rejects writes: " + refused.message());
                reporter.publish(log, schedule);
                pause(RETRY_MS);
            }
        }
        catchUp(log, schedule);
    }

    private static boolean isFinal(AppendOutcome.Refused refused) {
        return refused.reason() == AppendRefusal.TOO_LARGE || refused.reason() == AppendRefusal.INVALID_BATCH;
    }

    /** Does all that can be done now, and returns the time to wait. */
    private long step(ScheduleLog log, ScheduleState schedule, Dispatcher dispatcher, DeliveryRounds rounds) {
        for (Runnable result; (result = results.poll()) != null; ) {
            result.run();
        }
        rounds.run(elapsedMs(), nowMs()).forEach(this::finished);
        boolean hasRead = read(log);
        dispatcher.appliedTo(log.position());
        if (dispatcher.needsProducerId()) {
            shared.producerIds().poll().ifPresent(dispatcher::useProducerId);
        }
        for (Delivery delivery : dispatcher.start()) {
            inBackground(() -> {
                target.deliver(delivery, ids -> load(schedule, ids));
                return () -> rounds.finished(delivery);
            });
        }
        for (int partition : dispatcher.prepare(nowMs())) {
            inBackground(() -> {
                long end = target.endOffset(partition);
                return () -> dispatcher.prepared(partition, end, nowMs());
            });
        }
        List<Note> notes = dispatcher.nextBatch(elapsedMs());
        if (!notes.isEmpty()) {
            append(log, dispatcher, notes);
        }
        trim(log, dispatcher.trimmer());
        Question question = questions.peek();
        boolean answers = question != null && question.offset() <= log.position() && questions.remove(question);
        if (question != null && answers) {
            question.answer().completeAsync(() -> question.query().apply(schedule), Runnable::run);
        }
        reporter.publish(log, schedule);
        if (hasRead || answers || dispatcher.hasWork(elapsedMs())) {
            return 0;
        }
        long nowMs = nowMs();
        return Math.clamp(dispatcher.nextDueMs(), nowMs, nowMs + (dispatcher.needsProducerId() ? 10 : TICK_MS)) - nowMs;
    }

    /** Has the scheduler's thread, which owns the index, load records for the thread of a delivery. */
    private List<Scheduled> load(ScheduleState schedule, List<Long> ids) throws IOException {
        BlockingQueue<List<Scheduled>> answer = new ArrayBlockingQueue<>(1);
        post(() -> answer.add(schedule.records(ids)));
        try {
            while (isLoaded) {
                List<Scheduled> records = answer.poll(RETRY_MS, TimeUnit.MILLISECONDS);
                if (records != null) {
                    return records;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IOException("the scheduler has stopped");
    }

    private void finished(Note.Outcome outcome) {
        reporter.delivered(outcome.delivered().size());
        if (!outcome.refused().isEmpty()) {
            LOG.warn(
                    "{}: the topic has rejected {} records of partition {}, which remain scheduled: {}",
                    name,
                    outcome.refused().size(),
                    outcome.writer().partition(),
                    outcome.refused().getFirst().reason());
        }
    }

    private void append(ScheduleLog log, Dispatcher dispatcher, List<Note> notes) {
        Callbacks.watch(log.append(term, notes)
                .thenAccept(outcome -> post(() -> {
                    if (outcome instanceof AppendOutcome.Appended appended) {
                        dispatcher.appended(appended.baseOffset() + notes.size());
                    } else if (outcome instanceof AppendOutcome.Refused refused && isFinal(refused)) {
                        if (!dispatcher.dropBatch(elapsedMs())) {
                            throw new NotAvailableException(refused.message());
                        }
                        LOG.warn(
                                "{}: waiting records cannot be carried forward, so the log grows: {}",
                                name,
                                refused.message());
                    } else if (outcome instanceof AppendOutcome.Refused refused) {
                        reporter.logError(name + " rejects writes: " + refused.message());
                        inBackground(() -> {
                            Thread.sleep(RETRY_MS);
                            return () -> append(log, dispatcher, notes);
                        });
                    }
                })));
    }

    /** A backup must have the carried records before it loses their first copies. */
    private void trim(ScheduleLog log, Trimmer trimmer) {
        OptionalLong offset = trimmer.trimOffset(elapsedMs());
        if (isTrimming || offset.isEmpty()) {
            return;
        }
        isTrimming = true;
        carriedTo = carriedTo < 0 ? log.position() : carriedTo;
        CompletableFuture<Boolean> isBackedUp = log.isBackedUp(carriedTo, uploads());
        inBackground(() -> {
            if (isBackedUp.join()
                    && isActive()
                    && term.replica().trimTo(offset.getAsLong()).join() instanceof TrimOutcome.Trimmed) {
                return () -> {
                    trimmer.trimmed();
                    carriedTo = -1;
                    isTrimming = false;
                };
            }
            Thread.sleep(RESTART_MS);
            return () -> isTrimming = false;
        });
    }

    private boolean uploads() {
        Map<String, String> settings = shared.broker()
                .image()
                .topic(term.scheduleId())
                .map(TopicInfo::configs)
                .orElse(Map.of());
        return term.replica().remoteStatus().isPresent() && !TopicConfigs.REMOTE_COPY_DISABLE.in(settings);
    }

    /** Work that may block. It returns what the scheduler's thread does with its result. */
    private interface Job {
        Runnable run() throws InterruptedException;
    }

    private void inBackground(Job job) {
        Thread.ofVirtual().name("delivery-" + name).start(() -> {
            try {
                post(job.run());
            } catch (InterruptedException e) {
                stop();
            } catch (RuntimeException e) {
                post(() -> {
                    throw e;
                });
            }
        });
    }

    private void post(Runnable result) {
        results.add(result);
        wake.release();
    }
}
