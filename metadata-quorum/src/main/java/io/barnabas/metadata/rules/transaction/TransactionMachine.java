package io.barnabas.metadata.rules.transaction;

import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateSizes;
import io.barnabas.metadata.rules.transaction.TransactionRecord.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one shard of transactions, run by the shard's coordinator, by the rules of KIP-98, 360, 447 and
 * 890. Its memory changes at once. The records of a {@link TransactionStep} make the change last, and until they are
 * committed no client may see its answers. Not safe for use by several threads at a time.
 *
 * <p>One record decides a transaction. After that its partitions get the markers; the producer's requests for its next
 * transaction wait here meanwhile, where Kafka would make the client try again. Only its offsets need not wait, since no
 * partition has to know of them.
 *
 * <p>A coordinator that takes over calls {@link #replay} with every record of the shard, then {@link #loaded}; only
 * then requests.
 */
public final class TransactionMachine {

    /**
     * The time after which a request that waits for partitions without a leader is refused: clients do not wait much
     * longer.
     */
    static final long TIMEOUT_MS = 10_000;

    /** The heap for a transactional id, without its characters. */
    private static final long ID_BYTES = 500;

    private final Supplier<TransactionSettings> settings;
    private final Supplier<OptionalLong> producerIds;
    private final LongPredicate isCurrent;
    private final BooleanSupplier mayOverlap;
    private final SortedMap<String, Transaction> byId = new TreeMap<>();
    private final TransactionDeadlines deadlines = new TransactionDeadlines();

    private long footprint;
    private long contentBytes;
    private long loadedMs;
    private boolean isTimeKnown = true;

    /**
     * Creates a shard without transactions.
     *
     * @param producerIds ids that no producer has had; none while they are being fetched
     * @param isCurrent whether a producer id belongs to the present history; partitions may know later epochs of any other
     * @param mayOverlap whether the cluster's feature level has {@link State#nextGroup}
     */
    public TransactionMachine(
            Supplier<TransactionSettings> settings,
            Supplier<OptionalLong> producerIds,
            LongPredicate isCurrent,
            BooleanSupplier mayOverlap) {
        this.mayOverlap = mayOverlap;
        this.settings = settings;
        this.producerIds = producerIds;
        this.isCurrent = isCurrent;
    }

    /**
     * Applies a record of an earlier coordinator; an id's state comes before the partitions and groups of its
     * transaction.
     */
    public void replay(TransactionRecord record) {
        switch (record) {
            case State state -> byId.put(state.transactionalId(), new Transaction(state));
            case TransactionRecord.PartitionsAdded added ->
                replayed(added.transactionalId()).partitions().addAll(added.partitions());
            case TransactionRecord.GroupAdded added ->
                replayed(added.transactionalId()).addGroup(added.group());
            case TransactionRecord.Forgotten forgotten -> byId.remove(forgotten.transactionalId());
            case TransactionRecord.OffsetPending pending -> {}
            case TransactionRecord.OffsetsDecided decided -> {}
        }
    }

    private Transaction replayed(String transactionalId) {
        // Its state came before.
        return Objects.requireNonNull(byId.get(transactionalId), transactionalId);
    }

    /**
     * Ends the loading: the markers of all decided transactions are written again, since it is unknown which partitions
     * have them.
     */
    public TransactionStep loaded(long nowMs) {
        loadedMs = nowMs;
        TransactionStep.Builder out = new TransactionStep.Builder(nowMs);
        for (Transaction transaction : byId.values()) {
            if (transaction.phase().isEnding()) {
                out.end(transaction.ending());
            }
            updateDeadline(transaction, out.nowMs());
            footprint += footprint(transaction.id());
            contentBytes += transaction.contentBytes();
        }
        return out.build();
    }

    /**
     * Serves a request.
     *
     * @param ticket identifies the request in {@link TransactionStep.Answer}, of this step or of a later one
     */
    public TransactionStep handle(TransactionRequest request, long ticket, long nowMs) {
        TransactionStep.Builder out = new TransactionStep.Builder(nowMs);
        handle(request, ticket, out);
        return out.build();
    }

    private void handle(TransactionRequest request, long ticket, TransactionStep.Builder out) {
        Transaction known = byId.get(request.transactionalId());
        if (request instanceof TransactionRequest.Begin begin) {
            initProducerId(begin, Optional.ofNullable(known), ticket, out);
        } else if (request instanceof TransactionRequest.Describe) {
            describe(request.transactionalId(), known, ticket, out);
        } else if (known == null) {
            out.fail(
                    ticket,
                    GroupError.INVALID_PRODUCER_ID_MAPPING,
                    "no producer has been initialized with transactional id '" + request.transactionalId() + "'");
        } else {
            serve(request, known, ticket, out);
        }
    }

    private static void describe(String id, @Nullable Transaction known, long ticket, TransactionStep.Builder out) {
        if (known == null) {
            out.fail(
                    ticket, GroupError.TRANSACTIONAL_ID_NOT_FOUND, "no producer has the transactional id '" + id + "'");
        } else {
            out.answer(ticket, new TransactionResponse.Described(known.summary()));
        }
    }

    private void serve(TransactionRequest request, Transaction transaction, long ticket, TransactionStep.Builder out) {
        switch (request) {
            case TransactionRequest.AddPartitions add -> {
                if (isNext(add, add.producer(), transaction, ticket, out)) {
                    addPartitions(add, transaction, ticket, out);
                }
            }
            case TransactionRequest.AddGroup add -> {
                if (isNext(add, add.producer(), transaction, ticket, out)) {
                    addGroup(transaction, add.group(), out);
                    out.answer(ticket, new TransactionResponse.Done());
                }
            }
            case TransactionRequest.CommitOffsets commit -> {
                if (transaction.takesForNext(commit) && mayOverlap.getAsBoolean()) {
                    if (transaction.state().nextGroup().isEmpty()) {
                        transitionTo(transaction, transaction.state().withNextGroup(commit.group(), out.nowMs()), out);
                    }
                    writeOffsets(commit, ticket, out);
                } else if (isNext(commit, commit.producer(), transaction, ticket, out)) {
                    commitOffsets(commit, transaction, ticket, out);
                }
            }
            case TransactionRequest.End end -> end(end, transaction, ticket, out);
            case TransactionRequest.Begin begin -> throw new IllegalStateException("served before");
            case TransactionRequest.Describe describe -> throw new IllegalStateException("served before");
        }
    }

    /** Whether a producer's request to add to a transaction can be served now. If not, it is answered or waits. */
    private boolean isNext(
            TransactionRequest request,
            Producer sent,
            Transaction transaction,
            long ticket,
            TransactionStep.Builder out) {
        if (!sent.equals(transaction.producer())) {
            fence(sent, transaction, ticket, out);
            return false;
        }
        if (transaction.phase().isEnding()) {
            transaction.nextAsked();
            await(request, transaction, ticket, out);
            return false;
        }
        return true;
    }

    private void fence(Producer sent, Transaction transaction, long ticket, TransactionStep.Builder out) {
        // A producer of an earlier history is replaced by a new id instead of a new epoch.
        boolean isKnown = sent.id() == transaction.producer().id() || !isCurrent.test(sent.id());
        out.fail(
                ticket,
                isKnown ? GroupError.PRODUCER_FENCED : GroupError.INVALID_PRODUCER_ID_MAPPING,
                "transactional id '" + transaction.id() + "' belongs to producer "
                        + transaction.producer().id() + " with epoch "
                        + transaction.producer().epoch() + ", not to producer " + sent.id() + " with epoch "
                        + sent.epoch());
    }

    private void await(TransactionRequest request, Transaction transaction, long ticket, TransactionStep.Builder out) {
        transaction.waiting().add(new Transaction.Waiting(request, ticket, out.nowMs()));
        updateDeadline(transaction, out.nowMs());
    }

    // Producers that begin or take over.

    private void initProducerId(
            TransactionRequest.Begin begin, Optional<Transaction> known, long ticket, TransactionStep.Builder out) {
        if (begin.timeoutMs() <= 0 || begin.timeoutMs() > settings.get().maxTimeoutMs()) {
            out.fail(
                    ticket,
                    GroupError.INVALID_TRANSACTION_TIMEOUT,
                    "transaction.timeout.ms is " + begin.timeoutMs() + "; transaction.max.timeout.ms allows 1 to "
                            + settings.get().maxTimeoutMs());
        } else if (known.isEmpty()) {
            OptionalLong id = producerIds.get();
            if (id.isEmpty()) {
                idsAreFetched(ticket, out);
            } else {
                Transaction created = new Transaction(
                        empty(begin, new Producer(id.getAsLong(), (short) 0), Optional.empty(), out.nowMs()));
                byId.put(created.id(), created);
                footprint += footprint(created.id());
                transitionTo(created, created.state(), out);
                out.answer(ticket, new TransactionResponse.Identity(created.producer()));
            }
        } else {
            reinitProducer(begin, known.get(), ticket, out);
        }
    }

    private static State empty(
            TransactionRequest.Begin begin, Producer producer, Optional<Producer> former, long nowMs) {
        return new State(
                begin.transactionalId(),
                producer,
                former,
                Optional.empty(),
                false,
                TransactionPhase.EMPTY,
                0,
                begin.timeoutMs(),
                -1,
                nowMs);
    }

    private static void idsAreFetched(long ticket, TransactionStep.Builder out) {
        out.fail(ticket, GroupError.COORDINATOR_LOAD_IN_PROGRESS, "producer ids are being fetched; try again");
    }

    private void reinitProducer(
            TransactionRequest.Begin begin, Transaction transaction, long ticket, TransactionStep.Builder out) {
        Producer present = transaction.producer();
        if (begin.known().isPresent() && !begin.known().get().equals(present)) {
            if (transaction.isRepeated(begin.known().get()) && transaction.phase() != TransactionPhase.ONGOING) {
                out.answer(ticket, new TransactionResponse.Identity(present));
            } else {
                fence(begin.known().get(), transaction, ticket, out);
            }
            return;
        }
        if (transaction.phase() == TransactionPhase.ONGOING) {
            abortAndFence(transaction, out);
        }
        if (transaction.phase().isEnding()) {
            // The abort may have raised the epoch: a producer that has shown the one before goes on with the new one.
            await(
                    new TransactionRequest.Begin(
                            begin.transactionalId(),
                            begin.timeoutMs(),
                            begin.known().map(shown -> transaction.producer())),
                    transaction,
                    ticket,
                    out);
            return;
        }
        Optional<Producer> next = bumpEpoch(transaction.producer());
        if (next.isEmpty()) {
            idsAreFetched(ticket, out);
        } else {
            transitionTo(transaction, empty(begin, next.get(), begin.known(), out.nowMs()), out);
            out.answer(ticket, new TransactionResponse.Identity(next.get()));
        }
    }

    /** Returns the id and epoch that a producer uses next; empty while ids are being fetched. */
    private Optional<Producer> bumpEpoch(Producer producer) {
        if (producer.hasNext() && isCurrent.test(producer.id())) {
            return Optional.of(producer.next());
        }
        OptionalLong id = producerIds.get();
        return id.isEmpty() ? Optional.empty() : Optional.of(new Producer(id.getAsLong(), (short) 0));
    }

    // The partitions, groups and offsets of a transaction.

    private void addPartitions(
            TransactionRequest.AddPartitions add, Transaction transaction, long ticket, TransactionStep.Builder out) {
        Set<TransactionPartition> missing = new HashSet<>(add.partitions());
        missing.removeAll(transaction.partitions());
        if (!add.onlyVerify() && !missing.isEmpty()) {
            open(transaction, out);
            contentBytes += Transaction.PART_BYTES * missing.size();
            transaction.partitions().addAll(missing);
            out.write(new TransactionRecord.PartitionsAdded(transaction.id(), Set.copyOf(missing)));
        }
        out.answer(ticket, new TransactionResponse.Partitions(add.onlyVerify() ? Set.copyOf(missing) : Set.of()));
    }

    private void addGroup(Transaction transaction, String group, TransactionStep.Builder out) {
        if (!transaction.groups().contains(group)) {
            open(transaction, out);
            contentBytes += transaction.growth(group);
            transaction.addGroup(group);
            out.write(new TransactionRecord.GroupAdded(transaction.id(), group));
        }
    }

    private void commitOffsets(
            TransactionRequest.CommitOffsets commit,
            Transaction transaction,
            long ticket,
            TransactionStep.Builder out) {
        if (commit.addsGroup()) {
            addGroup(transaction, commit.group(), out);
        } else if (!transaction.groups().contains(commit.group())) {
            out.fail(
                    ticket,
                    GroupError.INVALID_TXN_STATE,
                    "group " + commit.group() + " is not in the transaction of '" + transaction.id() + "'");
            return;
        }
        writeOffsets(commit, ticket, out);
    }

    private static void writeOffsets(
            TransactionRequest.CommitOffsets commit, long ticket, TransactionStep.Builder out) {
        for (GroupRecord.CommittedOffset offset : commit.offsets()) {
            out.write(new TransactionRecord.OffsetPending(
                    commit.transactionalId(), commit.producer().id(), offset));
        }
        out.answer(ticket, new TransactionResponse.Done());
    }

    private void open(Transaction transaction, TransactionStep.Builder out) {
        if (transaction.phase() != TransactionPhase.ONGOING) {
            transitionTo(transaction, transaction.state().opened(out.nowMs(), out.nowMs()), out);
        }
    }

    // The end of a transaction.

    private void end(TransactionRequest.End end, Transaction transaction, long ticket, TransactionStep.Builder out) {
        Producer present = transaction.producer();
        if (transaction.phase().isEnding() && transaction.isAwaitedBy(end.producer())) {
            // The request is about the next transaction, which has yet to begin: librdkafka aborts without waiting for
            // answers.
            await(end, transaction, ticket, out);
            return;
        }
        boolean isRepeated = end.takesNewEpoch()
                ? !end.producer().equals(present)
                        && transaction.phase() != TransactionPhase.EMPTY
                        && transaction.isRepeated(end.producer())
                : end.producer().equals(present) && transaction.phase() != TransactionPhase.ONGOING;
        // In the older protocol, the end of a transaction of which no request has arrived looks like a repeated end of
        // the last one.
        boolean isOfNothing = !end.committed()
                && !end.takesNewEpoch()
                && (transaction.phase() == TransactionPhase.EMPTY || transaction.isNextAsked());
        if (isRepeated && (isOfNothing || transaction.phase().hasEnded(end.committed()))) {
            out.answer(ticket, new TransactionResponse.Identity(present));
        } else if (isRepeated) {
            wrongPhase(end, transaction, ticket, out);
        } else if (!end.producer().equals(present)) {
            fence(end.producer(), transaction, ticket, out);
        } else if (transaction.phase().isEnding()) {
            await(end, transaction, ticket, out);
        } else if (transaction.phase() == TransactionPhase.ONGOING || !end.committed()) {
            // A producer that aborts need not know whether any of its requests has arrived.
            decide(transaction, end, ticket, out);
        } else {
            wrongPhase(end, transaction, ticket, out);
        }
    }

    private static void wrongPhase(
            TransactionRequest.End end, Transaction transaction, long ticket, TransactionStep.Builder out) {
        out.fail(
                ticket,
                GroupError.INVALID_TXN_STATE,
                "transactional id '" + transaction.id() + "' is in state "
                        + transaction.phase().kafkaName() + ", in which the transaction cannot be "
                        + (end.committed() ? "committed" : "aborted"));
    }

    private void decide(Transaction transaction, TransactionRequest.End end, long ticket, TransactionStep.Builder out) {
        Producer sent = end.producer();
        if (!end.takesNewEpoch()) {
            decide(transaction, end.committed(), sent, Optional.empty(), sent, false, out);
            out.answer(ticket, new TransactionResponse.Identity(sent));
            return;
        }
        Optional<Producer> next = bumpEpoch(sent);
        if (next.isEmpty()) {
            idsAreFetched(ticket, out);
            return;
        }
        decide(transaction, end.committed(), next.get(), Optional.of(sent), sent.next(), true, out);
        out.answer(ticket, new TransactionResponse.Identity(next.get()));
    }

    /** Aborts a transaction whose producer has not asked for it, and fences the producer. */
    private void abortAndFence(Transaction transaction, TransactionStep.Builder out) {
        Producer fenced = transaction.producer().next();
        decide(transaction, false, fenced, Optional.empty(), fenced, true, out);
    }

    private void decide(
            Transaction transaction,
            boolean committed,
            Producer next,
            Optional<Producer> former,
            Producer marker,
            boolean isEpochNew,
            TransactionStep.Builder out) {
        State state = transaction.state();
        TransactionPhase decided = TransactionPhase.decided(committed);
        for (String group : transaction.groups()) {
            out.write(new TransactionRecord.OffsetsDecided(transaction.id(), marker.id(), group, committed));
        }
        boolean isComplete = transaction.partitions().isEmpty();
        transitionTo(
                transaction,
                new State(
                        transaction.id(),
                        next,
                        former,
                        isComplete ? Optional.empty() : Optional.of(marker),
                        isEpochNew,
                        isComplete ? decided.completed() : decided,
                        isEpochNew ? 1 : state.number() + 1,
                        state.timeoutMs(),
                        isComplete ? -1 : state.startedMs(),
                        out.nowMs()),
                out);
        if (!isComplete) {
            out.end(transaction.ending());
        }
    }

    /** Completes a decided transaction, when all its partitions have the markers. */
    public TransactionStep ended(String transactionalId, Producer marker, long nowMs) {
        TransactionStep.Builder out = new TransactionStep.Builder(nowMs);
        Transaction transaction = byId.get(transactionalId);
        if (transaction != null
                && transaction.phase().isEnding()
                && transaction.state().marker().equals(Optional.of(marker))) {
            State state = transaction.state();
            transitionTo(transaction, state.completed(nowMs), out);
            state.nextGroup().ifPresent(group -> {
                transitionTo(transaction, state.opened(state.changedMs(), nowMs), out);
                addGroup(transaction, group, out);
            });
            List<Transaction.Waiting> waiting = List.copyOf(transaction.waiting());
            transaction.waiting().clear();
            waiting.forEach(one -> handle(one.request(), one.ticket(), out));
        }
        return out.build();
    }

    private void transitionTo(Transaction transaction, State next, TransactionStep.Builder out) {
        contentBytes -= transaction.contentBytes();
        transaction.transitionTo(next);
        contentBytes += transaction.contentBytes();
        out.write(next);
        updateDeadline(transaction, out.nowMs());
    }

    // Timeouts.

    /** While the time is unknown, stored timestamps prove no age, so timeouts count from the loading at the earliest. */
    public void setTimeKnown(boolean isKnown) {
        if (isKnown && !isTimeKnown) {
            deadlines.resetPostponed(loadedMs);
        }
        isTimeKnown = isKnown;
    }

    /**
     * Handles what is due: aborts transactions that take too long, refuses requests that waited too long, forgets
     * unused ids.
     */
    public TransactionStep tick(long nowMs) {
        TransactionStep.Builder out = new TransactionStep.Builder(nowMs);
        for (Optional<Transaction> due = deadlines.due(nowMs); due.isPresent(); due = deadlines.due(nowMs)) {
            Transaction transaction = due.get();
            boolean isOngoing = transaction.phase() == TransactionPhase.ONGOING;
            long certainMs = loadedMs
                    + (isOngoing
                            ? transaction.state().timeoutMs()
                            : settings.get().idExpirationMs());
            if (transaction.phase().isEnding()) {
                abortLateNext(transaction, out);
                refuseLate(transaction, out);
            } else if (!isTimeKnown && nowMs < certainMs) {
                deadlines.postpone(transaction, certainMs);
            } else if (isOngoing) {
                abortAndFence(transaction, out);
            } else {
                byId.remove(transaction.id());
                footprint -= footprint(transaction.id());
                deadlines.set(transaction, TransactionDeadlines.NEVER);
                out.write(new TransactionRecord.Forgotten(transaction.id()));
            }
        }
        return out.build();
    }

    /** Pending offsets hold up their group's consumers, so they time out even while a partition cannot get its marker. */
    private void abortLateNext(Transaction transaction, TransactionStep.Builder out) {
        State state = transaction.state();
        if (nextTimeoutMs(state, out.nowMs()) <= out.nowMs()) {
            out.write(new TransactionRecord.OffsetsDecided(
                    transaction.id(), state.producer().id(), state.nextGroup().orElseThrow(), false));
            transitionTo(transaction, state.withNextAborted(out.nowMs()), out);
        }
    }

    /** Counts from the loading at the earliest, since the clock of an earlier coordinator may have been different. */
    private long nextTimeoutMs(State state, long nowMs) {
        return state.nextGroup().isEmpty()
                ? TransactionDeadlines.NEVER
                : (state.changedMs() <= nowMs ? Math.max(loadedMs, state.changedMs()) : loadedMs) + state.timeoutMs();
    }

    private void refuseLate(Transaction transaction, TransactionStep.Builder out) {
        while (!transaction.waiting().isEmpty()
                && transaction.waiting().getFirst().sinceMs() + TIMEOUT_MS <= out.nowMs()) {
            out.fail(
                    transaction.waiting().removeFirst().ticket(),
                    GroupError.CONCURRENT_TRANSACTIONS,
                    "partitions of the last transaction of '" + transaction.id() + "' have no leader to end it");
        }
        updateDeadline(transaction, out.nowMs());
    }

    /** The time at which {@link #tick} has something to do next, in the clock of its argument. */
    public OptionalLong nextTickMs() {
        return deadlines.nextMs();
    }

    /** Sets the time at which a transaction has to be checked again. */
    private void updateDeadline(Transaction transaction, long nowMs) {
        State state = transaction.state();
        long atMs = switch (state.phase()) {
            // The clock of an earlier coordinator may have been ahead.
            case ONGOING -> Math.min(state.startedMs(), nowMs) + state.timeoutMs();
            case PREPARE_COMMIT, PREPARE_ABORT ->
                Math.min(
                        nextTimeoutMs(state, nowMs),
                        transaction.waiting().isEmpty()
                                ? TransactionDeadlines.NEVER
                                : transaction.waiting().getFirst().sinceMs() + TIMEOUT_MS);
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT ->
                state.changedMs() + settings.get().idExpirationMs();
        };
        deadlines.set(transaction, atMs);
    }

    /** Estimates the heap that the transactional ids and their transactions take. */
    public Map<StateLimit, Long> footprint() {
        return Map.of(StateLimit.TRANSACTIONAL_IDS, footprint, StateLimit.OPEN_TRANSACTIONS, contentBytes);
    }

    private static long footprint(String id) {
        return ID_BYTES + 2L * id.length();
    }

    /** Estimates the heap for the transactional id that a request would add, or for the growth of a large transaction. */
    public Map<StateLimit, Long> growth(TransactionRequest request) {
        Transaction known = byId.get(request.transactionalId());
        long bytes;
        if (known == null) {
            bytes = request instanceof TransactionRequest.Begin ? footprint(request.transactionalId()) : 0;
        } else {
            long before = known.phase() == TransactionPhase.ONGOING ? known.contentBytes() : 0;
            bytes = StateSizes.growth(before, before + addedBytes(request, known));
        }
        return bytes == 0
                ? Map.of()
                : Map.of(known == null ? StateLimit.TRANSACTIONAL_IDS : StateLimit.OPEN_TRANSACTIONS, bytes);
    }

    private static long addedBytes(TransactionRequest request, Transaction to) {
        return switch (request) {
            case TransactionRequest.AddPartitions add
            when !add.onlyVerify() && add.producer().equals(to.producer()) ->
                Transaction.PART_BYTES
                        * add.partitions().stream()
                                .filter(partition -> !to.partitions().contains(partition))
                                .count();
            case TransactionRequest.AddGroup add when add.producer().equals(to.producer()) -> to.growth(add.group());
            case TransactionRequest.CommitOffsets commit
            when commit.addsGroup() && commit.producer().equals(to.producer()) -> to.growth(commit.group());
            default -> 0;
        };
    }

    /** Returns all transactional ids, in no order. */
    public List<TransactionSummary> list() {
        List<TransactionSummary> all = new ArrayList<>(byId.size());
        byId.values().forEach(transaction -> all.add(transaction.summary()));
        return all;
    }

    /** Counts the transactional ids that begin with a prefix. */
    public int count(String prefix) {
        return byId.subMap(prefix, Space.after(prefix)).size();
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }
}
