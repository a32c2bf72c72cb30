package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Candidate;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The replicas of one partition with their disks and all that they have said, at one moment. What was said may arrive at any
 * time, in any order and more than once, or never; a replica may crash at any time, also between two things that it was about
 * to do, and loses what was not synced, or a part of it.
 *
 * <p>This class has the state, and carries out the effects of the rules on it. {@link Successors} applies each possible event to a
 * copy, and {@link WorldFingerprint} recognizes equal states. The promises are named where they are checked.
 */
final class World {

    final Bounds bounds;
    final Sabotage sabotage;
    final ReplicaState[] replicas;
    /** The records of each replica's log, told apart by a number. */
    final int[][] logs;
    /** Where the log of each replica will begin when its disk has done what it was told. */
    final int[] trims;
    /** By epoch and generation: what a leader has sent while it knew those members. It may arrive at any time. */
    final Stream[] streams;

    /** What may still arrive and change something. */
    final List<Sent> sent;

    final Promises promises;
    final Reversal reversal;
    int appended;
    int trimmed;
    private int begunAnew;
    /** What the cluster's metadata says of the partition. */
    Members members;
    /** Whether a leader has asked for the end of the change that is under way. */
    boolean changeCanEnd;

    /**
     * What comes from a leader.
     *
     * @param log all records that it has sent or can send
     * @param wantedStart where followers' logs are to begin; all below is committed
     */
    record Stream(int[] log, int wantedStart) {}

    record Sent(int from, int to, Message message) {}

    World(World before) {
        bounds = before.bounds;
        sabotage = before.sabotage;
        replicas = before.replicas.clone();
        logs = before.logs.clone();
        trims = before.trims.clone();
        streams = before.streams.clone();
        members = before.members;
        changeCanEnd = before.changeCanEnd;
        sent = new ArrayList<>(before.sent);
        promises = new Promises(before.promises);
        reversal = before.reversal.copy();
        appended = before.appended;
        trimmed = before.trimmed;
        begunAnew = before.begunAnew;
    }

    /** A partition that was just created; its first replica leads. */
    World(Bounds bounds, Sabotage sabotage) {
        this(bounds, sabotage, Reversal.none());
    }

    World(Bounds bounds, Sabotage sabotage, Reversal reversal) {
        this.reversal = reversal;
        this.bounds = bounds;
        this.sabotage = sabotage;
        replicas = new ReplicaState[bounds.replicas()];
        logs = new int[bounds.replicas()][0];
        trims = new int[bounds.replicas()];
        streams = new Stream[bounds.epochs() * bounds.generations()];
        sent = new ArrayList<>();
        promises = new Promises(bounds.epochs());
        members = members(1, (1 << bounds.members()) - 1, 0);
        for (int i = 0; i < replicas.length; i++) {
            perform(i, ReplicaRules.create(id(i), members, Optional.of(id(0)), 1), Integer.MAX_VALUE);
        }
    }

    /** Members by the bits of two numbers; who is neither is a learner. */
    Members members(long generation, int current, int next) {
        return new Members(generation, ids(current), ids(next), ids((1 << replicas.length) - 1 & ~current & ~next));
    }

    /** Lets the metadata begin a generation with the same members. */
    void beginGeneration() {
        members = new Members(members.generation() + 1, members.current(), members.next(), members.learners());
        changeCanEnd = false;
    }

    private static Set<ReplicaId> ids(int bits) {
        return IntStream.range(0, Integer.SIZE)
                .filter(i -> (bits >> i & 1) != 0)
                .mapToObj(World::id)
                .collect(Collectors.toSet());
    }

    static ReplicaId id(int replica) {
        return new ReplicaId(replica, 0);
    }

    /** How many records were committed. */
    int committed() {
        return promises.committed();
    }

    /** How many replicas have begun anew where their leader's log began. */
    int begunAnew() {
        return begunAnew;
    }

    static long generation(ReplicaState replica) {
        return replica.stored().members().generation();
    }

    static boolean leads(ReplicaState replica, int epoch, long generation) {
        return replica.role() instanceof Leading
                && replica.stored().currentEpoch() == epoch
                && generation(replica) == generation;
    }

    int stream(int epoch, long generation) {
        return epoch * bounds.generations() + (int) generation - 1;
    }

