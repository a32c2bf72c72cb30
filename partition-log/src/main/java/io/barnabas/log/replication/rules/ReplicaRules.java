package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.LeaderHistory.Start;
import io.barnabas.log.replication.rules.ReplicaState.Candidate;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.ReplicaState.Log;
import io.barnabas.log.replication.rules.ReplicaState.Role;
import io.barnabas.log.replication.rules.ReplicaState.TrimLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Decides what a replica does about an event: Raft, as a function from a state and an event to the next state and effects.
 * Each object handles one event.
 *
 * <p>Section numbers refer to Ongaro's thesis, "Consensus: Bridging Theory and Practice" (2014). The term is Kafka's leader epoch.
 */
public final class ReplicaRules {

    private final ReplicaId self;
    private final List<Effect> effects = new ArrayList<>();
    private StoredState stored;
    private Log log;
    private long highWatermark;
    private int minInsyncReplicas;
    private int highestSeenEpoch;
    private Role role;
    private TrimLimit trimLimit;

    /** The result of an event: the next state, and the effects to carry out. */
    public record Step(ReplicaState state, List<Effect> effects) {}

    private ReplicaRules(ReplicaState state) {
        self = state.self();
        stored = state.stored();
        log = state.log();
        highWatermark = state.highWatermark();
        minInsyncReplicas = state.minInsyncReplicas();
        highestSeenEpoch = state.highestSeenEpoch();
        role = state.role();
        trimLimit = state.trimLimit();
    }

    /**
     * Creates a replica of a new partition. Call it only when nothing is stored for the replica: a stored one is {@link
     * #restore restored}, however often the metadata asks for its creation.
     *
     * @param firstLeader the replica that leads epoch 0 without an election, as the metadata says; empty when another may
     *     have led since
     */
    public static Step create(ReplicaId self, Members members, Optional<ReplicaId> firstLeader, int minInsyncReplicas) {
        StoredState stored = new StoredState(0, LeaderHistory.NEW, members);
        Following follower = new Following(firstLeader, Optional.empty(), firstLeader.isEmpty());
        ReplicaRules rules = new ReplicaRules(
                new ReplicaState(self, stored, new Log(0, 0, 0, 0, 0), 0, minInsyncReplicas, 0, follower));
        rules.store(stored);
        if (firstLeader.equals(Optional.of(self))) {
            rules.becomeLeader();
        }
        return rules.result();
    }

    /**
     * Restores a replica after a restart, as a follower without a leader. Votes that it received before do not count: the
     * epoch in which it was a candidate is over.
     *
     * @param endOffset the end of the log, all of which is durable
     * @param highWatermark the last one known
     */
    public static ReplicaState restore(
            ReplicaId self,
            StoredState stored,
            long startOffset,
            long endOffset,
            long highWatermark,
            int minInsyncReplicas) {
        if (stored.truncateTo().isPresent()) {
            throw new IllegalArgumentException("the truncation of the log has not finished");
        }
        return new ReplicaState(
                self,
                stored.withHistory(stored.history().upTo(endOffset)),
                new Log(startOffset, startOffset, endOffset, endOffset, 0),
                Math.clamp(highWatermark, startOffset, endOffset),
                minInsyncReplicas,
                stored.currentEpoch(),
                Following.NOBODY);
    }

    /** Returns the next state and the effects of an event. */
    public static Step step(ReplicaState state, Event event) {
        ReplicaRules rules = new ReplicaRules(state);
        rules.handle(event);
        return rules.result();
    }

    private Step result() {
        return new Step(
                new ReplicaState(
                        self, stored, log, highWatermark, minInsyncReplicas, highestSeenEpoch, role, trimLimit),
                List.copyOf(effects));
    }

