package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.journal.DiskDelays;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.StallRule;

/**
 * Suspends a replica whose disk has stalled, while the other replicas can do without it. It steps down and ignores their messages,
 * so it leaves the ISR as a stopped replica does. The protocol tolerates lost messages, so it resumes with the state that it has.
 * Called on the replica's {@link Lane}.
 */
final class ReplicaStall {

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private volatile boolean isSuspended;

    ReplicaStall(ReplicaDriver driver, LocalReplica replica, ReplicaEnvironment environment) {
        this.driver = driver;
        this.replica = replica;
        this.environment = environment;
    }

    /** May be called by any thread. */
    boolean isSuspended() {
        return isSuspended;
    }

    /** Acts on a new sample of the replica's disk. */
    void update(DiskDelays disk) {
        boolean wasSuspended = isSuspended;
        isSuspended = StallRule.isSuspended(driver.state(), wasSuspended, disk, environment.hasResponsiveDisks());
        if (isSuspended && !wasSuspended) {
            driver.state().leader().ifPresent(leader -> driver.handle(new Event.Disconnected(leader)));
            driver.handle(new Event.LeaderLost());
            driver.resignAtOnce();
            driver.refuseWaiting(refusal(AppendRefusal.NOT_LEADER));
            replica.noteChange();
        } else if (wasSuspended && !isSuspended) {
            driver.handle(new Event.DiscoverLeader());
        }
        if (driver.space().isBlocked()) {
            // The replicas on other disks need this memory. No further batches are accepted until these are written.
            driver.log().releaseUnwritten();
            driver.refuseWaiting(refusal(AppendRefusal.STORAGE_FAILED));
        }
    }

    private AppendOutcome.Refused refusal(AppendRefusal reason) {
        return new AppendOutcome.Refused(reason, "the disk of " + replica + " does not respond");
    }
}
