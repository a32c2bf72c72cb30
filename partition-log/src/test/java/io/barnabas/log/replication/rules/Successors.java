package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.World.Sent;
import io.barnabas.log.replication.rules.World.Stream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Lists all states that can follow a {@link World} in one step: an event at a replica, a crash, or a command of the metadata. */
final class Successors {

    private static final int CRASH = 1;
    private static final int ELECTION = 8;
    private static final int WORK = 30;

    /** The durable steps of a truncation: its beginning, the removal of records, its end. */
    private static final int TRUNCATION_STEPS = 3;

    private final World world;
    private final List<Successor> next = new ArrayList<>();

    /**
     * A moment that may follow.
     *
     * @param replica to which it happens
     * @param often how much more often than a crash it happens
     * @param what describes what happens; only called for the way to a broken promise, as text is most of the work
     */
    record Successor(int replica, int often, Supplier<String> what, World world) {}

    private Successors(World world) {
        this.world = world;
    }

    /** Returns the successors of a world, which stays unchanged. The promises are checked while each one is made. */
    static List<Successor> of(World world) {
        Successors successors = new Successors(world);
        successors.addAll();
        return successors.next;
    }

    private void addAll() {
        for (int i = 0; i < world.replicas.length; i++) {
            addStepsOf(i);
        }
        if (world.members.generation() + world.reversal.generationsNeeded() < world.bounds.generations()) {
            changeMembers();
        }
        reverse();
        for (Sent one : world.sent) {
            if (world.matters(one)) {
                happen(
                        one.to(),
                        world.replicas[one.to()],
                        new Event.Received(World.id(one.from()), one.message()),
                        WORK,
                        () -> one.to() + " hears from " + one.from() + ": " + one.message());
            }
        }
    }

    private void addStepsOf(int i) {
        ReplicaState replica = world.replicas[i];
        if (replica.stored().members().generation() < world.members.generation()) {
            happen(
                    i,
                    replica,
                    new Event.MembersChanged(world.members, world.reversal.told()),
                    ELECTION,
                    () -> i + " learns of " + world.members);
        }
        if (world.reversal.isDue(replica)) {
            truncate(i);
        }
        if (!(replica.role() instanceof Leading) && replica.stored().currentEpoch() + 1 < world.bounds.epochs()) {
            ReplicaState ready = Sabotage.with(replica, Following.NOBODY);
            Event stand = new Event.Received(
                    World.id(i), new Message.TimeoutNow(replica.stored().currentEpoch(), World.generation(replica)));
            happen(i, ready, stand, ELECTION, () -> i + " stands for the next epoch");
        }
        if (replica.role() instanceof Leading
                && world.appended < world.bounds.records()
                && world.reversal.takesClients(replica)) {
            appendAsLeader(i);
        }
        if (replica.role() instanceof Leading leader && leader.ready() && world.trimmed < world.bounds.trims()) {
            for (long start = leader.wantedStart() + 1; start <= replica.highWatermark(); start++) {
                trimAsLeader(i, (int) start);
            }
        }
        int start = (int) replica.log().startOffset();
        if (replica.log().syncedOffset() < world.logs[i].length || world.trims[i] > start) {
            Event flushed = new Event.Flushed(
                    world.trims[i], world.logs[i].length, replica.log().truncations());
            happen(i, replica, flushed, WORK, () -> i + " syncs its log");
        }
        if (replica.role() instanceof Following follower && follower.history().isPresent()) {
            hearLeader(i);
        }
        for (int kept = (int) replica.log().syncedOffset(); kept <= world.logs[i].length; kept++) {
            crash(i, kept, start);
            if (world.trims[i] > start) {
                crash(i, kept, world.trims[i]);
            }
        }
    }

    private void crash(int i, int kept, int start) {
        World crashed = new World(world);
        crashed.restart(i, kept, start);
        String from = start == 0 ? "" : " from offset " + start + " on";
        next.add(new Successor(i, CRASH, () -> i + " crashes and has " + kept + " records left" + from, crashed));
    }

    /** What the metadata may do: it knows nothing of the replicas but what leaders ask it for. */
    private void changeMembers() {
        int current = bits(world.members.current());
        if (world.members.next().isEmpty()) {
            for (int wanted = 1; wanted < 1 << world.replicas.length; wanted++) {
                if (wanted != current) {
                    store(current, wanted, "a change begins");
                }
            }
            if (Integer.bitCount(current) == 2) {
                // Every record that anybody could read is on both.
                store(Integer.lowestOneBit(current), 0, "one of two goes on alone");
                store(Integer.highestOneBit(current), 0, "one of two goes on alone");
            }
        } else {
            store(current, 0, "a change is taken back");
            if (world.changeCanEnd || world.sabotage == Sabotage.ENDS_CHANGES_UNASKED) {
                store(bits(world.members.next()), 0, "a change ends");
            }
        }
    }

    /** What the metadata may do for the reversal of a link. */
    private void reverse() {
        if (world.reversal.maySeal()) {
            World after = new World(world);
            after.reversal.seal(after);
            next.add(new Successor(0, ELECTION, () -> "the metadata closes the topic", after));
        }
        for (int offset = 0; world.reversal.mayTruncate() && offset < world.committed(); offset++) {
            World after = new World(world);
            after.reversal.truncate(after, offset);
            String what = "the metadata truncates the log to offset " + offset;
            next.add(new Successor(0, ELECTION / 2, () -> what, after));
        }
    }