    private void handle(Event event) {
        switch (event) {
            case Event.Received(ReplicaId from, Message message) -> handleMessage(from, message);
            case Event.DiscoverLeader discover -> {
                if (role instanceof Following) {
                    sendToOthers(findLeader(false));
                }
            }
            case Event.Connected(ReplicaId to) -> {
                if (role instanceof Leading && members().all().contains(to)) {
                    resetFollowerProgress(to);
                    send(to, beginEpoch(false));
                } else if (role instanceof Following follower
                        && follower.leader().equals(Optional.of(to))) {
                    // The follower's last report to the leader may be lost, and the leader would wait for it for ever.
                    send(to, findLeader(false));
                }
            }
            case Event.Disconnected(ReplicaId from) -> {
                if (role instanceof Following follower && follower.leader().equals(Optional.of(from))) {
                    role = new Following(follower.leader(), Optional.empty(), follower.lost());
                }
            }
            case Event.LeaderLost lost -> leaderLost();
            case Event.StartElection(Set<ReplicaId> awaited) -> {
                if (!(role instanceof Leading) && members().isVoter(self)) {
                    startElection(Math.max(stored.currentEpoch(), highestSeenEpoch) + 1, true, awaited);
                }
            }
            case Event.StepDown down -> {
                sendToOthers(new Message.SteppedDown(stored.currentEpoch(), generation()));
                if (role instanceof Leading) {
                    stepDown();
                }
            }
            case Event.TransferLeadership(ReplicaId to) -> {
                if (role instanceof Leading leader && leader.synced().getOrDefault(to, -1L) == log.endOffset()) {
                    send(to, new Message.TimeoutNow(stored.currentEpoch(), generation()));
                }
            }
            case Event.Appended(long endOffset) -> log = log.grownTo(endOffset);
            case Event.Flushed flushed -> flushed(flushed);
            case Event.Trim(long startOffset) -> {
                if (role instanceof Leading leader && startOffset > leader.wantedStart()) {
                    role = new Leading(
                            leader.ready(), leader.synced(), leader.starts(), startOffset, leader.changeCanEnd());
                    updateLeaderProgress();
                }
            }
            case Event.TrimLimitChanged(long offset) -> {
                trimLimit = new TrimLimit(offset, trimLimit.withheld());
                trimAsFollower(trimLimit.withheld());
                updateLeaderProgress();
            }
            case Event.SendWatermark ignored -> {
                if (role instanceof Leading leader) {
                    sendToOthers(new Message.Records(
                            stored.currentEpoch(),
                            generation(),
                            log.endOffset(),
                            log.endOffset(),
                            leader.wantedStart(),
                            highWatermark));
                }
            }
            case Event.EpochKnown(int epoch) -> highestSeenEpoch = Math.max(highestSeenEpoch, epoch);
            case Event.MembersChanged(Members members, List<Truncation> truncations) -> {
                // Only the truncation itself takes a replica into a generation whose log is shorter.
                if (ReplicaTruncation.dueOffset(stored, truncations).isEmpty()) {
                    membersChanged(members);
                }
            }
            case Event.MinInsyncReplicasChanged(int changed) -> {
                minInsyncReplicas = changed;
                updateLeaderProgress();
            }
        }
    }

