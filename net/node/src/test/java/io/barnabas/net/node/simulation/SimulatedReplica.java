package io.barnabas.net.node.simulation;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.replication.rules.ElectionRule;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.LeaderView;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaInvariants;
import io.barnabas.log.replication.rules.ReplicaRules;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.StallRule;
import io.barnabas.log.replication.rules.StoredState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Carries out the effects of the real {@link ReplicaRules} on a simulated disk and link, as {@code ReplicaDriver} does. */
final class SimulatedReplica implements ElectionRule.Surroundings, LeaderView.Space {

    private static final int RECORDS_PER_FRAME = 4;

    private final SimulatedNode node;
    private final Machine machine;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final ElectionRule elections;
    private final List<Integer> log;
    private final Deque<Runnable> steps = new ArrayDeque<>();

    private ReplicaState state;
    private List<Integer> preference = List.of();
    private boolean isAwaitingDisk;
    private boolean isSuspended;
    private boolean isStopped;
    private int written;
    private int truncations;
    private boolean isFlushing;
    private long committedNs;

    /** The leadership, or null. */
    private Term term;

    private static final class Term {
        final LeaderView view;
        final Map<Integer, Feed> feeds = new TreeMap<>();
        boolean isServing;
        boolean hasUnsentWatermark;
        long changeCanEnd = -1;
        ReplicaId successor;

        Term(int endOffset) {
            view = new LeaderView(endOffset);
        }
    }

    /** The stream of records to a follower, which has one frame under way. */
    private static final class Feed {
        final ReplicaId to;
        int next;
        boolean isBusy;

        Feed(ReplicaId to, int next) {
            this.to = to;
            this.next = next;
        }
    }

    private SimulatedReplica(SimulatedNode node, ReplicaState state, List<Integer> records) {
        this.node = node;
        this.machine = node.machine;
        this.cluster = node.cluster;
        this.time = cluster.time;
        this.state = state;
        this.log = new ArrayList<>(records);
        this.written = records.size();
        this.committedNs = time.nowNs();
        this.elections = new ElectionRule(machine.id, this, node.electionClock, cluster.random::nextLong, time.nowNs());
    }

    static SimulatedReplica open(SimulatedNode node) {
        Disk disk = node.machine.disk;
        ReplicaState state =
                ReplicaRules.restore(disk.replica, disk.stored, 0, disk.records.size(), disk.highWatermark, 1);
        SimulatedReplica replica = new SimulatedReplica(node, state, disk.records);
        replica.isStopped = disk.needsRepair;
        return replica;
    }

    static SimulatedReplica create(SimulatedNode node, PartitionSpec spec, ReplicaId self) {
        Optional<ReplicaId> first = spec.firstLeader().isPresent()
                ? spec.replicaOn(spec.firstLeader().getAsInt())
                : Optional.empty();
        ReplicaRules.Step created =
                ReplicaRules.create(self, spec.members(), first, spec.config().minInsyncReplicas());
        SimulatedReplica replica = new SimulatedReplica(node, created.state(), List.of());
        replica.enqueue(created.effects(), List.of());
        replica.handle(new Event.DiscoverLeader());
        return replica;
    }

    void configure(PartitionSpec spec) {
        preference = spec.peers().stream().map(PartitionSpec.Peer::nodeId).toList();
        handle(new Event.EpochKnown(spec.epoch()));
        handle(new Event.MembersChanged(spec.members(), spec.truncations()));
        handle(new Event.MinInsyncReplicasChanged(spec.config().minInsyncReplicas()));
    }

    // Events and effects.

    void handle(Event event) {
        handle(event, List.of());
    }

    private void handle(Event event, List<Integer> payload) {
        if (!isStopped) {
            ReplicaRules.Step step = ReplicaRules.step(state, event);
            ReplicaInvariants.check(state, event, step.state());
            state = step.state();
            enqueue(step.effects(), payload);
        }
    }

    private void enqueue(List<Effect> effects, List<Integer> payload) {
        for (Effect effect : effects) {
            steps.add(() -> apply(effect, payload));
        }
        runSteps();
    }

    private void runSteps() {
        while (!isAwaitingDisk && !isStopped && !steps.isEmpty()) {
            steps.remove().run();
        }
        if (state.isSettled()) {
            elections.reset();
        }
    }