    private void truncate(int i) {
        for (int steps = TRUNCATION_STEPS; steps > 0; steps--) {
            World after = new World(world);
            after.reversal.carryOut(after, i, steps);
            boolean crashes = steps < TRUNCATION_STEPS;
            String what = i + " truncates its log" + (crashes ? ", and crashes after step " + steps : "");
            next.add(new Successor(i, crashes ? CRASH : WORK, () -> what, after));
        }
    }

    private void store(int current, int wanted, String what) {
        World after = new World(world);
        after.members = world.members(world.members.generation() + 1, current, wanted);
        after.changeCanEnd = false;
        next.add(new Successor(0, CRASH, () -> what + ": " + after.members, after));
    }

    private void appendAsLeader(int leader) {
        World after = new World(world);
        after.appended++;
        after.reversal.written(world.replicas[leader]);
        after.logs[leader] = World.plus(world.logs[leader], after.appended);
        after.perform(
                leader,
                ReplicaRules.step(world.replicas[leader], new Event.Appended(after.logs[leader].length)),
                Integer.MAX_VALUE);
        next.add(new Successor(leader, WORK / 2, () -> "leader " + leader + " takes record " + after.appended, after));
    }

    private void trimAsLeader(int leader, int start) {
        World after = new World(world);
        after.trimmed++;
        after.promises.giveUp(world.reversal.kept(world.replicas[leader], start));
        after.perform(leader, ReplicaRules.step(world.replicas[leader], new Event.Trim(start)), Integer.MAX_VALUE);
        next.add(new Successor(
                leader, WORK / 2, () -> "leader " + leader + " gives up all below offset " + start, after));
    }

    /** What comes from the leader that a replica follows: the next record, or only what else there is to tell. */
    private void hearLeader(int i) {
        int epoch = world.replicas[i].stored().currentEpoch();
        long generation = World.generation(world.replicas[i]);
        Stream stream = world.streams[world.stream(epoch, generation)];
        if (stream == null || world.promises.leader(epoch) == i) {
            return;
        }
        int leader = world.promises.leader(epoch);
        int end = world.logs[i].length;
        if (stream.log().length > end && stream.log()[end] != Promises.GONE) {
            happen(
                    i,
                    world.replicas[i],
                    new Event.Received(World.id(leader), new Message.Records(epoch, generation, end, end + 1, 0, 0)),
                    WORK,
                    () -> i + " takes record " + stream.log()[end] + " of epoch " + epoch);
        }
        if (stream.wantedStart() > world.trims[i]) {
            remind(i, stream, end);
            remind(i, stream, stream.log().length);
        }
        ReplicaState now = world.replicas[leader];
        if (World.leads(now, epoch, generation) && now.log().startOffset() > end) {
            happen(
                    leader,
                    now,
                    new Event.Connected(World.id(i)),
                    WORK,
                    () -> leader + " cannot send what " + i + " lacks");
        }
    }

    /** NoHoles: a log grows by records only. */
    private void remind(int i, Stream stream, int end) {
        int epoch = world.replicas[i].stored().currentEpoch();
        int from = world.sabotage == Sabotage.REMINDS_OF_UNSENT_RECORDS ? Math.min(end, world.logs[i].length) : end;
        Event reminded = new Event.Received(
                World.id(world.promises.leader(epoch)),
                new Message.Records(
                        epoch,
                        World.generation(world.replicas[i]),
                        from,
                        end,
                        stream.wantedStart(),
                        stream.wantedStart()));
        if (ReplicaRules.step(world.replicas[i], reminded).effects().stream()
                .anyMatch(Effect.Append.class::isInstance)) {
            throw new Promises.BrokenPromiseException("NoHoles: " + i + " was sent no record, yet its log grows");
        }
        happen(i, world.replicas[i], reminded, WORK, () -> i + " hears that the log begins at " + stream.wantedStart());
    }

    /** All that may come of an event: it is dealt with, or the replica crashes before it has done everything. */
    private void happen(int replica, ReplicaState state, Event event, int often, Supplier<String> what) {
        ReplicaRules.Step step = ReplicaRules.step(state, event);
        if (world.sabotage == Sabotage.NONE) {
            ReplicaInvariants.check(state, event, step.state());
        }
        World after = new World(world);
        after.perform(replica, step, Integer.MAX_VALUE);
        next.add(new Successor(replica, often, what, after));
        for (int done = 1; done < step.effects().size(); done++) {
            Effect last = step.effects().get(done - 1);
            if (isDurable(last)) {
                World crashed = new World(world);
                crashed.perform(replica, step, done);
                crashed.restart(replica, crashed.logs[replica].length, (int)
                        crashed.replicas[replica].log().startOffset());
                next.add(new Successor(replica, CRASH, () -> what.get() + ", and crashes after " + last, crashed));
            }
        }
    }

    private static boolean isDurable(Effect effect) {
        return effect instanceof Effect.Store || effect instanceof Effect.Truncate || effect instanceof Effect.Reset;
    }

    private static int bits(Set<ReplicaId> ids) {
        return ids.stream().mapToInt(id -> 1 << id.node()).sum();
    }
}