    private void handleMessage(ReplicaId from, Message message) {
        highestSeenEpoch = Math.max(highestSeenEpoch, message.epoch());
        if (message.generation() != generation()) {
            // The replica with the older members learns of the new ones from the metadata, and then asks again.
            return;
        }
        switch (message) {
            case Message.VoteRequest request -> handleVoteRequest(from, request);
            case Message.VoteResponse vote -> handleVoteResponse(from, vote);
            case Message.BeginEpoch begin -> handleBeginEpoch(from, begin);
            case Message.Follow follow -> {
                if (leads(follow.epoch())) {
                    effects.add(new Effect.Stream(from, follow.endOffset()));
                    updateFollowerProgress(from, follow.startOffset(), follow.syncedOffset());
                }
            }
            case Message.Synced synced -> {
                if (leads(synced.epoch())) {
                    updateFollowerProgress(from, synced.startOffset(), synced.syncedOffset());
                }
            }
            case Message.Records records -> handleRecords(from, records);
            case Message.FindLeader request -> {
                if (role instanceof Leading) {
                    send(from, beginEpoch(request.forNewLog()));
                } else if (follows(from) && request.epoch() >= stored.currentEpoch()) {
                    // A leader seeks no leader: the sender has stepped down, and may be unable to request votes.
                    leaderLost();
                }
            }
            case Message.SteppedDown(int epoch, long generation) -> {
                if (follows(from)) {
                    leaderLost();
                }
                resetFollowerProgress(from);
            }
            case Message.StaleEpoch(int epoch, long generation) -> {
                if (role instanceof Leading && epoch > stored.currentEpoch()) {
                    stepDown();
                }
            }
            case Message.Removed removed -> {
                // It concerns the contents of the log, and not its offsets.
            }
            case Message.TimeoutNow(int epoch, long generation) -> {
                if (epoch == stored.currentEpoch()
                        && role instanceof Following
                        && members().isVoter(self)) {
                    startElection(epoch + 1, false, Set.of());
                }
            }
        }
    }

    // Elections (Raft, 5.2, 5.4.1 and 9.6).

    /** A pre-vote comes first, and raises no epoch (thesis 9.6, KIP-996). The vote is durable before it counts (thesis 3.8). */
    private void startElection(int epoch, boolean preVote, Set<ReplicaId> awaited) {
        Candidate candidate = new Candidate(epoch, preVote, Set.of(self), awaited);
        role = candidate;
        if (!preVote) {
            // Stored before any vote is requested: after a restart this replica must not vote for another in the same
            // epoch.
            store(stored.withEpoch(epoch));
        }
        if (candidate.hasWon(members())) {
            wonElection(epoch, preVote);
            return;
        }
        LogPosition position = new LogPosition(stored.history().lastEpoch(), log.endOffset());
        for (ReplicaId member : members().all()) {
            if (!member.equals(self) && members().isVoter(member)) {
                send(member, new Message.VoteRequest(epoch, generation(), preVote, position));
            }
        }
    }

    /**
     * Votes only for a log that is at least as recent as this one (thesis 3.6.1). Refuses a pre-vote while it has a leader
     * (thesis 4.2.3).
     */
    private void handleVoteRequest(ReplicaId from, Message.VoteRequest request) {
        if (follows(from)) {
            // A leader requests no votes: the sender leads no more.
            leaderLost();
        }
        LogPosition own = new LogPosition(stored.history().lastEpoch(), log.endOffset());
        // Unlike in thesis 3.4, not even the same candidate gets a second vote in an epoch: it may have forgotten what
        // it did in it. So the stored epoch is the whole record of the vote.
        boolean granted = request.epoch() > stored.currentEpoch()
                && request.position().isAtLeast(own)
                && members().isVoter(from)
                && members().isVoter(self)
                && !(request.preVote() && hasLeader());
        if (granted && !request.preVote()) {
            stepDown();
            store(stored.withEpoch(request.epoch()));
        }
        send(
                from,
                new Message.VoteResponse(
                        request.epoch(), generation(), request.preVote(), granted, stored.currentEpoch()));
        if (request.preVote() && role instanceof Leading) {
            send(from, beginEpoch(false));
        }
    }

    private boolean follows(ReplicaId leader) {
        return role instanceof Following follower && follower.leader().equals(Optional.of(leader));
    }

    private boolean hasLeader() {
        return role instanceof Leading || role instanceof Following follower && !follower.lost();
    }

    private void handleVoteResponse(ReplicaId from, Message.VoteResponse vote) {
        highestSeenEpoch = Math.max(highestSeenEpoch, vote.currentEpoch());
        if (!(role instanceof Candidate candidate)
                || vote.epoch() != candidate.epoch()
                || vote.preVote() != candidate.preVote()
                || !vote.granted()) {
            return;
        }
        Set<ReplicaId> votes = new HashSet<>(candidate.votes());
        votes.add(from);
        Candidate counted =
                new Candidate(candidate.epoch(), candidate.preVote(), Set.copyOf(votes), candidate.awaited());
        role = counted;
        if (counted.hasWon(members())) {
            wonElection(candidate.epoch(), candidate.preVote());
        }
    }

