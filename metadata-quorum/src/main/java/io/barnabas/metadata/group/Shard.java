package io.barnabas.metadata.group;

import io.barnabas.metadata.RecordSizes;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupStep;
import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.transaction.TransactionEnding;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionStep;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One shard of groups and transactions that this node coordinates, under one epoch.
 *
 * <pre>
 *   loading --loaded--> serving --lost--> (gone)
 *      `-------lost--------------------------^
 * </pre>
 *
 * <p>Requests wait while the shard is loading. An answer waits until the records written before it are committed; so
 * does a request that reads offsets before it is served. Only the coordinator's thread uses this class.
 */
final class Shard {

    /** The time between two measurements of a shard that changes. */
    private static final long MEASURE_MS = 2_000;

    private static final long MAX_OVERRUN_BYTES = 1 << 20;

    private final int number;
    private final long epoch;
    private final TransactionMarkers markers;
    private final ShardBudget budget;

    /** Requests to groups that are not answered yet, by ticket. */
    private final Map<Long, CompletableFuture<GroupResponse>> askedOfGroups = new HashMap<>();

    private final Map<Long, CompletableFuture<TransactionResponse>> askedOfTransactions = new HashMap<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final List<Consumer<Machines>> whenLoaded = new ArrayList<>();
    private final Deque<Unsent> unsent = new ArrayDeque<>();
    private final Set<CompletableFuture<Void>> ending = Collections.newSetFromMap(new IdentityHashMap<>());
    /** Absent while the shard is loading. */
    private @Nullable Machines machines;

    private long tickets;
    private long written;
    private long committed;
    private long proposals;
    private boolean isLost;

    /** The offset commits among the unsent records. */
    private int unsentCommits;

    /** Whether there are unsent records that may not {@link Linger linger}. */
    private boolean isUrgent;

    private long measuredMs;
    private boolean isMeasured;

    /** The state of the shard's groups and transactions. */
    record Machines(GroupMachine groups, TransactionMachine transactions) {}

    /** An action that waits until the shard has committed that many records. */
    private record Waiting(long records, Runnable action) {}

    /** A record that has not been proposed yet. */
    private sealed interface Unsent {

        record OfGroup(GroupRecord record) implements Unsent {}

        record OfTransaction(TransactionRecord record) implements Unsent {}

        /** Follows the last record of a step. */
        record StepEnd() implements Unsent {}
    }

    /**
     * Records that are handed over to be proposed.
     *
     * @param count the number of records
     * @param bytes their estimated size
     */
    record Sent(ShardRecords records, int count, long bytes) {}

    /** @param markers writes the markers of transactions that end in this shard */
    Shard(int number, long epoch, TransactionMarkers markers, ShardBudget budget) {
        this.number = number;
        this.epoch = epoch;
        this.markers = markers;
        this.budget = budget;
    }

    int number() {
        return number;
    }

    long epoch() {
        return epoch;
    }

    boolean isLoading() {
        return machines == null;
    }

    /** Starts to serve requests from the state that was read. */
    void loaded(Machines read, Moment moment) {
        machines = read;
        take(read.groups().loaded(moment.nowMs(), moment.image()));
        take(read.transactions().loaded(moment.nowMs()), read.transactions(), moment);
        measure(read, moment.nowMs());
        whenLoaded.forEach(action -> action.accept(read));
        whenLoaded.clear();
    }

    /**
     * Takes a request and completes {@code answer} later.
     *
     * @return the request's ticket, by which it can be {@link #forget forgotten}
     */
    long ask(GroupRequest request, CompletableFuture<GroupResponse> answer, Moment moment) {
        long ticket = tickets++;
        askedOfGroups.put(ticket, answer);
        onceLoaded(loaded -> serve(request, ticket, loaded.groups(), moment));
        return ticket;
    }

    /** Takes a request to a transaction, in the same way. */
    long ask(TransactionRequest request, CompletableFuture<TransactionResponse> answer, Moment moment) {
        long ticket = tickets++;
        askedOfTransactions.put(ticket, answer);
        boolean isEssential = !(request instanceof TransactionRequest.Begin);
        onceLoaded(loaded -> admit(
                request.transactionalId(),
                () -> loaded.transactions().growth(request),
                _ -> isEssential,
                moment,
                rejection -> answer(
                        askedOfTransactions.remove(ticket),
                        new TransactionResponse.Failed(rejection.error(), rejection.message())),
                () -> take(
                        loaded.transactions().handle(request, ticket, moment.nowMs()), loaded.transactions(), moment)));
        return ticket;
    }

    /** Why a request is not served. */
    record Rejection(GroupError error, String message) {}

    /** Serves the request of a group or a transactional id, if its space and the heap have room for what it adds. */
    private void admit(
            String id,
            Supplier<Map<StateLimit, Long>> growth,
            Predicate<Map<StateLimit, Long>> isEssential,
            Moment moment,
            Consumer<Rejection> reject,
            Runnable serve) {
        Map<StateLimit, Long> added = growth.get();
        boolean isNewGroup = added.getOrDefault(StateLimit.GROUPS, 0L) > 0;
        if (!isNewGroup && !added.containsKey(StateLimit.TRANSACTIONAL_IDS)) {
            heapRejection(added, isEssential).ifPresentOrElse(reject, serve);
            return;
        }
        // An earlier request may create the group while this one waits for the decision.
        moment.admitToSpace(
                this,
                isNewGroup ? Space.Total.GROUPS : Space.Total.TRANSACTIONAL_IDS,
                id,
                ofSpace -> ofSpace.or(() -> heapRejection(growth.get(), isEssential))
                        .ifPresentOrElse(reject, serve));
    }

    private Optional<Rejection> heapRejection(
            Map<StateLimit, Long> growth, Predicate<Map<StateLimit, Long>> isEssential) {
        return budget.admit(number, growth, isEssential.test(growth))
                .map(reason -> new Rejection(GroupError.POLICY_VIOLATION, reason));
    }

    /** Counts the groups of a loaded shard, or its transactional ids, that begin with a prefix. */
    int count(String prefix, boolean ofTransactions) {
        Machines loaded = Objects.requireNonNull(machines);
        return ofTransactions
                ? loaded.transactions().count(prefix)
                : loaded.groups().count(prefix);
    }

    private void onceLoaded(Consumer<Machines> action) {
        if (machines == null) {
            whenLoaded.add(action);
        } else {
            action.accept(machines);
        }
    }

    /** Gives a shard the time and the image when it serves a request, which may be later than the request came. */
    interface Moment {
        long nowMs();

        /** Whether {@link #nowMs} can be compared with the timestamps of other coordinators. */
        boolean isTimeKnown();

        MetadataImage image();

        /** Finds out whether the space of a new group or transactional id has room. The answer is a step of the shard, now or later. */
        default void admitToSpace(Shard shard, Space.Total total, String id, Consumer<Optional<Rejection>> answer) {
            answer.accept(Optional.empty());
        }

        /** Runs a step on the coordinator's thread, unless the shard is lost by then. */
        void later(Shard shard, Runnable step);
    }

    private void serve(GroupRequest request, long ticket, GroupMachine groups, Moment moment) {
        admit(
                request.group(),
                () -> groups.growth(request),
                // A consumer that restarts is a new member of an existing group.
                growth -> growth.containsKey(StateLimit.MEMBERS) && growth.getOrDefault(StateLimit.GROUPS, 0L) == 0,
                moment,
                rejection -> answer(
                        askedOfGroups.remove(ticket), new GroupResponse.Failed(rejection.error(), rejection.message())),
                () -> handle(request, ticket, groups, moment));
    }

    private void handle(GroupRequest request, long ticket, GroupMachine groups, Moment moment) {
        boolean readsOffsets = switch (request) {
            case GroupRequest.ReadOffsets read -> true;
            case GroupRequest.DeleteOffsets delete -> true;
            case GroupRequest.DeleteGroup delete -> true;
            case GroupRequest.TakeShare take -> true;
            case GroupRequest.ReadShares read -> true;
            default -> false;
        };
        if (readsOffsets) {
            onceCommitted(() -> take(groups.handle(request, ticket, moment.nowMs(), moment.image())));
        } else {
            take(groups.handle(request, ticket, moment.nowMs(), moment.image()));
        }
    }

    /** Drops a request whose caller no longer waits for the answer. */
    void forget(long ticket) {
        askedOfGroups.remove(ticket);
        askedOfTransactions.remove(ticket);
    }

    /** Handles the deadlines of groups and transactions that have passed. */
    void tick(Moment moment) {
        if (machines == null) {
            return;
        }
        GroupMachine groups = machines.groups();
        TransactionMachine transactions = machines.transactions();
        long nowMs = moment.nowMs();
        groups.setTimeKnown(moment.isTimeKnown());
        transactions.setTimeKnown(moment.isTimeKnown());
        while (isDue(groups.nextTickMs(), nowMs)) {
            GroupStep step = groups.tick(nowMs, moment.image());
            take(step);
            if (step.records().isEmpty() && step.answers().isEmpty()) {
                break;
            }
        }
        if (isDue(transactions.nextTickMs(), nowMs)) {
            take(transactions.tick(nowMs), transactions, moment);
        }
        // Shards take turns, so that requests never wait for all of them.
        long turnMs = nowMs - Math.floorMod(nowMs - number * MEASURE_MS / GroupShards.COUNT, MEASURE_MS);
        if (!isMeasured && measuredMs < turnMs) {
            measure(machines, nowMs);
        }
    }

    private void measure(Machines loaded, long nowMs) {
        budget.measured(
                number, loaded.groups().footprint(), loaded.transactions().footprint());
        measuredMs = nowMs;
        isMeasured = true;
    }

    private static boolean isDue(OptionalLong atMs, long nowMs) {
        return atMs.isPresent() && atMs.getAsLong() <= nowMs;
    }

    void partitionsAdded(long nowMs, MetadataImage image) {
        if (machines != null) {
            take(machines.groups().partitionsAdded(nowMs, image));
        }
    }

    void topicsDeleted(Set<String> topics, long nowMs) {
        if (machines != null) {
            take(machines.groups().topicsDeleted(topics, nowMs));
        }
    }

    /** Whether the shard is loaded, and has neither a group nor a transactional id. */
    boolean isEmpty() {
        return machines != null
                && machines.groups().isEmpty()
                && machines.transactions().isEmpty();
    }

    List<GroupSummary> groups() {
        return machines == null ? List.of() : machines.groups().list();
    }

    List<TransactionSummary> transactions() {
        return machines == null ? List.of() : machines.transactions().list();
    }

    private void take(GroupStep step) {
        isMeasured = false;
        step.records().forEach(record -> unsent.add(new Unsent.OfGroup(record)));
        endStep(step.records().size(), step.records().stream().allMatch(GroupRecord.CommittedOffset.class::isInstance));
        step.answers()
                .forEach(answer ->
                        onceCommitted(() -> answer(askedOfGroups.remove(answer.ticket()), answer.response())));
    }

    private void take(TransactionStep step, TransactionMachine transactions, Moment moment) {
        isMeasured = false;
        step.records().forEach(record -> unsent.add(new Unsent.OfTransaction(record)));
        endStep(step.records().size(), false);
        step.answers()
                .forEach(answer ->
                        onceCommitted(() -> answer(askedOfTransactions.remove(answer.ticket()), answer.response())));
        step.endings().forEach(decided -> onceCommitted(() -> end(decided, transactions, moment)));
    }

    private void endStep(int records, boolean isCommit) {
        written += records;
        if (records > 0) {
            unsent.add(new Unsent.StepEnd());
            unsentCommits += isCommit ? 1 : 0;
            isUrgent |= !isCommit;
        }
    }

    private static <R> void answer(@Nullable CompletableFuture<R> asked, R response) {
        if (asked != null) {
            asked.complete(response);
        }
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are equal by identity.
    private void end(TransactionEnding decided, TransactionMachine transactions, Moment moment) {
        CompletableFuture<Void> told = markers.write(number, epoch, decided);
        ending.add(told);
        Callbacks.watch(told.thenRun(() -> moment.later(this, () -> {
            ending.remove(told);
            take(transactions.ended(decided.transactionalId(), decided.marker(), moment.nowMs()), transactions, moment);
        })));
    }

    private void onceCommitted(Runnable action) {
        if (committed == written && waiting.isEmpty()) {
            action.run();
        } else {
            waiting.add(new Waiting(written, action));
        }
    }

    /** Whether an answer or the markers of a transaction wait until records are committed. */
    boolean isAwaited() {
        return !waiting.isEmpty();
    }

    /** Whether any request is not answered yet. */
    boolean hasRequests() {
        return !askedOfGroups.isEmpty() || !askedOfTransactions.isEmpty();
    }

    boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    int unsentCommits() {
        return unsentCommits;
    }

    boolean isUrgent() {
        return isUrgent;
    }

    /**
     * Hands over the records to be proposed next: whole steps, until the room is used. A step must be stored whole or not at all,
     * or the next coordinator could abort a transaction whose offsets are committed. Only a step that exceeds the room by more
     * than {@link #MAX_OVERRUN_BYTES} is divided, since a Raft entry has a limit.
     *
     * @param isNumbered whether the records get the shard's next {@link ShardRecords#number}
     */
    Sent send(long roomBytes, boolean isNumbered) {
        List<GroupRecord> ofGroups = new ArrayList<>();
        List<TransactionRecord> ofTransactions = new ArrayList<>();
        long bytes = 0;
        boolean isFull = false;
        while (!unsent.isEmpty() && !isFull) {
            switch (unsent.poll()) {
                case Unsent.StepEnd() -> isFull = bytes >= roomBytes;
                case Unsent.OfGroup(GroupRecord record) -> {
                    bytes += RecordSizes.of(record);
                    ofGroups.add(record);
                }
                case Unsent.OfTransaction(TransactionRecord record) -> {
                    bytes += RecordSizes.of(record);
                    ofTransactions.add(record);
                }
            }
            isFull |= bytes - MAX_OVERRUN_BYTES >= roomBytes && !(unsent.peek() instanceof Unsent.StepEnd);
        }
        // What did not fit has waited already.
        isUrgent = !unsent.isEmpty();
        unsentCommits = 0;
        return new Sent(
                new ShardRecords(
                        number, epoch, ofGroups, ofTransactions, isNumbered ? ++proposals : ShardRecords.UNNUMBERED),
                ofGroups.size() + ofTransactions.size(),
                bytes);
    }

    /** Counts records handed over that are committed now, and runs the actions that waited for them. */
    void committed(int records) {
        committed += records;
        while (!waiting.isEmpty() && waiting.peek().records() <= committed) {
            waiting.poll().action().run();
        }
    }

    /** Ends this node's coordination of the shard. Unanswered requests fail, for the shard's next epoch to serve. */
    void lost(GroupError why, String message) {
        List.copyOf(askedOfGroups.values()).forEach(answer -> answer.complete(new GroupResponse.Failed(why, message)));
        List.copyOf(askedOfTransactions.values())
                .forEach(answer -> answer.complete(new TransactionResponse.Failed(why, message)));
        List.copyOf(ending).forEach(told -> told.cancel(false));
        askedOfGroups.clear();
        askedOfTransactions.clear();
        ending.clear();
        waiting.clear();
        whenLoaded.clear();
        unsent.clear();
        isLost = true;
        budget.lost(number);
    }

    boolean isLost() {
        return isLost;
    }
}