    private void apply(Effect effect, List<Integer> payload) {
        switch (effect) {
            case Effect.Store(StoredState stored) ->
                awaitDisk(() -> {
                    machine.disk.replica = state.self();
                    machine.disk.stored = stored;
                });
            case Effect.Truncate(long endOffset) -> truncate((int) endOffset);
            case Effect.Reset _, Effect.Trim _ -> throw new AssertionError("no log is trimmed: " + effect);
            case Effect.Append(long from, long to) -> {
                // A payload begins with its first offset.
                int skipped = payload.getFirst() - 1;
                log.addAll(payload.subList((int) from - skipped, (int) to - skipped));
                flush();
            }
            case Effect.Send(ReplicaId to, Message message) -> send(to, message);
            case Effect.Stream(ReplicaId to, long from) -> {
                Feed feed = new Feed(to, (int) from);
                term.feeds.put(to.node(), feed);
                term.hasUnsentWatermark = true;
                replicate(feed);
            }
            case Effect.Commit(long highWatermark) -> committed((int) highWatermark);
            case Effect.Elected elected -> {
                term = new Term(log.size());
                elections.elected(time.nowNs());
                // While this effect has waited for the disk, the state may have moved on to a later epoch.
                cluster.guarantees.elected(machine, elected.epoch(), log);
            }
            case Effect.Ready _ -> term.isServing = true;
            case Effect.LeadershipLost _ -> term = null;
            case Effect.ChangeCanEnd(long generation) -> term.changeCanEnd = generation;
        }
    }

    private void committed(int highWatermark) {
        if (term != null) {
            term.hasUnsentWatermark = true;
            committedNs = time.nowNs();
            cluster.guarantees.committed(machine, epoch(), log, highWatermark);
        }
    }

    private void awaitDisk(Runnable change) {
        isAwaitingDisk = true;
        node.write(() -> {
            change.run();
            isAwaitingDisk = false;
            runSteps();
        });
    }

    private void truncate(int endOffset) {
        cluster.guarantees.truncates(machine, log, endOffset);
        log.subList(endOffset, log.size()).clear();
        written = Math.min(written, endOffset);
        truncations++;
        awaitDisk(() -> {
            List<Integer> durable = machine.disk.records;
            durable.subList(Math.min(endOffset, durable.size()), durable.size()).clear();
            machine.disk.highWatermark = Math.min(machine.disk.highWatermark, endOffset);
            flush();
        });
    }

    /** All records that arrive during one write share the next. */
    private void flush() {
        if (isFlushing || isStopped || written == log.size()) {
            return;
        }
        isFlushing = true;
        List<Integer> batch = List.copyOf(log.subList(written, log.size()));
        written = log.size();
        Event.Flushed flushed = new Event.Flushed(0, written, truncations);
        long highWatermark = state.highWatermark();
        node.write(() -> {
            machine.disk.records.addAll(batch);
            machine.disk.highWatermark = highWatermark;
            isFlushing = false;
            node.writes++;
            elections.diskMoves();
            handle(flushed);
            flush();
        });
    }

    // Messages.

    private void send(ReplicaId to, Message message) {
        if (term != null && message instanceof Message.BeginEpoch) {
            term.feeds.remove(to.node());
        }
        Feed feed = term == null ? null : term.feeds.get(to.node());
        // A high watermark travels behind the records, and the next frame has it too.
        if (!(message instanceof Message.Records) || feed == null || !feed.isBusy) {
            deliver(to, message, List.of(), machine.latencyMs(cluster.machine(to.node())));
        }
    }

    private void deliver(ReplicaId to, Message message, List<Integer> payload, long delayMs) {
        Machine target = cluster.machine(to.node());
        SimulatedNode receiver = target.node;
        if (target.isReachable() && machine.isReachable()) {
            time.after(delayMs, () -> {
                // The frames of a machine that has failed are still in its buffers.
                boolean arrives = receiver.isRunning()
                        && target.isReachable()
                        && !machine.isCutOff
                        && (payload.isEmpty() || node.isRunning());
                if (arrives
                        && receiver.replica != null
                        && receiver.replica.state.self().equals(to)) {
                    receiver.replica.receive(state.self(), message, payload);
                }
            });
        }
    }

    private void receive(ReplicaId from, Message message, List<Integer> payload) {
        if (isSuspended || isStopped || elections.ignores(message)) {
            return;
        }
        if (ReplicaInvariants.dropsCommitted(state, message)) {
            fail();
            return;
        }
        handle(new Event.Received(from, message), payload);
        elections.messageReceived(from, message);
        if (message instanceof Message.Synced || message instanceof Message.Follow) {
            tryTransfer();
        }
    }

    private void replicate(Feed feed) {
        if (feed.isBusy || feed.next >= log.size() || !(state.role() instanceof Leading)) {
            return;
        }
        int end = Math.min(log.size(), feed.next + RECORDS_PER_FRAME);
        List<Integer> payload = new ArrayList<>(List.of(feed.next));
        payload.addAll(log.subList(feed.next, end));
        long delayMs = machine.transmit(end - feed.next, cluster.machine(feed.to.node()));
        long generation = state.stored().members().generation();
        deliver(
                feed.to,
                new Message.Records(epoch(), generation, feed.next, end, 0, state.highWatermark()),
                payload,
                delayMs);
        feed.next = end;
        feed.isBusy = true;
        node.after(delayMs, () -> {
            feed.isBusy = false;
            if (term != null && feed.equals(term.feeds.get(feed.to.node()))) {
                replicate(feed);
            }
        });
    }