    private void wonElection(int epoch, boolean preVote) {
        if (preVote) {
            startElection(epoch, false, Set.of());
        } else {
            store(stored.withHistory(stored.history().begin(epoch, log.endOffset())));
            becomeLeader();
        }
    }

    private void leaderLost() {
        if (role instanceof Following follower) {
            role = new Following(follower.leader(), follower.history(), true);
        }
    }

    private void stepDown() {
        if (role instanceof Leading) {
            effects.add(new Effect.LeadershipLost(stored.currentEpoch()));
        }
        role = Following.NOBODY;
    }

    // Leaders.

    /** Announces the epoch as in KIP-595. Unlike in thesis 6.4, no empty entry is appended: the stored history marks its start. */
    private void becomeLeader() {
        role = Leading.begun(log.trimOffset());
        trimLimit = new TrimLimit(trimLimit.offset(), 0);
        effects.add(new Effect.Elected(stored.currentEpoch()));
        sendToOthers(beginEpoch(false));
        updateLeaderProgress();
    }

    private boolean leads(int epoch) {
        return role instanceof Leading && epoch == stored.currentEpoch();
    }

    private Message.BeginEpoch beginEpoch(boolean forNewLog) {
        return new Message.BeginEpoch(
                stored.currentEpoch(), generation(), stored.history(), log.startOffset(), forNewLog);
    }

    private void sendToOthers(Message message) {
        for (ReplicaId replica : members().all()) {
            if (!replica.equals(self)) {
                send(replica, message);
            }
        }
    }

    private void updateFollowerProgress(ReplicaId from, long startOffset, long syncedOffset) {
        Leading leader = (Leading) role;
        role = new Leading(
                leader.ready(),
                raised(leader.synced(), from, syncedOffset),
                raised(leader.starts(), from, startOffset),
                // An earlier leader may have trimmed more of the log than this one knew of.
                Math.max(leader.wantedStart(), startOffset),
                leader.changeCanEnd());
        updateLeaderProgress();
    }

    /**
     * Forgets how far a follower's copy is durable: the follower may have stopped since, and counts again once it reports
     * anew.
     */
    private void resetFollowerProgress(ReplicaId follower) {
        if (role instanceof Leading leader && leader.synced().containsKey(follower)) {
            Map<ReplicaId, Long> synced = new HashMap<>(leader.synced());
            synced.remove(follower);
            role = new Leading(
                    leader.ready(), Map.copyOf(synced), leader.starts(), leader.wantedStart(), leader.changeCanEnd());
        }
    }

    private static Map<ReplicaId, Long> raised(Map<ReplicaId, Long> offsets, ReplicaId of, long offset) {
        if (offsets.getOrDefault(of, -1L) >= offset) {
            return offsets;
        }
        Map<ReplicaId, Long> raised = new HashMap<>(offsets);
        raised.put(of, offset);
        return Map.copyOf(raised);
    }

    private void trim(long wantedStart) {
        long startOffset = Math.min(wantedStart, trimLimit.offset());
        if (startOffset > log.trimOffset()) {
            log = new Log(log.startOffset(), startOffset, log.endOffset(), log.syncedOffset(), log.truncations());
            effects.add(new Effect.Trim(startOffset));
        }
    }