    static int[] plus(int[] log, int record) {
        int[] longer = Arrays.copyOf(log, log.length + 1);
        longer[log.length] = record;
        return longer;
    }

    /** What the disk of a replica holds, while the first of its effects are done. */
    void perform(int i, ReplicaRules.Step step, int most) {
        StoredState disk = replicas[i] == null ? null : replicas[i].stored();
        int done = 0;
        for (Effect effect : step.effects()) {
            if (done++ == most) {
                // The crash: what is in memory goes, what is on the disk stays.
                replicas[i] = new ReplicaState(id(i), disk, step.state().log(), 0, 1, 0, Following.NOBODY);
                return;
            }
            switch (effect) {
                case Effect.Store(StoredState state) -> disk = state;
                case Effect.Truncate(long end) -> logs[i] = Arrays.copyOf(logs[i], (int) end);
                case Effect.Reset(long start) -> {
                    begunAnew++;
                    logs[i] = new int[(int) start];
                    trims[i] = (int) start;
                }
                case Effect.Trim(long start) -> trims[i] = Math.max(trims[i], (int) start);
                case Effect.Append(long from, long to) -> {
                    for (int at = (int) from; at < to; at++) {
                        int epoch = step.state().stored().currentEpoch();
                        logs[i] = plus(
                                logs[i],
                                streams[stream(epoch, generation(step.state()))].log()[at]);
                    }
                }
                case Effect.Send(ReplicaId to, Message message) -> send(i, to.node(), message);
                case Effect.Elected(int epoch) -> promises.elected(i, epoch, logs[i]);
                case Effect.Commit(long highWatermark) -> {
                    if (step.state().role() instanceof Leading) {
                        int kept = reversal.kept(step.state(), highWatermark);
                        promises.commit(step.state().stored().currentEpoch(), logs[i], kept);
                    }
                }
                case Effect.Stream stream -> {}
                case Effect.Ready ready -> {}
                case Effect.LeadershipLost deposed -> {}
                case Effect.ChangeCanEnd(long generation) -> changeCanEnd |= generation == members.generation();
            }
        }
        replicas[i] = sabotage.spoil(simpler(step.state()));
        int start = (int) replicas[i].log().startOffset();
        logs[i] = Promises.without(logs[i], start);
        reversal.check(this, i);
        if (replicas[i].role() instanceof Leading leader) {
            int epoch = replicas[i].stored().currentEpoch();
            promises.seen(i, epoch, logs[i], reversal.kept(replicas[i], start), leader.ready());
            send(stream(epoch, generation(replicas[i])), logs[i], (int) leader.wantedStart());
            if (sabotage == Sabotage.GIVES_UP_FIRST) {
                trims[i] = (int) leader.wantedStart();
            }
        }
        if (sabotage == Sabotage.CONFIRMS_BEFORE_SYNC
                && replicas[i].role() instanceof Following follower
                && follower.history().isPresent()) {
            int epoch = replicas[i].stored().currentEpoch();
            Message early = new Message.Synced(epoch, generation(replicas[i]), 0, logs[i].length);
            tellLeader(i, follower.leader().orElseThrow().node(), early, 0, logs[i].length);
        }
    }

    /** A leader sends its log. What it has given up since may still arrive. */
    private void send(int stream, int[] log, int wantedStart) {
        int[] all = log.clone();
        if (streams[stream] != null) {
            int[] before = streams[stream].log();
            System.arraycopy(before, 0, all, 0, Math.min(wantedStart, before.length));
        }
        streams[stream] = new Stream(all, wantedStart);
    }

    /** A follower's high watermark decides nothing. A leader's says when a change of members may end. */
    private static ReplicaState simpler(ReplicaState state) {
        return new ReplicaState(
                state.self(),
                state.stored(),
                state.log(),
                state.role() instanceof Leading ? state.highWatermark() : 0,
                state.minInsyncReplicas(),
                state.stored().currentEpoch(),
                state.role());
    }

    /** A log that was given up beyond its end goes on where it was to begin. */
    void restart(int i, int kept, int start) {
        restart(i, replicas[i].stored(), kept, start);
    }

