package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.net.admin.message.share.UnfinishedRecords;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.admin.report.KeyOrderCondition.Obstacle;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.share.rules.Acknowledgement;
import io.barnabas.net.feature.share.rules.DeliveryLimits;
import io.barnabas.net.feature.share.rules.Pace;
import io.barnabas.net.feature.share.rules.ProgressWrite;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A share group's state in one partition, on the partition's leader, for as long as any member reads the partition here, or
 * dead letters are unwritten.
 *
 * <pre>
 *   opening --read, or begun--> open --fenced, or not written in time--> closed
 *       `----------------------failed-------------------------------------^
 * </pre>
 *
 * <p>A member's acknowledgements change the ledger at once, and are answered when the changed state is written at the
 * coordinator. One write is under way at a time; acknowledgements that arrive meanwhile go into the next write together.
 * When a write fails the partition is closed, and unwritten changes are lost: the next leader, or the next instance here,
 * reads the state that is written.
 */
public final class SharedPartition {

    private static final Logger LOG = LoggerFactory.getLogger(SharedPartition.class);

    /** A fetch takes no more records once it holds this many bytes in the heap. */
    public static final int MAX_COPIED_BYTES = 1 << 20;

    private final ReplicaAccess broker;
    private final ProgressClient progress;
    private final LetterQueue letters;
    private final SharePlace place;
    private final PartitionReplica replica;
    private final Supplier<OrderMemory> orderMemory;
    private final int leaderEpoch;
    /** Called when the partition is closed. */
    private final Consumer<SharedPartition> closing;

    private final AtomicBoolean opening = new AtomicBoolean();

    /** The error with which the partition was closed; {@code NONE} while it is usable. */
    private volatile Errors closed = Errors.NONE;

    /** All fields from here on are guarded by {@code this}. */
    private Optional<ShareLedger> ledger = Optional.empty();

    private int stateEpoch;
    private final Map<String, Pace> members = new HashMap<>();
    /** Whether a lock has expired since the last fetch. */
    private boolean isAbandoned;

    private final WaitingFetches waiters;

    private @Nullable Delivery delivery;
    private @Nullable DeliveryLimits lastLimits;
    private boolean writing;

    /**
     * The offsets may have been reset before a member joined, and only a write shows that. Until it has ended, an ordered queue
     * delivers nothing, or a record could come before the earlier ones that the reset repeats.
     */
    private CompletableFuture<Errors> joinWrite = CompletableFuture.completedFuture(Errors.NONE);

    /** Acknowledgements to answer when the ledger's present state is written. */
    private List<CompletableFuture<Errors>> unwritten = new ArrayList<>();
    /** When the first of them arrived. */
    private long unwrittenSinceNs;

    SharedPartition(
            ReplicaAccess broker,
            ProgressClient progress,
            DeadLetterWriter deadLetters,
            Supplier<OrderMemory> orderMemory,
            SharePlace place,
            PartitionReplica replica,
            int leaderEpoch,
            Consumer<SharedPartition> closing) {
        this.broker = broker;
        this.progress = progress;
        this.letters = new LetterQueue(broker, deadLetters, place, replica, this::change);
        this.place = place;
        this.replica = replica;
        this.orderMemory = orderMemory;
        this.leaderEpoch = leaderEpoch;
        this.closing = closing;
        this.waiters = new WaitingFetches(replica, this::grown);
    }

    public PartitionReplica replica() {
        return replica;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    private ShareSettings settings() {
        return ShareSettings.of(broker, place.group());
    }

    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Reads the group's state from the coordinator, on the first call only. */
    void open() {
        if (!opening.compareAndSet(false, true)) {
            return;
        }
        progress.take(place, leaderEpoch, this::isUsable)
                .thenCompose(taken -> {
                    if (taken.error() != Errors.NONE) {
                        close(taken.error());
                        return CompletableFuture.completedFuture(null);
                    }
                    if (taken.startOffset() < 0 && !hasMembers()) {
                        // The group's offsets were deleted after the search for unwritten dead letters had read them.
                        close(Errors.SHARE_SESSION_NOT_FOUND);
                        return CompletableFuture.completedFuture(null);
                    }
                    return taken.startOffset() >= 0
                            ? CompletableFuture.runAsync(
                                    () -> opened(taken.stateEpoch(), restore(taken.startOffset(), taken.known())))
                            : FirstOffset.of(broker, replica, place.group())
                                    .thenCompose(offset -> begin(taken, offset));
                })
                .exceptionally(error -> {
                    if (!InternalErrors.reportIfUnexpected("opening " + place, error)) {
                        LOG.warn("{} cannot be read", place, error);
                    }
                    close(Errors.KAFKA_STORAGE_ERROR);
                    return null;
                });
    }

    /** Writes the start offset before anything is delivered, so that no other leader begins at another offset. */
    private CompletableFuture<Void> begin(ProgressClient.Taken taken, long startOffset) {
        return progress.write(
                        place,
                        System.nanoTime(),
                        taken.stateEpoch(),
                        leaderEpoch,
                        new ProgressWrite(startOffset, List.of(), true))
                .thenAccept(result -> {
                    if (result.error() == Errors.NONE) {
                        opened(result.stateEpoch(), restore(startOffset, List.of()));
                    } else {
                        close(result.error());
                    }
                });
    }

    /** Takes no lock, because fetches would wait for a large ledger on their lanes. */
    private ShareLedger restore(long startOffset, List<ShareLedger.KnownRun> known) {
        return new ShareLedger(startOffset, known, settings().limits());
    }

    private synchronized void opened(int epoch, ShareLedger restored) {
        if (closed != Errors.NONE) {
            return;
        }
        stateEpoch = epoch;
        ledger = Optional.of(restored);
        if (!ledger.get().givenUp().isEmpty()) {
            save(new CompletableFuture<>());
        }
        waiters.wakeAll();
        closeIfUnused();
    }

    /** Adds a member that reads here; returns false when the partition is closed. */
    synchronized boolean join(String member, Pace pace) {
        if (closed != Errors.NONE || members.putIfAbsent(member, pace) != null) {
            return false;
        }
        if (ledger.isPresent() && settings().isOrdered()) {
            joinWrite = new CompletableFuture<>();
            Callbacks.watch(joinWrite.thenRun(this::passOn));
            save(joinWrite);
        }
        return true;
    }

    /** Removes a member; the records that it holds become available to others. */
    synchronized void leave(String member) {
        members.remove(member);
        if (closed == Errors.NONE
                && ledger.isPresent()
                && ledger.get().release(member, settings().limits())) {
            save(new CompletableFuture<>());
        }
        passOn();
        closeIfUnused();
    }

    /** Removes a member unless it holds records, and returns whether it has left. */
    synchronized boolean leaveIfIdle(String member) {
        boolean isIdle = ledger.isEmpty() || !ledger.get().holdsAny(member);
        if (isIdle) {
            leave(member);
        }
        return isIdle;
    }

    /** Closes the partition if its topic or this leadership has ended, and otherwise releases the expired locks. */
    synchronized void sweep() {
        PartitionReplica.Leadership now = replica.leadership();
        if (!now.local()
                || now.epoch() > leaderEpoch
                || broker.image().topic(place.topicId()).isEmpty()) {
            // The acknowledgements under way may still be stored.
            if (!writing) {
                close(Errors.NOT_LEADER_OR_FOLLOWER);
            }
        } else if (closed == Errors.NONE
                && ledger.isPresent()
                && ledger.get().expire(settings().limits(), nowMs())) {
            isAbandoned = true;
            save(new CompletableFuture<>());
            passOn();
        }
    }

    private synchronized boolean hasMembers() {
        return !members.isEmpty();
    }

    private void closeIfUnused() {
        if (members.isEmpty() && !writing && !letters.isBusy()) {
            close(Errors.SHARE_SESSION_NOT_FOUND);
        }
    }

    /** Whether the partition is open or opening; once it is closed, another instance has to take its place. */
    boolean isUsable() {
        return closed == Errors.NONE;
    }

    /**
     * Acquires a member's portion of the records, at most {@code maxBytes} unless the first batch alone is larger.
     *
     * @param isFirst whether the fetch has neither found records nor begun a read in another partition
     */
    public synchronized Found acquire(String member, Demand demand, int maxBytes, boolean isFirst) {
        if (closed != Errors.NONE) {
            return new Found.Failed(closed);
        } else if (ledger.isEmpty() || !joinWrite.isDone()) {
            return new Found.Nothing(OptionalLong.empty());
        }
        ShareSettings settings = settings();
        boolean expired = ledger.get().expire(settings.limits(), nowMs());
        Delivery current = delivery(settings);
        current.trim();
        isAbandoned = false;
        Pace pace = members.getOrDefault(member, new Pace(nowMs()));
        long work = ledger.get().work(current.candidates(settings), settings.limits(), nowMs());
        long portion = pace.portion(demand.records(), members.size(), work, settings.limits());
        Optional<Found> found = portion == 0
                ? Optional.empty()
                : current.acquire(member, demand.within(portion), maxBytes, isFirst, settings);
        if (found.orElse(null) instanceof Found.Records records) {
            pace.served(ShareLedger.Acquired.count(records.acquired()), nowMs());
        }
        if (expired) {
            save(new CompletableFuture<>());
        }
        saveSkipped();
        return found.orElseGet(this::nothing);
    }

    private Found nothing() {
        long nowMs = nowMs();
        OptionalLong atMs = ledger.orElseThrow().nextChangeMs(nowMs);
        return new Found.Nothing(atMs.isEmpty() ? atMs : OptionalLong.of(Math.max(1, atMs.getAsLong() - nowMs)));
    }

    /** Applies the present settings to an open partition, and returns its delivery. Members keep their locks. */
    private Delivery delivery(ShareSettings settings) {
        if (!settings.limits().equals(lastLimits)) {
            lastLimits = settings.limits();
            ledger.orElseThrow().limitBackoffs(settings.limits(), nowMs());
        }
        if (delivery == null || !delivery.suits(settings)) {
            closeDelivery();
            ShareLedger open = ledger.orElseThrow();
            delivery = settings.isOrdered()
                    ? new OrderedDelivery(
                            place,
                            replica,
                            open,
                            settings.isolation(),
                            broker.recordMemory(),
                            orderMemory.get().open(),
                            this::afterRead)
                    : new BatchDelivery(
                            place,
                            replica,
                            open,
                            new BatchCopies(
                                    place,
                                    replica,
                                    open,
                                    settings.isolation(),
                                    broker.recordMemory(),
                                    orderMemory,
                                    this::afterRead),
                            this::passOn);
        }
        return delivery;
    }

    private void closeDelivery() {
        if (delivery != null) {
            delivery.close();
            delivery = null;
        }
    }

    private synchronized void afterRead(Runnable step) {
        step.run();
        saveSkipped();
        passOn();
        if (delivery instanceof OrderedDelivery ordered && replica.leadership().local()) {
            ordered.readAhead();
        }
    }

    /** Stores skipped offsets at once if later records wait for that. */
    private void saveSkipped() {
        if (delivery instanceof OrderedDelivery
                && unwritten.isEmpty()
                && ledger.orElseThrow().hasUnwrittenFinish()) {
            save(new CompletableFuture<>());
        }
    }

    /** Returns the waiting keys; empty unless the group is ordered and this node still leads. */
    synchronized Optional<KeyOrderCondition> keyOrder() {
        return delivery instanceof OrderedDelivery ordered
                        && replica.leadership().local()
                        && settings().isOrdered()
                ? Optional.of(ordered.condition(settings().limits()))
                : Optional.empty();
    }

    /** Returns why no further records are delivered, unless nothing holds them back. */
    synchronized Optional<KeyOrderCondition> blocked() {
        long idleMs = members.values().stream()
                .mapToLong(pace -> pace.idleMs(nowMs()))
                .min()
                .orElse(0);
        if (isAbandoned && idleMs >= 2 * settings().limits().lockMs()) {
            Obstacle obstacle = new Obstacle(
                    Obstacle.Kind.NO_WORKERS,
                    "locks have expired, and no worker has fetched for " + Words.duration(Duration.ofMillis(idleMs)));
            return Optional.of(new KeyOrderCondition(
                    place.group(), replica.topic(), place.partition(), 0, 0, obstacle, List.of()));
        }
        return keyOrder().filter(condition -> condition.obstacle() != null);
    }

    /**
     * A share group's state in the partition at one moment.
     *
     * @param startOffset every record below is processed
     */
    public record View(
            int stateEpoch, long startOffset, List<UnfinishedRecords> underWay, Optional<KeyOrderCondition> keyOrder) {}

    /** Returns the state, for pages and tools that show it; empty while it is not known here. */
    public synchronized Optional<View> view() {
        return closed == Errors.NONE
                ? ledger.map(open -> new View(stateEpoch, open.startOffset(), open.underWay(), keyOrder()))
                : Optional.empty();
    }

    /** Applies a member's acknowledgements; the result completes when they are written at the coordinator. */
    public synchronized CompletableFuture<Errors> acknowledge(String member, List<Acknowledgement> said) {
        if (closed != Errors.NONE || ledger.isEmpty()) {
            return CompletableFuture.completedFuture(closed == Errors.NONE ? Errors.INVALID_RECORD_STATE : closed);
        }
        ShareSettings settings = settings();
        if (members.get(member) instanceof Pace pace) {
            pace.acknowledged(said, nowMs());
        }
        boolean renews = said.stream().anyMatch(one -> one.kind() == Acknowledgement.Kind.RENEW);
        if (renews && !settings.mayRenew()) {
            return CompletableFuture.completedFuture(Errors.INVALID_RECORD_STATE);
        }
        boolean expired = ledger.get().expire(settings.limits(), nowMs());
        delivery(settings).trim();
        Optional<ShareLedger.Refusal> refusal = ledger.get().acknowledge(member, said, settings.limits(), nowMs());
        if (refusal.isPresent() && !expired) {
            return CompletableFuture.completedFuture(of(refusal.get()));
        }
        CompletableFuture<Errors> answer = new CompletableFuture<>();
        save(answer);
        passOn();
        return refusal.isPresent() ? CompletableFuture.completedFuture(of(refusal.get())) : answer;
    }

    private static Errors of(ShareLedger.Refusal refusal) {
        return switch (refusal) {
            case UNKNOWN_RECORDS -> Errors.INVALID_REQUEST;
            case NOT_HELD -> Errors.INVALID_RECORD_STATE;
        };
    }

    private void save(CompletableFuture<Errors> answer) {
        letters.advance(ledger.orElseThrow());
        if (unwritten.isEmpty()) {
            unwrittenSinceNs = System.nanoTime();
        }
        unwritten.add(answer);
        if (!writing) {
            write();
        }
    }

    /** Applies a step of the dead letters. Saving the state closes the partition if another leader has taken over. */
    private synchronized void change(Runnable step) {
        if (closed == Errors.NONE) {
            step.run();
            save(new CompletableFuture<>());
            passOn();
        }
    }

    private void write() {
        writing = true;
        List<CompletableFuture<Errors>> answers = unwritten;
        unwritten = new ArrayList<>();
        ProgressWrite write = ledger.orElseThrow().beginWrite();
        Callbacks.watch(progress.write(place, unwrittenSinceNs, stateEpoch, leaderEpoch, write)
                .thenAccept(result -> written(result, answers)));
    }

    private void written(ProgressClient.Written result, List<CompletableFuture<Errors>> answers) {
        synchronized (this) {
            writing = false;
            if (result.error() == Errors.NONE) {
                stateEpoch = result.stateEpoch();
                stored();
            } else {
                close(result.error());
            }
        }
        answers.forEach(answer -> answer.complete(told(result.error())));
    }

    private void stored() {
        List<ShareLedger.KnownRun> finished = ledger.orElseThrow().endWrite();
        if (delivery instanceof OrderedDelivery ordered) {
            ordered.stored(finished);
            passOn();
        }
        if (unwritten.isEmpty()) {
            closeIfUnused();
        } else {
            write();
        }
    }

    /**
     * Maps an error to one that clients of the partition's leader know. Whatever fails behind the leader, the client looks
     * up the leader and tries again. The Java share consumer's {@code poll} throws for a code that it does not expect of a
     * partition, such as those of coordinators and sessions; that is right only when the group is gone.
     */
    static Errors told(Errors error) {
        return switch (error) {
            case NONE, GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION -> error;
            default -> Errors.NOT_LEADER_OR_FOLLOWER;
        };
    }

    /** Closes the partition: waiting fetches are woken, unwritten acknowledgements fail. */
    void close(Errors why) {
        List<CompletableFuture<Errors>> lost;
        synchronized (this) {
            if (closed != Errors.NONE) {
                return;
            }
            closed = told(why);
            lost = unwritten;
            unwritten = new ArrayList<>();
            waiters.stopWatching();
            closeDelivery();
            letters.close();
            waiters.wakeAll();
        }
        LOG.debug("{} is closed: {}", place, why);
        closing.accept(this);
        lost.forEach(answer -> answer.complete(told(why)));
    }

    /**
     * Calls {@code wake} once, soon after there may be something to {@link #acquire}. The caller has to call {@link #passOn}
     * after it was woken, and after it has closed the registration.
     */
    public synchronized Registration await(Runnable wake) {
        waiters.add(wake);
        passOn();
        return () -> {
            synchronized (this) {
                waiters.remove(wake);
            }
        };
    }

    /** Whether members get copies in the heap although the group has no order. */
    public synchronized boolean dividesBatches() {
        return delivery instanceof BatchDelivery batches && batches.dividesBatches();
    }

    /** Whether a fetch waits for records. */
    public synchronized boolean isAwaited() {
        return !waiters.isEmpty();
    }

    /** Wakes the fetch that has waited longest, if there are records for it. */
    public synchronized void passOn() {
        if (waiters.isEmpty()) {
            return;
        }
        if (closed != Errors.NONE || !replica.leadership().local()) {
            waiters.wakeAll();
            return;
        }
        if (ledger.isEmpty() || !joinWrite.isDone()) {
            return;
        }
        ShareSettings settings = settings();
        delivery(settings).nextOffset(settings).ifPresent(next -> waiters.offer(next, settings.isolation()));
    }

    private synchronized void grown() {
        waiters.grown();
        passOn();
    }
}
