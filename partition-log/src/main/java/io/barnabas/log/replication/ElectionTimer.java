package io.barnabas.log.replication;

import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.replication.rules.ElectionClock;
import io.barnabas.log.replication.rules.ElectionRule;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.ReplicaState;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows a replica and its node to the {@link ElectionRule}, and carries out its decisions. Called on the replica's {@link Lane}. */
final class ElectionTimer implements ElectionRule.Surroundings {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimer.class);

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final ElectionRule rule;

    ElectionTimer(ReplicaDriver driver, LocalReplica replica, ReplicaEnvironment environment, ElectionClock clock) {
        this.driver = driver;
        this.replica = replica;
        this.environment = environment;
        this.rule = new ElectionRule(
                environment.nodeId(),
                this,
                clock,
                bound -> ThreadLocalRandom.current().nextLong(bound),
                System.nanoTime());
    }

    ElectionRule rule() {
        return rule;
    }

    /** @param electionTimeoutNs how long a follower waits for its leader to announce itself again */
    void tick(long nowNs, long electionTimeoutNs) {
        if (driver.stall().isSuspended()) {
            return;
        }
        switch (rule.tick(nowNs, electionTimeoutNs)) {
            case WAIT -> {}
            case GIVE_UP_LEADER -> {
                state().leader()
                        .ifPresent(leader -> driver.inbox()
                                .loseLeader(new FailoverLog.Loss(
                                        leader.node(), FailoverCause.CONNECTION_LOST, nowNs - electionTimeoutNs)));
                driver.handle(new Event.LeaderLost());
            }
            case DISCOVER_LEADER -> driver.handle(new Event.DiscoverLeader());
            case START_ELECTION -> driver.handle(rule.startElection());
            case STEP_DOWN_WITHOUT_MAJORITY -> driver.handle(new Event.StepDown());
            case RESIGN_FOR_DISK -> resign("its disk does not respond");
            case RESIGN_FOR_STALL -> resign("its records do not reach enough replicas");
        }
    }

    private void resign(String reason) {
        LOG.warn("{}: resigning as leader because {}", replica, reason);
        driver.resignAtOnce();
    }

    @Override
    public ReplicaState state() {
        return driver.state();
    }

    @Override
    public boolean isServing() {
        return driver.leader().leads();
    }

    @Override
    public boolean isElectable() {
        return replica.isElectable();
    }

    @Override
    public List<Integer> preference() {
        return replica.preference();
    }

    @Override
    public boolean isAlive(int node) {
        return environment.isAlive().test(node);
    }

    @Override
    public boolean canStore(int node) {
        return environment.hasResponsiveDisks().test(node) && !driver.space().isFull(node);
    }

    @Override
    public Set<Integer> severed() {
        return environment.network().get().severed();
    }

    @Override
    public boolean isFenced() {
        return environment.network().get().isFenced();
    }

    @Override
    public boolean isHeard() {
        return environment.network().get().isHeard();
    }

    @Override
    public long queueTurns() {
        return driver.log().queueTurns();
    }

    @Override
    public long committedNs() {
        return driver.ticker().committedNs();
    }
}
