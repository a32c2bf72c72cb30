package io.barnabas.metadata.group;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the records of a node's shards, and reports the results in the order of the proposals. Records that gather while a
 * proposal {@link Linger lingers} share one entry of the Raft log. Only the coordinator's thread uses this class.
 *
 * <p>Several proposals may be in flight, since each shard numbers its parts of them. The quorum refuses a proposal that overtakes
 * its predecessor, as happens when they are repeated for a new leader. It is sent again once all in flight are answered.
 */
final class Proposer {

    /** Operators know these messages, and set their level, under the name of the coordinator's class. */
    private static final Logger LOG = LoggerFactory.getLogger(NodeGroupCoordinator.class);

    /** Far below the 8 MB that one entry of the metadata log may hold. */
    private static final long MAX_PROPOSAL_BYTES = 1 << 20;

    /** No further proposal leaves while this many bytes are in flight. */
    private static final long MAX_BYTES_IN_FLIGHT = 2 * MAX_PROPOSAL_BYTES;

    /** The coordinator, as the proposer needs it. */
    interface Owner {

        long nowNs();

        /** Whether the cluster's {@link FeatureLevels level} has numbered proposals. */
        boolean numbersProposals();

        /** See {@link MetadataQuorum#append}. */
        CompletableFuture<CommandResult> append(MetadataCommand.AppendGroupRecords command);

        /** Runs a task on the coordinator's thread. */
        void run(Runnable task);

        /** Runs a task on the coordinator's thread after a delay. */
        Future<?> schedule(Runnable task, long delayNs);

        /** Handles records that are committed. The shard may be lost by now. */
        void committed(Shard shard, int records);

        /** Handles shards whose memory may be ahead of the committed records. */
        void failed(Set<Shard> shards);
    }

    private static final class Proposal {
        final Map<Shard, Shard.Sent> parts = new LinkedHashMap<>();
        final boolean isNumbered;
        final int commits;
        long bytes;
        long sentNs;

        /** Whether its predecessors were all settled when it was sent, so that it cannot have overtaken one. */
        boolean wasFirst;

        @Nullable
        Answer answer;

        Proposal(boolean isNumbered, int commits) {
            this.isNumbered = isNumbered;
            this.commits = commits;
        }

        boolean isOvertaking() {
            return !wasFirst
                    && answer != null
                    && answer.result() instanceof CommandResult.Refused refused
                    && refused.reason() == Refusal.OUT_OF_ORDER_SEQUENCE_NUMBER;
        }
    }

    private record Answer(
            @Nullable CommandResult result, @Nullable Throwable error) {}

    private final Owner owner;
    private final Linger linger = new Linger();
    private final Deque<Proposal> inFlight = new ArrayDeque<>();

    /** The shards with unsent records. One that finds no room for all of them goes to the end, so that none waits for ever. */
    private final SequencedSet<Shard> ready = new LinkedHashSet<>();

    private @Nullable Future<?> timer;
    private long timerNs;

    Proposer(Owner owner) {
        this.owner = owner;
    }

    /** Notes that a shard may have new records, or may be lost. */
    void changed(Shard shard) {
        if (shard.hasUnsent()) {
            ready.add(shard);
        } else {
            ready.remove(shard);
        }
    }

    /** Proposes the records that have gathered, now or as soon as they may leave. */
    void propose() {
        if (ready.isEmpty() || !hasRoom()) {
            return;
        }
        long nowNs = owner.nowNs();
        int commits = unsentCommits();
        long delayNs = Math.max(
                inFlight.isEmpty() ? 0 : linger.overlapDelayNs(commits, inFlight.getLast().sentNs, nowNs),
                ready.stream().anyMatch(Shard::isUrgent) ? 0 : linger.delayNs(commits, nowNs));
        if (delayNs > 0) {
            proposeAt(nowNs + delayNs, nowNs);
            return;
        }
        cancelTimer();
        Proposal proposal = new Proposal(owner.numbersProposals(), commits);
        for (int left = ready.size(); left > 0 && proposal.bytes < MAX_PROPOSAL_BYTES; left--) {
            Shard shard = ready.removeFirst();
            Shard.Sent part = shard.send(MAX_PROPOSAL_BYTES - proposal.bytes, proposal.isNumbered);
            proposal.parts.put(shard, part);
            proposal.bytes += part.bytes();
            changed(shard);
        }
        inFlight.add(proposal);
        send(proposal);
    }

    private boolean hasRoom() {
        long bytes = 0;
        for (Proposal proposal : inFlight) {
            if (!proposal.isNumbered || proposal.isOvertaking()) {
                return false;
            }
            bytes += proposal.bytes;
        }
        return inFlight.size() < linger.maxInFlight(unsentCommits()) && bytes < MAX_BYTES_IN_FLIGHT;
    }

    private int unsentCommits() {
        int commits = 0;
        for (Shard shard : ready) {
            commits += shard.unsentCommits();
        }
        return commits;
    }

    private void proposeAt(long atNs, long nowNs) {
        if (timer == null || atNs - timerNs < 0) {
            cancelTimer();
            timerNs = atNs;
            timer = owner.schedule(
                    () -> {
                        timer = null;
                        propose();
                    },
                    atNs - nowNs);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private void send(Proposal proposal) {
        proposal.answer = null;
        proposal.wasFirst = proposal.equals(inFlight.peek());
        proposal.sentNs = owner.nowNs();
        List<ShardRecords> records =
                proposal.parts.values().stream().map(Shard.Sent::records).toList();
        Callbacks.whenComplete(
                append(records),
                (result, error) -> owner.run(() -> {
                    proposal.answer = new Answer(result, error);
                    settle();
                    propose();
                }));
    }

    /** A proposal that throws must be answered too, or all later ones would wait for it. */
    private CompletableFuture<CommandResult> append(List<ShardRecords> records) {
        return CompletableFuture.completedFuture(new MetadataCommand.AppendGroupRecords(records))
                .thenCompose(owner::append);
    }

    private void settle() {
        while (!inFlight.isEmpty()
                && inFlight.getFirst().answer != null
                && !inFlight.getFirst().isOvertaking()) {
            report(inFlight.removeFirst());
        }
        if (inFlight.stream().allMatch(proposal -> proposal.answer != null)) {
            for (Proposal proposal : inFlight) {
                if (proposal.isOvertaking()) {
                    // The predecessor of a lost shard's part may never be applied.
                    proposal.parts.keySet().removeIf(Shard::isLost);
                    send(proposal);
                }
            }
        }
    }

    private void report(Proposal proposal) {
        Answer answer = Objects.requireNonNull(proposal.answer);
        linger.ended(proposal.commits + unsentCommits(), proposal.sentNs, owner.nowNs());
        if (answer.result() instanceof CommandResult.Accepted(CommandReply.GroupRecordsAppended appended, long _)) {
            Set<Shard> refused = new HashSet<>();
            proposal.parts.forEach((shard, part) -> {
                if (appended.refusedShards().contains(shard.number())) {
                    refused.add(shard);
                } else {
                    owner.committed(shard, part.count());
                }
            });
            if (!refused.isEmpty()) {
                owner.failed(refused);
            }
        } else if (!proposal.parts.keySet().stream().allMatch(Shard::isLost)) {
            LOG.warn(
                    "changes of groups or transactions were not committed, and their clients will retry: {}",
                    reasonOf(answer.result(), answer.error()));
            owner.failed(proposal.parts.keySet());
        }
    }

    static String reasonOf(@Nullable CommandResult result, @Nullable Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause != null) {
            return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        }
        return result instanceof CommandResult.Refused refused ? refused.message() : String.valueOf(result);
    }
}