    /**
     * Advances the high watermark to where enough members hold the log durably, this leader included. Also finds out how far
     * the log can be trimmed, whether the leader is ready, and whether a change of members can end.
     */
    private void updateLeaderProgress() {
        if (!(role instanceof Leading leader)) {
            return;
        }
        ToLongFunction<ReplicaId> durableOffset = member ->
                member.equals(self) ? log.syncedOffset() : leader.synced().getOrDefault(member, -1L);
        // Copies of earlier epochs' records commit nothing before a majority has this epoch's history (thesis 3.6.2).
        long epochStartOffset = stored.history().lastStart();
        long quorumStartOffset = members()
                .quorumOffset(
                        1,
                        member -> member.equals(self)
                                ? Math.min(leader.wantedStart(), trimLimit.offset())
                                : leader.starts().getOrDefault(member, -1L));
        trim(quorumStartOffset);
        // Clients must not see records again that an earlier leader had trimmed, neither from this leader nor from the
        // next. A tiered log has its start in the metadata instead, and any replica may refuse to trim it.
        boolean isTiered = trimLimit.isSet();
        boolean ready = leader.ready()
                || (isTiered || Math.min(quorumStartOffset, log.startOffset()) >= leader.wantedStart())
                        && members().isMajority(member -> durableOffset.applyAsLong(member) >= epochStartOffset);
        if (ready) {
            commit(members().quorumOffset(minInsyncReplicas, durableOffset));
        }
        if (ready && !leader.ready()) {
            effects.add(new Effect.Ready(stored.currentEpoch()));
        }
        long needed = Math.max(highWatermark, epochStartOffset);
        boolean changeCanEnd = !members().next().isEmpty()
                && (isTiered || quorumStartOffset >= log.startOffset())
                && members().isMajority(member -> durableOffset.applyAsLong(member) >= needed);
        if (changeCanEnd && !leader.changeCanEnd()) {
            effects.add(new Effect.ChangeCanEnd(generation()));
        }
        role = new Leading(
                ready, leader.synced(), leader.starts(), leader.wantedStart(), changeCanEnd || leader.changeCanEnd());
    }

    private void commit(long offset) {
        if (offset > highWatermark) {
            highWatermark = offset;
            effects.add(new Effect.Commit(offset));
        }
    }

    // Followers.

    private void handleBeginEpoch(ReplicaId from, Message.BeginEpoch begin) {
        if (begin.epoch() < stored.currentEpoch() || leads(begin.epoch())) {
            send(from, new Message.StaleEpoch(stored.currentEpoch(), generation()));
            return;
        }
        stepDown();
        if (begin.epoch() > stored.currentEpoch()) {
            store(stored.withEpoch(begin.epoch()));
        }
        long divergingOffset = stored.history().divergingOffset(begin.history(), log.endOffset());
        if (divergingOffset < Math.max(begin.startOffset(), log.startOffset())) {
            if (!begin.forNewLog()) {
                role = new Following(Optional.of(from), Optional.empty(), false);
                send(from, findLeader(true));
                return;
            }
            resetTo(begin.startOffset());
        } else if (divergingOffset < log.endOffset()) {
            truncateTo(divergingOffset);
        }
        // After the truncation, and only up to the log's end: a history vouches for records.
        storeHistory(begin.history());
        role = new Following(Optional.of(from), Optional.of(begin.history()), false);
        send(
                from,
                new Message.Follow(
                        begin.epoch(), generation(), log.startOffset(), log.endOffset(), log.syncedOffset()));
    }

    private Message.FindLeader findLeader(boolean forNewLog) {
        return new Message.FindLeader(stored.currentEpoch(), generation(), forNewLog);
    }

    private void storeHistory(LeaderHistory leader) {
        LeaderHistory reached = leader.upTo(log.endOffset()).precededBy(stored.history(), log.startOffset());
        if (!reached.equals(stored.history())) {
            store(stored.withHistory(reached));
        }
    }

    private void truncateTo(long endOffset) {
        effects.add(new Effect.Truncate(endOffset));
        log = new Log(
                log.startOffset(),
                log.trimOffset(),
                endOffset,
                Math.min(log.syncedOffset(), endOffset),
                log.truncations() + 1);
        highWatermark = Math.min(highWatermark, endOffset);
    }