    void restart(int i, StoredState stored, int kept, int start) {
        StoredState disk = stored;
        if (sabotage == Sabotage.FORGETS_PROMISES) {
            disk = disk.withEpoch(disk.history().lastEpoch());
        }
        int records = Math.max(kept, start);
        logs[i] = Promises.without(Arrays.copyOf(logs[i], records), start);
        trims[i] = start;
        if (sabotage == Sabotage.BEGINS_AGAIN && i == 0 && disk.currentEpoch() == 0 && records == 0) {
            perform(i, ReplicaRules.create(id(i), disk.members(), Optional.of(id(0)), 1), Integer.MAX_VALUE);
            return;
        }
        ReplicaState restored = ReplicaRules.restore(id(i), disk, start, records, 0, 1);
        replicas[i] = sabotage == Sabotage.KEEPS_HISTORY_BEFORE_RECORDS
                ? new ReplicaState(id(i), disk, restored.log(), 0, 1, 0, restored.role())
                : restored;
        reversal.check(this, i);
    }

    private void send(int from, int to, Message message) {
        switch (message) {
            // Refusals change nothing but the time until the next attempt.
            case Message.StaleEpoch outdated -> {}
            case Message.VoteResponse vote when !vote.granted() -> {}
            // What a leader learns late it commits late: that can break nothing that would hold if it learned at once.
            case Message.Follow follow -> tellLeader(from, to, follow, follow.startOffset(), follow.syncedOffset());
            case Message.Synced synced -> tellLeader(from, to, synced, synced.startOffset(), synced.syncedOffset());
            case Message.FindLeader ask when !ask.forNewLog() -> {}
            default -> {
                Sent one = new Sent(from, to, message);
                if (!sent.contains(one)) {
                    sent.add(one);
                }
            }
        }
    }

    private void tellLeader(int from, int to, Message message, long start, long synced) {
        ReplicaState leader = replicas[to];
        if (leads(leader, message.epoch(), message.generation())
                && leader.role() instanceof Leading leading
                && (leading.synced().getOrDefault(id(from), -1L) < synced
                        || leading.starts().getOrDefault(id(from), -1L) < start)) {
            perform(to, ReplicaRules.step(leader, new Event.Received(id(from), message)), Integer.MAX_VALUE);
        }
    }

    /** Forgets messages that can never matter again, since a promise never goes down. */
    void forget() {
        if (sabotage != Sabotage.FORGETS_PROMISES) {
            sent.removeIf(one -> one.message().generation() < generation(replicas[one.to()])
                    || switch (one.message()) {
                        case Message.VoteResponse vote -> !matters(one);
                        case Message.VoteRequest ask ->
                            ask.epoch() <= replicas[one.to()].stored().currentEpoch();
                        default ->
                            one.message().epoch() < replicas[one.to()].stored().currentEpoch();
                    });
        }
    }

    /** Whether a message could still change anything; the others are only noise in the search. */
    boolean matters(Sent one) {
        ReplicaState to = replicas[one.to()];
        int currentEpoch = to.stored().currentEpoch();
        if (one.message().generation() != generation(to)) {
            return false;
        }
        return switch (one.message()) {
            case Message.VoteRequest ask -> ask.epoch() > currentEpoch;
            case Message.VoteResponse vote ->
                to.role() instanceof Candidate standing
                        && standing.epoch() == vote.epoch()
                        && !standing.votes().contains(id(one.from()));
            case Message.BeginEpoch lead ->
                lead.epoch() > currentEpoch
                        || lead.epoch() == currentEpoch
                                && !(to.role() instanceof Leading)
                                && !(to.role() instanceof Following follower
                                        && follower.history().isPresent()
                                        && lead.startOffset() <= logs[one.to()].length);
            case Message.Follow follow -> false;
            case Message.Synced synced -> false;
            case Message.Records records -> false;
            case Message.FindLeader ask -> leads(to, ask.epoch(), ask.generation());
            case Message.StaleEpoch outdated -> false;
            case Message.SteppedDown resigned -> false;
            case Message.TimeoutNow takeOver -> false;
            case Message.Removed removed -> false;
        };
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < replicas.length; i++) {
            ReplicaState replica = replicas[i];
            text.append(i)
                    .append(replica.role() instanceof Leading ? "* " : " ")
                    .append("epoch ")
                    .append(replica.stored().currentEpoch())
                    .append(" log ")
                    .append(Arrays.toString(logs[i]))
                    .append(" synced ")
                    .append(replica.log().syncedOffset())
                    .append("; ");
        }
        return text.append("committed ").append(promises).toString();
    }
}
