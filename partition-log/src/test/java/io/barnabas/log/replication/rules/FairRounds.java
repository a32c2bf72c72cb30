package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.Links.Link;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.World.Sent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Continues a {@link World} fairly. In each round every message arrives that the {@link Links} let pass, every disk syncs and
 * every timer ticks, and a client writes to each leader that serves.
 */
final class FairRounds {

    private static final int ROUNDS_PER_BATCH = 10;
    private static final long NO_STREAM = -1;

    private final ReplicaState[] replicas;
    private final TimerModel[] timers;
    /** By leader and follower: the offset of the next record to send. */
    private final long[][] streams;
    /** By sender and receiver: the last round in which a heartbeat passed. */
    private final int[][] beats;

    private final SplittableRandom random;
    private List<Sent> inFlight = new ArrayList<>();
    private Links links;
    private int now;
    private int electedIn;
    private int committedIn;

    /** Begins with new connections, since messages of the world may have been lost, and with the metadata known to all. */
    FairRounds(World world, int minInsyncReplicas, SplittableRandom random, Sabotage sabotage) {
        int count = world.replicas.length;
        this.random = random;
        replicas = world.replicas.clone();
        timers = new TimerModel[count];
        streams = new long[count][count];
        beats = new int[count][count];
        links = Links.allCut(count);
        for (int i = 0; i < count; i++) {
            int self = i;
            timers[i] = new TimerModel(
                    other -> now - beats[other.node()][self] < TimerModel.TIMEOUT,
                    other -> links.isSevered(self, other.node()),
                    random,
                    sabotage);
            Arrays.fill(streams[i], NO_STREAM);
            happen(i, new Event.MembersChanged(world.members, List.of()));
            happen(i, new Event.MinInsyncReplicasChanged(minInsyncReplicas));
        }
    }

    /** Changes the network. A link that lost messages gets a new connection. */
    void use(Links next) {
        Links before = links;
        links = next;
        for (int from = 0; from < replicas.length; from++) {
            for (int to = 0; to < replicas.length; to++) {
                Link old = before.between(from, to);
                if (old != Link.UP && old != next.between(from, to) && next.between(from, to) != Link.CUT) {
                    happen(to, new Event.Disconnected(World.id(from)));
                    happen(from, new Event.Connected(World.id(to)));
                }
            }
        }
    }

    void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            round();
        }
    }

    private void round() {
        now++;
        List<Sent> arriving = inFlight;
        inFlight = new ArrayList<>();
        for (Sent one : arriving) {
            Link link = links.between(one.from(), one.to());
            boolean hasBatches = one.message() instanceof Message.Records records && records.to() > records.from();
            if (link == Link.UP || (link == Link.DROPS_BATCHES && !hasBatches)) {
                happen(one.to(), new Event.Received(World.id(one.from()), one.message()));
            }
        }
        int first = random.nextInt(replicas.length);
        for (int turn = 0; turn < replicas.length; turn++) {
            int i = (first + turn) % replicas.length;
            hearBeats(i);
            ReplicaState.Log log = replicas[i].log();
            if (log.syncedOffset() < log.endOffset() || log.startOffset() < log.trimOffset()) {
                happen(i, new Event.Flushed(log.trimOffset(), log.endOffset(), log.truncations()));
            }
            timers[i].tick(replicas[i], now).ifPresent(event -> happen(i, event));
            if (replicas[i].role() instanceof Leading leader) {
                lead(i, leader);
            }
        }
    }

    private void hearBeats(int i) {
        for (int from = 0; from < replicas.length; from++) {
            if (links.between(from, i) != Link.CUT) {
                beats[from][i] = now;
            } else if (now - beats[from][i] == TimerModel.TIMEOUT
                    && replicas[i].leader().filter(World.id(from)::equals).isPresent()) {
                happen(i, new Event.LeaderLost());
            }
        }
    }

    private void lead(int i, Leading leader) {
        if (leader.ready() && now % ROUNDS_PER_BATCH == 0) {
            happen(i, new Event.Appended(replicas[i].log().endOffset() + 1));
        }
        ReplicaState state = replicas[i];
        long end = state.log().endOffset();
        for (int to = 0; to < replicas.length; to++) {
            long from = streams[i][to];
            if (from == NO_STREAM) {
                continue;
            }
            if (from < state.log().startOffset()) {
                streams[i][to] = NO_STREAM;
                happen(i, new Event.Connected(World.id(to)));
            } else if (from < end || now % ROUNDS_PER_BATCH == 0) {
                streams[i][to] = end;
                inFlight.add(new Sent(
                        i,
                        to,
                        new Message.Records(
                                state.stored().currentEpoch(),
                                World.generation(state),
                                from,
                                end,
                                leader.wantedStart(),
                                state.highWatermark())));
            }
        }
    }

    private void happen(int i, Event event) {
        ReplicaRules.Step step = ReplicaRules.step(replicas[i], event);
        ReplicaState state = step.state();
        replicas[i] = state;
        timers[i].happened(event, state, now);
        for (Effect effect : step.effects()) {
            switch (effect) {
                case Effect.Send(ReplicaId to, Message message) -> inFlight.add(new Sent(i, to.node(), message));
                case Effect.Stream(ReplicaId to, long from) -> streams[i][to.node()] = from;
                case Effect.Elected _ -> {
                    Arrays.fill(streams[i], NO_STREAM);
                    electedIn = now;
                }
                case Effect.Commit(long offset)
                when state.role() instanceof Leading
                        && offset > state.stored().history().lastStart() -> committedIn = now;
                default -> {}
            }
        }
    }

    /** Whether, within {@code bound} rounds, a time of {@code stableRounds} begins with steady commits and no election. */
    boolean becomesStable(int bound, int stableRounds) {
        int start = now;
        int since = now;
        while (now - since < stableRounds) {
            round();
            if (electedIn == now || now - committedIn > ROUNDS_PER_BATCH) {
                since = now;
            }
            if (since - start > bound) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return links + Arrays.stream(replicas).map(replica -> "\n" + replica).collect(Collectors.joining());
    }
}