    /**
     * Empties the log and begins it anew at the leader's log start offset, as the two logs have no common part to continue
     * from. The history is replaced first, so that it does not vouch for the old records while they are being removed.
     */
    private void resetTo(long startOffset) {
        store(stored.withHistory(LeaderHistory.NOTHING));
        effects.add(new Effect.Reset(startOffset));
        effects.add(new Effect.Commit(startOffset));
        log = new Log(startOffset, startOffset, startOffset, startOffset, log.truncations() + 1);
        highWatermark = startOffset;
    }

    private void handleRecords(ReplicaId from, Message.Records records) {
        if (records.epoch() < stored.currentEpoch()) {
            send(from, new Message.StaleEpoch(stored.currentEpoch(), generation()));
            return;
        }
        if (!(role instanceof Following follower)
                || follower.history().isEmpty()
                || records.epoch() != stored.currentEpoch()) {
            // The leader's history has to come first, with BeginEpoch.
            return;
        }
        if (records.from() > log.endOffset()) {
            if (records.to() > records.from()) {
                // Records in between are missing: the leader has to begin again.
                role = new Following(follower.leader(), Optional.empty(), follower.lost());
                send(from, findLeader(false));
            }
            return;
        }
        LeaderHistory leader = follower.history().get();
        for (Start start : leader.between(log.endOffset(), records.to())) {
            if (start.offset() > log.endOffset()) {
                appendUpTo(start.offset());
                storeHistory(leader);
            }
        }
        if (records.to() > log.endOffset()) {
            appendUpTo(records.to());
        }
        // Trimmed records were committed.
        commit(Math.min(Math.max(records.highWatermark(), records.startOffset()), log.endOffset()));
        trimAsFollower(records.startOffset());
    }

    /** Trims as far as the limit allows, and remembers the rest for when the limit rises. */
    private void trimAsFollower(long wantedStart) {
        long committed = Math.min(wantedStart, highWatermark);
        trim(committed);
        trimLimit = new TrimLimit(trimLimit.offset(), committed > log.trimOffset() ? committed : 0);
    }

    private void appendUpTo(long to) {
        effects.add(new Effect.Append(log.endOffset(), to));
        log = log.grownTo(to);
    }

    // Leaders and followers.

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void flushed(Event.Flushed flushed) {
        long start = Math.max(flushed.startOffset(), log.startOffset());
        long synced = Math.max(flushed.endOffset(), log.syncedOffset());
        if (flushed.truncations() != log.truncations() || start == log.startOffset() && synced == log.syncedOffset()) {
            return;
        }
        if (start > log.startOffset()) {
            LeaderHistory shorter = stored.history().from(start);
            if (shorter != stored.history()) {
                store(stored.withHistory(shorter));
            }
        }
        log = new Log(start, Math.max(start, log.trimOffset()), log.endOffset(), synced, log.truncations());
        // Trimmed records were committed.
        commit(start);
        if (role instanceof Following follower
                && follower.history().isPresent()
                && follower.leader().isPresent()) {
            send(follower.leader().get(), new Message.Synced(stored.currentEpoch(), generation(), start, synced));
        }
        updateLeaderProgress();
    }

    private void membersChanged(Members changed) {
        if (changed.generation() <= generation()) {
            return;
        }
        store(stored.withMembers(changed));
        switch (role) {
            case Leading leader -> {
                if (changed.isVoter(self)) {
                    // What followers have reported counts within one generation of members only.
                    role = Leading.begun(leader.wantedStart());
                    sendToOthers(beginEpoch(false));
                    updateLeaderProgress();
                } else {
                    stepDown();
                }
            }
            case Candidate candidate -> role = Following.NOBODY;
            case Following follower -> {
                role = new Following(follower.leader(), Optional.empty(), follower.lost());
                sendToOthers(findLeader(false));
            }
        }
    }

    private Members members() {
        return stored.members();
    }

    private long generation() {
        return stored.members().generation();
    }

    private void store(StoredState changed) {
        stored = changed;
        effects.add(new Effect.Store(changed));
    }

    private void send(ReplicaId to, Message message) {
        effects.add(new Effect.Send(to, message));
    }
}