    /** A node closes its connections to a silent one, so that both sides learn that messages may be lost. */
    void connected(int other) {
        for (ReplicaId member : state.stored().members().all()) {
            if (member.node() == other) {
                handle(new Event.Disconnected(member));
                handle(new Event.Connected(member));
            }
        }
    }

    void nodeLost(int other) {
        if (state.leader().filter(leader -> leader.node() == other).isPresent()) {
            handle(new Event.LeaderLost());
        }
    }

    // Time.

    void tick() {
        if (isStopped) {
            return;
        }
        watchDisk();
        if (!isSuspended) {
            switch (elections.tick(time.nowNs(), SimulatedNode.PEER_TIMEOUT_MS * 1_000_000)) {
                case WAIT -> {}
                case GIVE_UP_LEADER -> handle(new Event.LeaderLost());
                case DISCOVER_LEADER -> handle(new Event.DiscoverLeader());
                case START_ELECTION ->
                    handle(
                            cluster.mistake == Mistake.RUNNING_VOTERS_ARE_NOT_AWAITED
                                    ? new Event.StartElection()
                                    : elections.startElection());
                case STEP_DOWN_WITHOUT_MAJORITY -> handle(new Event.StepDown());
                case RESIGN_FOR_DISK, RESIGN_FOR_STALL -> resignAtOnce();
            }
        }
        if (term != null && term.hasUnsentWatermark) {
            term.hasUnsentWatermark = false;
            handle(new Event.SendWatermark());
        }
    }

    private void watchDisk() {
        boolean wasSuspended = isSuspended;
        isSuspended = StallRule.isSuspended(state, wasSuspended, node.disk.delays(), node::hasResponsiveDisks);
        if (isSuspended && !wasSuspended) {
            state.leader().ifPresent(leader -> handle(new Event.Disconnected(leader)));
            handle(new Event.LeaderLost());
            resignAtOnce();
        } else if (wasSuspended && !isSuspended) {
            handle(new Event.DiscoverLeader());
        }
    }

    private void resignAtOnce() {
        Members members = state.stored().members();
        members.all().stream()
                .filter(member -> !member.equals(state.self()))
                .forEach(member -> send(member, new Message.SteppedDown(epoch(), members.generation())));
        handle(new Event.StepDown());
    }

    void stop() {
        if (!isStopped) {
            resignAtOnce();
            isStopped = true;
            term = null;
        }
    }

    /** Stops the replica until an operator repairs it. */
    void fail() {
        stop();
        machine.disk.needsRepair = machine.disk.replica != null;
    }

    // The leader.

    /** Appends a producer's record, unless this replica takes none now. */
    boolean append(int record) {
        if (!isServing() || isTransferring() || isAwaitingDisk) {
            return false;
        }
        log.add(record);
        handle(new Event.Appended(log.size()));
        term.feeds.values().forEach(this::replicate);
        flush();
        return true;
    }

    void transferTo(int to, long timeoutMs) {
        if (isServing() && !isTransferring()) {
            Term leading = term;
            leading.successor = state.stored().members().current().stream()
                    .filter(member -> member.node() == to)
                    .findFirst()
                    .orElse(null);
            node.after(timeoutMs, () -> leading.successor = null);
            tryTransfer();
        }
    }

    boolean isTransferring() {
        return term != null && term.successor != null;
    }

    private void tryTransfer() {
        if (isTransferring()) {
            handle(new Event.TransferLeadership(term.successor));
        }
    }

    Optional<LedPartition> led() {
        return isServing() && state.role() instanceof Leading leading
                ? Optional.of(
                        term.view.of(state, leading.synced(), term.changeCanEnd, this::isAlive, this, time.nowNs()))
                : Optional.empty();
    }

    int epoch() {
        return state.stored().currentEpoch();
    }

    boolean isSuspended() {
        return isSuspended;
    }

    @Override
    public ReplicaState state() {
        return state;
    }

    @Override
    public boolean isServing() {
        return term != null && term.isServing && state.role() instanceof Leading;
    }

    @Override
    public boolean isElectable() {
        return !preference.isEmpty();
    }

    @Override
    public List<Integer> preference() {
        return preference;
    }

    @Override
    public boolean isAlive(int other) {
        return node.isAlive(other);
    }

    @Override
    public boolean canStore(int other) {
        return node.hasResponsiveDisks(other);
    }

    @Override
    public Set<Integer> severed() {
        return Set.of();
    }

    @Override
    public boolean isFenced() {
        return node.network().isFenced();
    }

    @Override
    public boolean isHeard() {
        return node.isHeard();
    }

    @Override
    public long queueTurns() {
        return 0;
    }

    @Override
    public long committedNs() {
        return committedNs;
    }

    @Override
    public boolean isFull(int other) {
        return cluster.mistake == Mistake.LAG_BLAMES_THE_FOLLOWER && other != machine.id;
    }

    @Override
    public boolean countsAsBehind(int other, boolean isVoter) {
        return false;
    }
}
